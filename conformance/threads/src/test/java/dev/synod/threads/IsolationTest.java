package dev.synod.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class IsolationTest {
    /** The tests' class path has a later ASM than Lincheck can use, as a user's may. */
    @Test
    void theSchedulerUsesNoLibraryOfTheClassPath() throws Exception {
        ClassLoader loader = new LincheckLoader();
        for (String name : List.of("org.objectweb.asm.ClassWriter", "kotlin.enums.EnumEntriesKt", "net.bytebuddy.agent.ByteBuddyAgent",
                "org.jetbrains.lincheck.Lincheck", "dev.synod.threads.LincheckScheduler")) {
            assertThat(loader.loadClass(name).getClassLoader()).as(name).isSameAs(loader);
        }
        assertThat(loader.loadClass(Drivers.class.getName())).isSameAs(Drivers.class);
    }

    static final class InKotlinCollection implements Drivers.Opaque {
        private final List<Integer> items = new kotlin.collections.ArrayDeque<>();

        int increment() {
            items.add(0);
            return items.size();
        }
    }

    @Tag("sweep")
    @Test
    void theProgramsOwnKotlinIsInstrumented() {
        assertThatThrownBy(() -> Drivers.of("Counter", InKotlinCollection.class).threads(2).scenarios(1, 1))
                .hasMessageContainingAll("not linearizable", "ArrayDeque.kt:");
    }
}
