import japicmp.cli.JApiCli;
import japicmp.exception.JApiCmpException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Fails if the compiled project breaks a public or protected type or member of a release, outside the packages that the release marks as
 * internal. The arguments are a directory to work in, and the releases. Each run first shows that seeded breaks are found.
 */
final class ReleasedApi {
    private static final Path CACHE = Path.of(".ci", "tools", "target");
    /** The types that this release marks as internal are no part of its API. No later one may join them. */
    private static final String WITH_INTERNAL_TYPES = "e8aa13d1";
    private static final List<String> BEFORE_INTERNAL_TYPES = List.of("ea131b17", "4ea56ef2", "1235888c");
    /** The members that this release marks as internal stay, like all others. No later one may join them. */
    private static final String WITH_INTERNAL_MEMBERS = "35c0c396";
    /** A member of a package-private interface is public to japicmp, but no program can name it. */
    private static final String UNNAMEABLE = "dev\\.synod\\.(prove\\.(Kind|Val)|trace\\.reader\\.ValueType)\\$.*";
    /** What records and enums have gained from one release to another. upgrading.md lists these exceptions. */
    private static final Map<String, List<String>> GAINED = Map.of(
            "dev.synod.trace.TraceEvent", List.of("details"),
            "dev.synod.trace.TraceHeader", List.of("options"),
            "dev.synod.tlc.manifest.Model", List.of("refusal"),
            "dev.synod.prove.Suggestion", List.of("proved", "unchecked"),
            "dev.synod.algorithms.byzantine.zyzzyva.Zyzzyva$Replica",
            List.of("begun", "confirms", "tentative", "checkpoints", "stable"),
            "dev.synod.trace.reader.MappedName$Kind", List.of("FIELD"),
            "dev.synod.trace.reader.LogFiles$Format", List.of("WRITTEN"),
            "dev.synod.explore.ProofResults$Result", List.of("UNCONFIRMED"),
            "dev.synod.junit.simulation.Schedule$Kind", List.of("DELAY"));
    private static final String INTERNAL = "@org.apiguardian.api.API(status = org.apiguardian.api.API.Status.INTERNAL) ";

    private record Build(String name, Path jar, ApiTypes types) {
        Build(String name, Path jar) throws IOException {
            this(name, jar, new ApiTypes(jar));
        }
    }

    private ReleasedApi() {
    }

    public static void main(String[] arguments) throws Exception {
        Path work = Path.of(arguments[0]);
        findSeededBreaks(work);
        findSeededMembers(work);
        List<Path> modules;
        try (Stream<Path> found = Files.find(Path.of(""), 2, (path, unused) -> Files.isDirectory(path.resolve("target/classes/dev")))) {
            modules = found.map(module -> module.resolve("target/classes")).toList();
        }
        Build present = new Build("present", Signatures.jar(modules, work.resolve("present.jar")));
        boolean failed = report(added(release(WITH_INTERNAL_TYPES, work), present, ApiTypes::marked),
                "these types are marked internal in compatible packages; make them package-private, or move them to an internal package");
        failed |= report(added(release(WITH_INTERNAL_MEMBERS, work), present, ApiTypes::markedMembers),
                "these members are marked internal in compatible packages; make them package-private, or move them to an internal package");
        for (String commit : List.of(arguments).subList(1, arguments.length)) {
            if (report(breaks(release(commit, work), present),
                    "the API of release " + commit + " is broken; keep the old signatures and components, deprecated if need be")) {
                failed = true;
            } else {
                System.out.println("compatibility: the API of release " + commit + " is intact");
            }
        }
        Build last = release(arguments[arguments.length - 1], work);
        added(last, present, ApiTypes::api).forEach(name -> System.out.println("compatibility: new since " + last.name() + ": " + name));
        System.exit(failed ? 1 : 0);
    }

    private static boolean report(List<String> problems, String summary) {
        if (!problems.isEmpty()) {
            problems.forEach(System.err::println);
            System.err.println("compatibility: " + summary);
        }
        return !problems.isEmpty();
    }

    private static Build release(String commit, Path work) throws IOException, InterruptedException {
        Path jar = CACHE.resolve(commit + "-signatures.jar");
        if (!Files.exists(jar)) {
            Path classes = Signatures.compile(Signatures.sources(commit), work);
            Files.move(Signatures.jar(List.of(classes), Files.createTempFile(CACHE, commit, ".part")), jar);
        }
        return new Build(commit, jar);
    }

