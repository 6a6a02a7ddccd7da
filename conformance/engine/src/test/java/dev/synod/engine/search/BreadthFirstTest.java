package dev.synod.engine.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BreadthFirstTest {
    @Test
    void findsAShortestPathDespiteCycles() {
        BreadthFirst<Integer> search = new BreadthFirst<>(List.of(1, 1));

        assertThat(search.find(n -> n == 10, n -> List.of(1, n + 1, 2 * n), 100)).contains(List.of(1, 2, 4, 5, 10));
        assertThat(search.pathTo(1)).containsExactly(1);
        assertThat(search.pathTo(-1)).isEmpty();
    }

    @Test
    void testsEveryKnownNodeButExpandsNoneBeyondTheLimit() {
        assertThat(new BreadthFirst<>(List.of(1)).find(n -> n == 3, n -> List.of(n + 1), 3)).isPresent();
        assertThat(new BreadthFirst<>(List.of(1)).find(n -> n == 4, n -> List.of(n + 1), 3)).isEmpty();
    }
}
