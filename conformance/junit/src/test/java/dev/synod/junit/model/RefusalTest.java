package dev.synod.junit.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.AbstractSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RefusalTest {
    @TempDir
    static Path specs;

    @BeforeAll
    static void writeSpecifications() throws IOException {
        write("Orders", """
                Init == open = {1, 2}
                Pay(o) == o \\in open /\\ open' = open \\ {o}
                Cancel(o) == open' = open \\ {o}
                Look == open' = open
                Next == Look \\/ (\\E o \\in 1..2 : Pay(o)) \\/ \\E o \\in open : Cancel(o)
                """);
        write("Ids", """
                Init == open = {}
                Create(o) == open = {} /\\ o > 0 /\\ open' = {o}
                Delete(o) == open' = open \\ {o}
                Next == (\\E o \\in Nat : Create(o)) \\/ \\E o \\in open : Delete(o)
                """);
    }

    private static void write(String name, String body) throws IOException {
        Files.writeString(specs.resolve(name + ".tla"), "---- MODULE " + name + " ----\nEXTENDS Naturals\nVARIABLE open\n" + body + "====");
        Files.writeString(specs.resolve(name + ".cfg"), "INIT Init NEXT Next");
    }

    private static ModelTest test(Class<? extends ModelDriver> driver) {
        return ModelTest.of(specs.resolve(driver == Ids.class ? "Ids.tla" : "Orders.tla").toString(), driver);
    }

    abstract static class Base implements ModelDriver {
        final Set<Integer> open = new HashSet<>(Set.of(1, 2));

        void look() { }

        @Override
        public Map<String, ?> state() { return Map.of("open", open); }
    }

    static class Undeclared extends Base {
        void pay(int o) { open.remove(o); }
        void cancel(int o) { open.remove(o); }
    }

    @Refuses(IllegalStateException.class)
    static class Careless extends Undeclared { }

    @Refuses(value = IllegalStateException.class, returning = "false")
    static class Careful extends Base {
        synchronized boolean cancel(int o) { return open.remove(o); }

        synchronized void pay(int o) {
            if (!open.remove(o)) {
                refuse();
            }
        }

        void refuse() { throw new IllegalStateException("closed"); }
    }

    static class Changing extends Careful {
        @Override
        void refuse() {
            open.clear();
            super.refuse();
        }
    }

    static class Crashing extends Careful {
        @Override
        void refuse() { throw new ArithmeticException(); }
    }

    static class Unwilling extends Careful {
        @Override
        synchronized boolean cancel(int o) { return false; }
    }

    static class Mistyped extends Undeclared {
        @Override
        @Refuses(returning = "false")
        void pay(int o) { }
    }

    @Refuses(returning = {"null", "false"})
    static class Ids extends Base {
        private int next = 1000;

        Ids() { open.clear(); }

        Integer create() { return open.isEmpty() && open.add(++next) ? next : null; }
        boolean delete(int o) { return open.remove(o); }
    }

    @Test
    void withoutADeclarationTheSummaryNamesTheGuards() {
        assertThat(test(Undeclared.class).everyTransition().toString()).contains("guards not tested: Pay, Cancel (");
    }

    @Test
    void theTourMakesEveryDisabledCall() {
        ModelTest.Summary summary = test(Careful.class).everyTransition();
        assertThat(summary.refused()).isEqualTo(Map.of("Pay", 4L, "Cancel", 4L));
        assertThat(summary.untestedGuards()).isEmpty();
    }

    @Test
    void aDisabledCallMustBeRefused() {
        ModelTest test = test(Careless.class);
        for (Runnable run : List.<Runnable>of(test::everyTransition, () -> test.walks(5, 20, 1), test.behaviour(50, 1)::run)) {
            assertThatThrownBy(run::run).hasMessageContainingAll("must be refused", "throw IllegalStateException");
        }
        assertThatThrownBy(() -> test.run("Cancel(1)", "Pay(1)")).hasMessageContainingAll("call 2, Pay(1)", "o \\in open");
        assertThatThrownBy(test(Crashing.class)::everyTransition).hasMessageContainingAll("ArithmeticException", "disabled");
    }

    @Test
    void aRefusalChangesNothing() {
        assertThatThrownBy(test(Changing.class)::everyTransition).hasMessageContainingAll("failed at call 2", "but changed the state");
    }

    @Test
    void anEnabledCallMustNotBeRefused() {
        assertThatThrownBy(test(Unwilling.class)::everyTransition).hasMessageContaining("its action is enabled: it returned false");
    }

    @Test
    void generatedIdentifiersAreTriedAfterTheyAreGone() {
        assertThat(test(Ids.class).run("Create", "Create", "Delete(1001)", "Delete(1001)").refused()).containsOnlyKeys("Create", "Delete");
        assertThat(test(Ids.class).walks(5, 20, 1).untestedGuards()).isEmpty();
    }

    @Test
    void aResultThatTheMethodCannotReturnIsAnError() {
        assertThatThrownBy(test(Mistyped.class)::everyTransition).hasMessageContainingAll("Mistyped.pay", "return type void");
    }

    @Test
    void threadsMakeDisabledCalls() {
        assertThat(test(Careful.class).threads(2).stress().schedules(1).scenarios(20, 1).refused()).containsOnlyKeys("Pay", "Cancel");
        assertThatThrownBy(() -> test(Careless.class).threads(2).stress().schedules(1)
                .run(List.of(), List.of(List.of("Pay(1)"), List.of("Cancel(1)")), List.of())).hasMessageContaining("was not refused");
        assertThatThrownBy(() -> test(Unwilling.class).threads(2).stress().schedules(1).scenarios(20, 1))
                .hasMessageContaining("was refused although");
    }

    /** Its state is a set as two racing removals leave it. */
    static class Corrupted extends Careless {
        @Override
        public Map<String, ?> state() {
            return Map.of("open", open.size() == 2 ? open : new AbstractSet<Integer>() {
                @Override
                public Iterator<Integer> iterator() { return List.of(2).iterator(); }

                @Override
                public int size() { return 0; }
            });
        }
    }

    @Test
    void aCollectionThatARaceHasCorruptedDoesNotHideTheFailure() {
        assertThatThrownBy(() -> test(Corrupted.class).threads(2).stress().schedules(1)
                .run(List.of(), List.of(List.of("Pay(1)"), List.of("Cancel(1)")), List.of())).hasMessageContaining("was not refused");
    }
}
