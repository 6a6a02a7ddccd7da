package dev.synod.runtime.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("sweep")
class PersistentMapTest {

    @Test
    void isTheMapThatItSaysWhateverBranchesOff() {
        Random random = new Random(1);
        @SuppressWarnings({"unchecked", "rawtypes"}) // An array of maps of numbers.
        PersistentMap<Integer, Integer>[] maps = new PersistentMap[4];
        @SuppressWarnings({"unchecked", "rawtypes"})
        TreeMap<Integer, Integer>[] plain = new TreeMap[4];
        Arrays.setAll(maps, i -> PersistentMap.copyOf(Map.of()));
        Arrays.setAll(plain, i -> new TreeMap<>());
        for (int step = 0; step < 5000; step++) {
            int at = random.nextInt(maps.length);
            if (random.nextInt(20) == 0) {
                int other = random.nextInt(maps.length);
                maps[at] = maps[other];
                plain[at] = new TreeMap<>(plain[other]);
            }
            PersistentMap<Integer, Integer> before = maps[at];
            int key = random.nextInt(50);
            int value = random.nextInt(3);
            TreeMap<Integer, Integer> plainBefore = new TreeMap<>(plain[at]);
            if (random.nextInt(3) == 0) {
                plain[at].remove(key);
                maps[at] = before.without(key);
            } else {
                plain[at].put(key, value);
                maps[at] = before.with(key, value);
            }

            assertThat(PersistentMap.difference(before, maps[at])).isEqualTo(different(plainBefore, plain[at]));
            assertThat(List.copyOf(maps[at].entrySet())).isEqualTo(List.copyOf(plain[at].entrySet()));
            assertThat(maps[at]).isEqualTo(plain[at]).hasSameHashCodeAs(plain[at]);
            for (int i = 0; i < maps.length; i++) {
                assertThat(maps[at].equals(maps[i])).isEqualTo(plain[at].equals(plain[i]));
                assertThat(PersistentMap.difference(maps[i], maps[at])).isEqualTo(different(plain[i], plain[at]));
            }
        }
    }

    private static Set<Integer> different(Map<Integer, Integer> a, Map<Integer, Integer> b) {
        Set<Integer> keys = new HashSet<>(a.keySet());
        keys.addAll(b.keySet());
        keys.removeIf(key -> a.containsKey(key) && b.containsKey(key) && a.get(key).equals(b.get(key)));
        return keys;
    }
}
