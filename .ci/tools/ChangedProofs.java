import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the bundled proofs whose modules or models have changed. */
final class ChangedProofs {
    /** The prover takes sample instances from the models beside a proof. */
    private static final Pattern MODEL = Pattern.compile("specs/.*(\\.cfg|/MC\\w*\\.tla)");
    private static final Pattern INNERMOST_COMMENT = Pattern.compile("(?s)\\(\\*(?:(?!\\(\\*|\\*\\)).)*+\\*\\)");
    private static final Pattern IMPORTS = Pattern.compile("\\b(?:EXTENDS|INSTANCE)\\s+(\\w+(?:\\s*,\\s*\\w+)*)");

    private ChangedProofs() {
    }

    static List<String> all(Checkout checkout) {
        return checkout.files("specs/**/*_proof.tla");
    }

    static List<String> of(Checkout checkout, Set<String> changedFiles) {
        List<String> affected = importing(checkout, changedFiles);
        List<String> withChangedModels = Stream.concat(changedFiles.stream(), affected.stream())
                .filter(MODEL.asMatchPredicate()).map(ChangedProofs::directory).toList();
        return all(checkout).stream()
                .filter(proof -> affected.contains(proof) || withChangedModels.contains(directory(proof))).toList();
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
        // A comment may interrupt a list of modules. The whole text is read too, since a string may look like a comment.
        return Stream.of(text, withoutComments(text)).flatMap(each -> IMPORTS.matcher(each).results())
                .flatMap(names -> Stream.of(names.group(1).split("\\s*,\\s*")));
    }

    private static String withoutComments(String text) {
        String shorter = INNERMOST_COMMENT.matcher(text).replaceAll(" ");
        return shorter.equals(text) ? text.replaceAll("\\\\\\*.*", "") : withoutComments(shorter);
    }

    static String directory(String file) {
        return file.substring(0, file.lastIndexOf('/'));
    }

    private static String name(String file) {
        return file.replaceAll(".*/|\\.tla$", "");
    }
}
