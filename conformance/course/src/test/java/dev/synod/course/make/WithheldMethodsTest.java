package dev.synod.course.make;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("sweep")
class WithheldMethodsTest {

    @Test
    void whatOnlyTheSolutionCallsIsWithheldOrNamed() throws IOException {
        Map<String, String> given = new TreeMap<>(Map.of("Tally", """
                record Tally(int yes) {
                    Tally count(boolean vote) {
                        return vote ? withYes(yes + 1) : this;
                    }

                    public boolean wins() {
                        return yes > 1;
                    }

                    Tally withYes(int yes) {
                        return new Tally(yes);
                    }
                }
                """));
        Map<String, String> solutions = new TreeMap<>(Map.of("Solution", """
                class Solution {
                    boolean twice(Tally p) {
                        return p.count(true).count(false).wins();
                    }
                }
                """));
        Draft draft = new Draft("T");

        new WithheldMethods(given, solutions).withhold(draft);

        assertThat(given.get("Tally")).contains("withYes").doesNotContain("count");
        assertThat(solutions.get("Solution")).contains("count(count(p, true), false)", "receiver.withYes(receiver.yes() + 1) : receiver");
        assertThat(draft.warnings()).singleElement().asString().contains("gives Tally.wins,");
    }

    @Test
    void inheritedMethodsAreWithheldEvenIfAnotherCannotBe() throws IOException {
        Map<String, String> given = new TreeMap<>(Map.of("Counting", """
                interface Counting<S> extends java.util.function.IntFunction<S> {
                    default S doubled(int n) { return apply(2 * n); }
                }
                """, "Base", """
                class Base<S extends Counting<S>> {
                    private int secret;
                    protected int masked(int n) { return n ^ secret; }
                    protected S hears(S p, int n) { return p.doubled(n); }
                }
                """));
        Map<String, String> solutions = new TreeMap<>(Map.of("Solution", """
                class Solution<T extends Counting<T>> extends Base<T> {
                    T receive(T p) { return hears(p, masked(1)); }
                }
                """));
        Draft draft = new Draft("T");
        new WithheldMethods(given, solutions).withhold(draft);
        assertThat(String.join("", given.values())).doesNotContain("hears", "doubled");
        assertThat(draft.warnings()).singleElement().asString().contains("gives Base.masked, which");
    }
}
