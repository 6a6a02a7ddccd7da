package dev.synod.prove.solver;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.tlc.UnusableInputException;
import org.junit.jupiter.api.Test;

class Z3LibraryTest {

    @Test
    void aPlatformWithoutZ3GetsAMessage() {
        assertThatThrownBy(() -> Z3Library.loading(() -> {
            throw new ExceptionInInitializerError(new UnsupportedOperationException("no library for riscv64"));
        })).isInstanceOf(UnusableInputException.class).hasMessageContainingAll("Z3", "no library for riscv64", "work without Z3");
    }
}
