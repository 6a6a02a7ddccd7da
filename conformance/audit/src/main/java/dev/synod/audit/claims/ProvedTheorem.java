package dev.synod.audit.claims;

import dev.synod.spec.source.ModuleText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;

/**
 * A theorem as the prover has recorded it.
 *
 * @param provisos the conditions on constants that it needs, and that no assumption states
 */
@NullMarked
public record ProvedTheorem(String name, String statement, List<String> provisos) {
    /** Reads a recorded list. */
    public static List<ProvedTheorem> of(JsonNode recorded) {
        List<ProvedTheorem> theorems = new ArrayList<>();
        for (JsonNode theorem : recorded) {
            List<String> provisos = new ArrayList<>();
            theorem.path("provisos").forEach(proviso -> provisos.add(proviso.asString("")));
            String name = theorem.path("name").asString("");
            theorems.add(new ProvedTheorem(name, theorem.path("statement").asString(""), provisos));
        }
        return theorems;
    }

    /** Returns the theorem that a claim cites by its name or its statement. */
    public static Optional<ProvedTheorem> find(List<ProvedTheorem> proved, String cited) {
        String wanted = String.join(" ", ModuleText.inAscii(cited).strip().split("\\s+"));
        return proved.stream().filter(theorem -> wanted.equals(theorem.name) || wanted.equals(theorem.statement))
                .findFirst();
    }
}
