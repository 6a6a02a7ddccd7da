package dev.synod.spec.pluscal;

import dev.synod.spec.index.ModuleIndex;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Explains a name that is used before its declaration, where the order is the translator's and cannot be edited. */
@NullMarked
public final class UnknownNames {
    private UnknownNames() {
    }

    /** Returns what to do about a name that is unknown in a line; empty unless the algorithm gives rise to it. */
    public static Optional<String> advice(PlusCalModule module, String name, int line) {
        if (!(module.result() instanceof Translator.Translated fresh) || fresh.details().isEmpty()) {
            return Optional.empty();
        }
        PlusCalTree algorithm = fresh.details().get().tree();
        Optional<PlusCalTree> owner = Stream.of("procs", "prcds").flatMap(algorithm::nodes)
                .filter(part -> declares(part, name)).findFirst();
        String defined = algorithm.nodes("defs").flatMap(PlusCalTree::all).map(token -> token.text("string"))
                .collect(Collectors.joining(" ", " ", ""));
        boolean isInDefineBlock = ModuleIndex.of(defined).definitions().stream().anyMatch(each -> each.name().equals(name));
        boolean isGenerated = isInDefineBlock || owner.isPresent() || declares(algorithm, name)
                || module.map().filter(map -> map.generates(name)).isPresent();
        if (!isGenerated) {
            return Optional.empty();
        } else if (!module.isTranslation(line)) {
            return Optional.of(name + " comes from the PlusCal algorithm, and is known only below that and its"
                    + " translation. Can this use be moved there?").filter(advice -> line < fresh.line());
        } else if (owner.isPresent()) {
            return Optional.of("A define block cannot use " + name + ", which is a variable of "
                    + owner.get().text("name") + ". Move the definition below the algorithm and its translation,"
                    + " or make the variable global");
        }
        if (isInDefineBlock) {
            return Optional.of(name + " is not defined yet at this place of the define block. Can its definition be"
                    + " moved up, or does it need RECURSIVE?");
        }
        return Optional.of("The translator defines " + name + " only later. Can this use be moved below the algorithm"
                + " and its translation?");
    }

    private static boolean declares(PlusCalTree part, String name) {
        return Stream.of("decls", "params").flatMap(part::nodes).anyMatch(each -> each.text("var").equals(name));
    }
}
