import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the bundled proofs that a change can break: all if the prover changed, or else those that import a changed module. */
final class ChangedProofs {
    /** The prover, the reader of modules with its libraries, and the version of Z3. */
    private static final Pattern PROVER = Pattern.compile("conformance/(prove|spec)/(src/main/.*|pom\\.xml)|pom\\.xml");
    private static final Pattern IMPORTS = Pattern.compile("\\b(?:EXTENDS|INSTANCE)\\s+(\\w+(?:\\s*,\\s*\\w+)*)");

    private ChangedProofs() {
    }

    static List<String> of(Checkout checkout, Set<String> changedFiles) {
        List<String> proofs = checkout.files("specs/**/*_proof.tla");
        if (changedFiles.stream().anyMatch(PROVER.asMatchPredicate())) {
            return proofs;
        }
        return importing(checkout, changedFiles).stream().filter(proofs::contains).toList();
    }

    /** Returns the bundled modules that have changed, or import one that has. */
    static List<String> importing(Checkout checkout, Set<String> changedFiles) {
        // Modules are matched by name alone, and also in comments. Either can only select a module too many.
        Set<String> affected = new HashSet<>();
        changedFiles.stream().filter(file -> file.matches("specs/.*\\.tla")).forEach(file -> affected.add(name(file)));
        List<String> modules = checkout.files("specs/**/*.tla");
        for (int known = 0; known < affected.size();) {
            known = affected.size();
            modules.stream().filter(module -> imports(checkout.text(module)).anyMatch(affected::contains))
                    .forEach(module -> affected.add(name(module)));
        }
        return modules.stream().filter(module -> affected.contains(name(module))).toList();
    }

    private static Stream<String> imports(String text) {
        return IMPORTS.matcher(text).results().flatMap(names -> Stream.of(names.group(1).split("\\s*,\\s*")));
    }

    private static String name(String file) {
        return file.replaceAll(".*/|\\.tla$", "");
    }
}
