package dev.synod.spec.sany;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Names the repair for those errors of SANY whose message is enough to know it. */
@NullMarked
final class ParseRemedy {
    private static final List<Rule> RULES = List.of(
            new Rule("Cannot find source file for module (\\w+) imported",
                    "check the name, and put $1.tla next to the module or its directory on the library path. For both the build and"
                            + " the editor, list the directory under synod.library in a manifest.json beside or above the module"),
            new Rule("Unknown operator: `(PTL|LS4|SMT|SMTT|Z3|Z3T|Zenon|ZenonT|Isa|IsaM|IsaT|ExpandENABLED|ENABLEDaxioms|ExpandCdot)'",
                    "add TLAPS to EXTENDS; it defines $1"),
            new Rule("File name '(\\w+)' does not match the name '(\\w+)'", "call the module $1, or the file $2.tla"),
            new Rule("the reused name (\\S+) is ambiguous", "rename the inner $1"),
            new Rule("Multiply-defined symbol '([^']+)'[^\\n]*\\s+with the one at line (\\d+)",
                    "rename one of the two called $1; TLA+ lets no name hide another, and the first is declared in line $2"),
            new Rule("\\[] followed by action not of form", "write [][A]_vars for []A, which also allows steps that leave vars unchanged"),
            new Rule("<> followed by action not of form", "write <><<A>>_vars for <>A, which asks for a step that changes vars"),
            new Rule("has both temporal formula and action as arguments|Action used where only temporal formula",
                    "remove any prime from the initial predicate, and write an action as [][A]_vars or <><<A>>_vars;"
                            + " in a proof, state it in a step of its own and combine the steps BY PTL"));

    private record Rule(String error, String remedy) {
        Stream<String> remedies(String errors) {
            return Pattern.compile(error).matcher(errors).results().map(found -> Pattern.compile("\\$(\\d)").matcher(remedy)
                    .replaceAll(group -> Matcher.quoteReplacement(found.group(Integer.parseInt(group.group(1))))));
        }
    }

    private ParseRemedy() {
    }

    /** Returns what to do about the first kind of error that is recognised. */
    static Optional<String> of(String errors) {
        return RULES.stream().flatMap(rule -> rule.remedies(errors)).findFirst();
    }
}