    private static List<String> added(Build released, Build present, Function<ApiTypes, Set<String>> names) {
        Set<String> added = names.apply(present.types());
        added.removeAll(names.apply(released.types()));
        return List.copyOf(added);
    }

    private static List<String> breaks(Build released, Build present) {
        boolean hasInternalTypes = !BEFORE_INTERNAL_TYPES.contains(released.name());
        Set<String> marked = hasInternalTypes ? released.types().marked() : Set.of();
        Set<String> excluded = new TreeSet<>(released.types().internalPackages());
        released.types().names().stream()
                .filter(name -> name.matches(UNNAMEABLE) || ApiTypes.isWithin(name, marked))
                .forEach(excluded::add);
        List<String> breaks = new ArrayList<>(japicmp(released.jar(), present.jar(), excluded));
        released.types().closedTypes().forEach((name, had) -> {
            if (!excluded.contains(name) && present.types().names().contains(name)) {
                List<String> has = present.types().components(name);
                List<String> gained = GAINED.getOrDefault(name, List.of());
                if (!has.equals(Stream.concat(had.stream(), gained.stream()).distinct().toList())) {
                    breaks.add(name + " had the components or constants " + had + " and has " + has);
                }
            }
        });
        return breaks;
    }

    /** Returns japicmp's report if it finds an incompatible change. */
    private static List<String> japicmp(Path released, Path present, Set<String> excluded) {
        String libraries = System.getProperty("java.class.path");
        PrintStream out = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed));
        try {
            new JApiCli().run(new String[] {"-a", "protected", "--only-incompatible", "--ignore-missing-classes", "--no-annotations",
                "--error-on-binary-incompatibility", "--error-on-source-incompatibility", "--exclude", String.join(";", excluded),
                "--exclude-exclusively", "--old-classpath", libraries, "--new-classpath", libraries,
                "--old", released.toString(), "--new", present.toString()});
            return List.of();
        } catch (JApiCmpException e) {
            List<String> lines = printed.toString().lines().filter(line -> !line.matches("(Comparing|WARNING).*")).toList();
            return lines.isEmpty() ? List.of(e.toString()) : lines;
        } finally {
            System.setOut(out);
        }
    }

    private static void findSeededBreaks(Path work) throws IOException {
        Build before = seeded(work, WITH_INTERNAL_TYPES, """
                public record Grown(int a) { }
                public enum Kind { OLD }
                public void removed() { }
                """ + INTERNAL + "public static class Hidden { public record Inner(int a) { } }");
        Build after = seeded(work, "after", """
                public record Grown(int a, int b) { public Grown(int a) { this(a, 0); } }
                public enum Kind { OLD, NEW }
                """ + INTERNAL + "public static class Added { public record Inner(int a) { } }");
        String found = added(before, after, ApiTypes::api) + " " + breaks(before, after) + " " + added(before, after, ApiTypes::marked);
        if (!found.matches("(?s).*REMOVED METHOD.*removed.*Grown had the.*Kind had the.*\\[dev.synod.Seeded\\$Added]")
                || found.contains("Inner")) {
            System.err.println("compatibility: the seeded breaks were not reported as expected: " + found);
            System.exit(1);
        }
    }

    private static void findSeededMembers(Path work) throws IOException {
        String kept = INTERNAL + "public void kept() { }";
        Build before = seeded(work, WITH_INTERNAL_MEMBERS, kept + INTERNAL + "public void dropped() { }");
        Build after = seeded(work, "members", kept + INTERNAL + "public void kept(int overload) { }" + INTERNAL + "protected int field;"
                + INTERNAL + "void hidden() { }");
        List<String> added = added(before, after, ApiTypes::markedMembers);
        boolean droppedIsFound = breaks(before, after).toString().contains("dropped()");
        boolean allAreNew = added(before, after, ApiTypes::api).equals(added);
        if (!droppedIsFound || !allAreNew || !added.equals(List.of("dev.synod.Seeded#field I", "dev.synod.Seeded#kept (I)V"))) {
            System.err.println("compatibility: the seeded internal members were not reported as expected: " + added);
            System.exit(1);
        }
    }

    private static Build seeded(Path work, String name, String members) throws IOException {
        String source = "package dev.synod; public class Seeded {" + members + "}";
        Path classes = Signatures.compile(Map.of("dev/synod/Seeded.java", source), work);
        return new Build(name, Signatures.jar(List.of(classes), work.resolve("seeded-" + name + ".jar")));
    }
}
