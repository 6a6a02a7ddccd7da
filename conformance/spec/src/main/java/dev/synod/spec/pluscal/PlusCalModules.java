package dev.synod.spec.pluscal;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.Place;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The modules of a specification that have PlusCal algorithms, by the names of their files. */
@NullMarked
public record PlusCalModules(Map<String, PlusCalModule> byFile) {
    /** Those of a specification in plain TLA+. */
    public static final PlusCalModules NONE = new PlusCalModules(Map.of());

    /** Takes the texts of all modules. */
    public static PlusCalModules of(Map<Path, String> texts) {
        Map<String, PlusCalModule> found = new HashMap<>();
        texts.forEach((file, text) -> PlusCalModule.of(text).ifPresent(module -> found.putIfAbsent(file.getFileName().toString(), module)));
        return new PlusCalModules(found);
    }

    /** Returns the module of a name; null if it has no algorithm. */
    public @Nullable PlusCalModule named(String module) {
        return byFile.isEmpty() ? null : byFile.get(module + ".tla");
    }

    /** Returns a place with its source, if it is in a translation. */
    public Place mapped(Place place) {
        PlusCalModule module = byFile.get(place.file());
        return module == null ? place : module.mapped(place);
    }

    /** Returns a finding with its source, if it is in a translation. */
    public Finding mapped(Finding found) {
        PlusCalModule module = byFile.get(found.place().file());
        return module == null || found.place().pluscal() != null ? found : module.mapped(found);
    }

    /** Returns a text in which the message of an assertion has its present line. A translation has that of the time when it was made. */
    public String withAssertionLines(String text) {
        if (!text.contains(Token.ASSERTION.substring(1))) {
            return text;
        }
        List<Map.Entry<String, String>> messages = byFile.values().stream().flatMap(module -> module.map().stream())
                .flatMap(map -> map.assertions().entrySet().stream()).filter(message -> text.contains(message.getKey())).toList();
        return messages.size() == 1 ? text.replace(messages.get(0).getKey(), messages.get(0).getValue()) : text;
    }
}
