package dev.synod.course.make;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OpenedClassTest {
    @Test
    void aQualifiedNameFollowsItsMethodIntoTheSolution() throws IOException {
        OpenedClass opened = OpenedClass.of("Counter", """
                class Counter {
                    @Action
                    Step count(State p) {
                        return p.map(Counter::next);
                    }

                    static int next(int n) {
                        return n + 1;
                    }
                }
                """, Set.of("count"), "");
        assertThat(opened.reference()).contains("CounterSolution::next", "static int next");
    }

    @Test
    void onlyAGeneratedBuilderIsReplaced() throws IOException {
        assertThat(new JavaFile("""
                @RecordBuilder
                record Client(int n) implements ClientBuilder.With {
                }
                record Server(int n) implements ServerBuilder.With {
                }
                """).standalone()).contains("ServerBuilder.With", "Client withN(").doesNotContain("ClientBuilder");
    }
}
