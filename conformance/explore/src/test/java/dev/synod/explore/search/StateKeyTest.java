package dev.synod.explore.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StateKeyTest {
    @Test
    void mapsOfSmallNumbersRarelyCollide() {
        List<Map<String, Integer>> clocks = IntStream.range(0, 1000).mapToObj(i -> Map.of("p1", i % 10, "p2", i / 10 % 10, "p3", i / 100))
                .toList();
        assertThat(clocks.stream().map(Map::hashCode).distinct()).hasSizeLessThan(100);
        assertThat(clocks.stream().map(clock -> new StateKey(clock).hashCode()).distinct()).hasSizeGreaterThan(990);
        assertThat(clocks).allMatch(clock -> new StateKey(clock).equals(new StateKey(new TreeMap<>(clock))));
    }
}
