package dev.synod.engine.value;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** Creates the strings and model values of one specification, ranked in the order in which TLC would first meet them. */
@NullMarked
public final class Atoms {
    private final Map<String, Integer> ranks = new HashMap<>();
    private final Map<String, Atom> strings = new ConcurrentHashMap<>();
    private final Map<String, Atom> models = new ConcurrentHashMap<>();
    private final Release release;
    private final ModelValueOrder modelValueOrder = new ModelValueOrder();

    /** Ranks the words in this order. */
    public Atoms(Iterable<String> words) {
        this(words, new Release(false));
    }

    /** Ranks the words in this order, for choices that follow a given release of TLC. */
    public Atoms(Iterable<String> words, Release release) {
        this.release = release;
        words.forEach(word -> ranks.putIfAbsent(word, ranks.size()));
    }

    /** Returns a string. Only ranked strings are remembered, so that a long trace does not fill the table. */
    public Atom string(String text) {
        Atom known = strings.get(text);
        if (known != null) {
            return known;
        }
        Integer rank = ranks.get(text);
        return rank == null ? new Atom(Value.Kind.STRING, text, Atom.UNRANKED)
                : strings.computeIfAbsent(text, key -> new Atom(Value.Kind.STRING, key, rank));
    }

    /** Returns the release that decides the order of other values. */
    public Release release() {
        return release;
    }

    /** Returns the record of whether the order of the model values has mattered. */
    public ModelValueOrder modelValueOrder() {
        return modelValueOrder;
    }

    /** Returns a model value. */
    public Atom model(String name) {
        return models.computeIfAbsent(name, key -> new Atom(Value.Kind.MODEL, key, ranks.getOrDefault(key, Atom.UNRANKED)));
    }
}
