import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/**
 * Fails if an artifact, with its dependencies, lacks a class of Synod that it brought in one of the releases given as arguments.
 * Classes that no longer exist are left to japicmp. A class may be missing where its present artifact depends on the former one.
 */
final class ArtifactContents {
    private static final String DEPENDENCY = "/project/dependencies/dependency[groupId='dev.synod' and not(optional='true')"
            + " and not(type) and (not(scope) or scope='compile')]";

    /** An artifact's own classes, and its dependencies with what each of them excludes. */
    private record Artifact(Set<String> classes, Map<String, List<String>> dependencies) {
    }

    private ArtifactContents() {
    }

    public static void main(String[] releases) throws Exception {
        Map<String, Artifact> present = read("");
        Map<String, Artifact> seeded = read("");
        seeded.get("synod-junit").dependencies().keySet().retainAll(Set.of("synod-explorer"));
        if (losses(present, seeded).stream().noneMatch(loss -> loss.contains("synod-threads") && loss.contains("synod-audit"))) {
            System.err.println("compatibility: the seeded loss of a dependency was not found");
            System.exit(1);
        }
        List<String> losses = new ArrayList<>();
        for (String release : releases) {
            losses(read(release), present).forEach(loss -> losses.add("compatibility: since " + release + ", " + loss));
        }
        if (!losses.isEmpty()) {
            losses.forEach(System.err::println);
            System.exit(1);
        }
        System.out.println("compatibility: each artifact brings the classes that it brought in " + String.join(", ", releases));
    }

    private static List<String> losses(Map<String, Artifact> released, Map<String, Artifact> present) {
        List<String> losses = new ArrayList<>();
        for (String name : released.keySet()) {
            if (!present.containsKey(name)) {
                losses.add(name + " is gone");
                continue;
            }
            Set<String> lost = new TreeSet<>();
            closure(released, name).forEach(used -> lost.addAll(released.get(used).classes()));
            closure(present, name).forEach(used -> lost.removeAll(present.get(used).classes()));
            present.forEach((other, artifact) -> artifact.classes().stream().filter(lost::contains).findFirst()
                    .filter(type -> !closure(present, other).contains(name))
                    .ifPresent(type -> losses.add(name + " has lost " + type + "; let it depend on " + other)));
        }
        return losses;
    }

    private static Set<String> closure(Map<String, Artifact> artifacts, String name) {
        return closure(artifacts, name, List.of());
    }

    private static Set<String> closure(Map<String, Artifact> artifacts, String name, List<String> excluded) {
        Set<String> names = new TreeSet<>(Set.of(name));
        artifacts.get(name).dependencies().forEach((used, exclusions) -> {
            if (!excluded.contains(used) && !excluded.contains("*")) {
                names.addAll(closure(artifacts, used, Stream.concat(excluded.stream(), exclusions.stream()).toList()));
            }
        });
        return names;
    }

    /** Reads the artifacts of a commit, or of the working tree if it is empty. */
    private static Map<String, Artifact> read(String commit) throws Exception {
        List<String> files = new String(commit.isEmpty() ? run("git", "ls-files", "--cached", "--others", "--exclude-standard")
                : run("git", "ls-tree", "-r", "--name-only", commit), StandardCharsets.UTF_8).lines().toList();
        Map<String, Artifact> artifacts = new TreeMap<>();
        for (String file : files.stream().filter(name -> name.matches("(impl|conformance)/[^/]+/pom.xml")).toList()) {
            byte[] text = commit.isEmpty() ? Files.readAllBytes(Path.of(file)) : run("git", "show", commit + ":" + file);
            Document pom = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new ByteArrayInputStream(text));
            Artifact artifact = new Artifact(new TreeSet<>(), new TreeMap<>());
            String sources = file.replace("pom.xml", "src/main/");
            files.stream().filter(name -> name.startsWith(sources)).map(name -> name.substring(sources.length()))
                    .filter(name -> name.matches("(java|deprecated)/.*/[A-Z]\\w*\\.java"))
                    .forEach(name -> artifact.classes().add(name.replaceAll("^\\w+/|\\.java$", "").replace('/', '.')));
            for (String used : select(pom, DEPENDENCY + "/artifactId")) {
                artifact.dependencies().put(used, select(pom, DEPENDENCY + "[artifactId='" + used
                        + "']/exclusions/exclusion[groupId='dev.synod' or groupId='*']/artifactId"));
            }
            artifacts.put(select(pom, "/project/artifactId").get(0), artifact);
        }
        return artifacts;
    }

    private static List<String> select(Document pom, String path) throws XPathExpressionException {
        NodeList nodes = (NodeList) XPathFactory.newInstance().newXPath().evaluate(path, pom, XPathConstants.NODESET);
        return IntStream.range(0, nodes.getLength()).mapToObj(index -> nodes.item(index).getTextContent().strip()).toList();
    }

    private static byte[] run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        byte[] output = process.getInputStream().readAllBytes();
        if (process.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " failed");
        }
        return output;
    }
}
