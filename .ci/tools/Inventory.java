import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The checks that a checkout has, and the files that belong to each. */
final class Inventory {
    private static final String TEST_ROOT = "/src/test/java/";
    private static final Pattern SWEEP = Pattern.compile("(?m)^\\s*@[\\w.]*Tag\\(\"(sweep|environment)\"\\)");
    private static final Pattern CORE = Pattern.compile("(?m)^\\s*@[\\w.]*Tag\\(\"core\"\\)");
    private static final Pattern DEEP = Pattern.compile("(?m)^\\s*@[\\w.]*Tag\\(\"deep\"\\)");
    private static final Pattern SAMPLING = Pattern.compile("AlgorithmSample|\"tests\\.labs\"");

    /** Only the archive's script runs these classes. An algorithm's checks read the stored traces, which select the algorithm. */
    private static final String RECORDINGS = "impl/algorithms/src/test/.*Recordings\\.java";

    private final Map<Check, Pattern> files = new LinkedHashMap<>();
    private final Set<Check> core = new HashSet<>();
    private final Set<Check> sampling = new HashSet<>();
    private final Map<String, String> deepClasses = new TreeMap<>();

    Inventory(Checkout checkout) {
        for (String source : checkout.files("*/*" + TEST_ROOT + "**/*.java")) {
            addClass(source, checkout.text(source));
        }
        for (String manifest : checkout.files("specs/*/*/manifest.json")) {
            String[] path = manifest.split("/");
            addAlgorithm(path[1], path[2]);
        }
        for (String lab : checkout.files("conformance/course/labs/*/lab.json")) {
            String name = lab.split("/")[3];
            add(new Check(Check.Kind.LAB, name), "conformance/course/labs/" + name + "/.*");
        }
        ChangedProofs.all(checkout).forEach(proof -> add(new Check(Check.Kind.PROOF, proof), Pattern.quote(proof)));
        add(new Check(Check.Kind.SCRIPT, "service"), "\\.ci/service|conformance/docs/(database-service\\.md|example/.*)");
        add(new Check(Check.Kind.SCRIPT, "archive"),
                "\\.ci/readme|README\\.md|conformance/docs/(quick-start|parliament)\\.md|conformance/cli/(pom\\.xml|src/main/assembly/.*)"
                        + "|impl/recordings/.*|" + RECORDINGS);
    }

    Set<Check> checks() {
        return files.keySet();
    }

    boolean isChanged(Check check, Set<String> changedFiles) {
        return changedFiles.stream().anyMatch(files.get(check).asMatchPredicate());
    }

    /** Returns whether a class runs in every round, and so is in no shard. */
    boolean isCore(Check check) {
        return core.contains(check);
    }

    /** Returns whether a class tests only the algorithms or labs of the shard, and so has to run in each. */
    boolean isSampling(Check check) {
        return sampling.contains(check);
    }

    /** Returns the classes with deep tests, each with the directory of its module. */
    Map<String, String> deepClasses() {
        return deepClasses;
    }

    private void addClass(String source, String text) {
        String[] moduleAndFile = source.split(TEST_ROOT);
        String name = moduleAndFile[1].replaceFirst("\\.java$", "").replace('/', '.');
        if (SWEEP.matcher(text).find()) {
            Check check = new Check(Check.Kind.CLASS, name);
            // Two modules may have a class of one name.
            add(check, ".*" + Pattern.quote(TEST_ROOT + moduleAndFile[1]));
            if (CORE.matcher(text).find()) {
                core.add(check);
            }
            if (SAMPLING.matcher(text).find()) {
                sampling.add(check);
            }
        }
        if (DEEP.matcher(text).find()) {
            deepClasses.put(name, moduleAndFile[0]);
        }
    }

    /** An algorithm has its own directories, and the modules and classes that its family or all algorithms share. */
    private void addAlgorithm(String family, String name) {
        String packages = "impl/algorithms/src/[^/]+/java/dev/synod/algorithms/";
        String ownPackage = family + "/" + name.replace("-", "");
        String ownCode = "(?!" + RECORDINGS + ")" + packages + ownPackage + "/.*";
        String sharedCode = packages + "(" + family + "/)?[^/]+(?<!Test)\\.java";
        String ownData = "(specs|traces)/" + family + "/" + name + "/.*";
        add(new Check(Check.Kind.ALGORITHM, name), String.join("|", ownCode, sharedCode, ownData));

        String prefix = "dev.synod.algorithms." + ownPackage.replace('/', '.') + ".";
        List<Check> ownTests = checks().stream().filter(check -> check.name().startsWith(prefix)).toList();
        ownTests.forEach(test -> add(test, ownCode + "|" + sharedCode));
    }

    private void add(Check check, String paths) {
        files.put(check, Pattern.compile(paths));
    }
}
