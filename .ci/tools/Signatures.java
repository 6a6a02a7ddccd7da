import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Compiles sources into a jar. It drops the bodies of methods, which are most of the compiler's work and no part of an API. */
final class Signatures {
    private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

    private Signatures() {
    }

    /** Returns the main sources of a commit by their paths below the source root. The command line and the Maven plugin have no API. */
    static Map<String, String> sources(String commit) throws IOException, InterruptedException {
        Process git = new ProcessBuilder("git", "archive", "--format=zip", "-0", commit, ":(glob)*/*/src/main/**/*.java",
                ":!conformance/cli", ":!conformance/maven-plugin").redirectError(ProcessBuilder.Redirect.INHERIT).start();
        Map<String, String> sources = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(git.getInputStream())) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().matches("[^/]+/[^/]+/src/main/(?!resources/).*\\.java")) {
                    // A package that spans modules can have a package-info in each. One with a status counts.
                    sources.merge(entry.getName().split("/", 6)[5], new String(zip.readAllBytes(), StandardCharsets.UTF_8),
                            (first, second) -> first.contains("@API") ? first : second);
                }
            }
            git.getInputStream().readAllBytes();
        }
        if (git.waitFor() != 0) {
            throw new IOException("git archive " + commit + " failed");
        }
        return sources;
    }

    /** Compiles sources against this program's class path, and returns the directory of their classes. */
    static Path compile(Map<String, String> sources, Path work) throws IOException {
        Path classes = Files.createTempDirectory(work, "classes");
        List<JavaFileObject> whole = sources.entrySet().stream().map(file -> source(file.getKey(), file.getValue())).toList();
        JavacTask parser = (JavacTask) COMPILER.getTask(null, null, null, List.of("-proc:none"), null, whole);
        List<JavaFileObject> hollow = new ArrayList<>();
        for (CompilationUnitTree unit : parser.parse()) {
            String text = withoutBodies(unit, Trees.instance(parser).getSourcePositions());
            hollow.add(source(unit.getSourceFile().getName().substring(1), text));
        }
        List<String> options = List.of("-nowarn", "-g:none", "-AprefixEnclosingClassNames=false", "-d", classes.toString());
        if (!COMPILER.getTask(null, null, null, options, null, hollow).call()) {
            throw new IOException("the sources do not compile");
        }
        return classes;
    }

    /** Constructors keep their bodies, which must call other constructors. */
    private static String withoutBodies(CompilationUnitTree unit, SourcePositions positions) throws IOException {
        CharSequence text = unit.getSourceFile().getCharContent(true);
        StringBuilder out = new StringBuilder();
        int[] copied = {0};
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitMethod(MethodTree method, Void unused) {
                if (method.getBody() != null && method.getReturnType() != null) {
                    out.append(text, copied[0], (int) positions.getStartPosition(unit, method.getBody())).append("{ throw null; }");
                    copied[0] = (int) positions.getEndPosition(unit, method.getBody());
                }
                return null;
            }
        }.scan(unit, null);
        return out.append(text, copied[0], text.length()).toString();
    }

    private static JavaFileObject source(String path, String text) {
        return new SimpleJavaFileObject(URI.create("memory:///" + path), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return text;
            }
        };
    }

    /** Writes Synod's classes in some directories into a jar, and returns that. */
    static Path jar(List<Path> directories, Path jar) throws IOException {
        Map<String, Path> classes = new TreeMap<>();
        for (Path directory : directories) {
            try (Stream<Path> files = Files.walk(directory.resolve("dev"))) {
                files.filter(file -> file.toString().endsWith(".class")).forEach(file -> classes.merge(
                        directory.relativize(file).toString(), file, (first, second) -> ApiTypes.hasStatus(first) ? first : second));
            }
        }
        try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            for (Map.Entry<String, Path> type : classes.entrySet()) {
                zip.putNextEntry(new ZipEntry(type.getKey()));
                Files.copy(type.getValue(), zip);
            }
        }
        return jar;
    }
}
