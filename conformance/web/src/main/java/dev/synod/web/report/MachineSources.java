package dev.synod.web.report;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import dev.synod.runtime.Action;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.Machine;
import dev.synod.runtime.MachineAction;
import dev.synod.runtime.system.SmallModel;
import dev.synod.spec.config.SourceText;
import dev.synod.spec.text.Words;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.lang.reflect.Method;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * The methods of machines as their authors wrote them, for readers who lay them beside the actions of the specification. Classes
 * do not hold their text; it is looked for in the folders of sources of the project to which the specifications belong.
 */
final class MachineSources {
    private static final Path SOURCES = Path.of("main", "java");
    private static final String BUNDLED = "/META-INF/synod/sources/";
    /** A folder {@code src} stands no deeper than that in a project. */
    private static final int DEPTH = 4;
    private static final Set<String> OF_NO_INTEREST = Set.of("target", "build", "node_modules");

    private final Path project;
    private final Map<Path, Map<String, ObjectNode>> read = new HashMap<>();
    private List<Path> roots;

    /** @param specs the project's folder of specifications */
    MachineSources(Path specs) {
        project = specs.toAbsolutePath().normalize().getParent();
    }

    /**
     * Returns the text of each action's method, by the action's name. An action that only the environment takes has none, and one
     * whose source is not found has only the names of its class and method.
     */
    ObjectNode of(AlgorithmProvider<?, ?> algorithm) throws IOException {
        SmallModel model = algorithm.smallModel().instances().get(0);
        return of(Ensemble.of(algorithm, model.nodes(), model.options()));
    }

    /** Returns the same for given machines. */
    ObjectNode of(Ensemble<?, ?> ensemble) throws IOException {
        ObjectNode methods = JsonNodeFactory.instance.objectNode();
        for (Machine<?, ?> machine : ensemble.machines()) {
            for (MachineAction<?> action : machine.actions()) {
                if (!methods.has(action.name())) {
                    Optional<Method> method = method(machine.getClass(), action.name());
                    methods.set(action.name(), method.isPresent() ? text(method.get())
                            : JsonNodeFactory.instance.objectNode().put("environment", true));
                }
            }
        }
        return methods;
    }

    private static Optional<Method> method(Class<?> machine, String action) {
        String name = Character.toLowerCase(action.charAt(0)) + action.substring(1);
        for (Class<?> c = machine; c != Machine.class; c = c.getSuperclass()) {
            for (Method method : c.getDeclaredMethods()) {
                if (method.getName().equals(name) && method.isAnnotationPresent(Action.class) && !method.isBridge()) {
                    return Optional.of(method);
                }
            }
        }
        return Optional.empty();
    }

    private ObjectNode text(Method method) throws IOException {
        String type = method.getDeclaringClass().getName();
        Path file = Path.of(type.replaceFirst("\\$.*", "").replace('.', '/') + ".java");
        if (!read.containsKey(file)) {
            read.put(file, methodsOf(file));
        }
        ObjectNode found = read.get(file).get(type.substring(type.lastIndexOf('.') + 1) + "." + method.getName());
        if (found != null) {
            return found.deepCopy();
        }
        return JsonNodeFactory.instance.objectNode().put("method", method.getDeclaringClass().getSimpleName() + "." + method.getName());
    }

    /** Reads a source from the project, or else from those that the command line has of the bundled algorithms. */
    private Map<String, ObjectNode> methodsOf(Path file) throws IOException {
        for (Path root : roots()) {
            if (Files.isRegularFile(root.resolve(file))) {
                return methods(Words.path(root.resolve(file)), SourceText.read(root.resolve(file)));
            }
        }
        try (InputStream in = MachineSources.class.getResourceAsStream(BUNDLED + file.toString().replace('\\', '/'))) {
            return in == null ? Map.of() : methods(file.getFileName().toString(), new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private List<Path> roots() throws IOException {
        if (roots == null) {
            List<Path> found = new ArrayList<>();
            Files.walkFileTree(project == null ? Path.of("") : project, EnumSet.noneOf(FileVisitOption.class), DEPTH, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                    String name = String.valueOf(folder.getFileName());
                    if (name.equals("src") && !folder.equals(project)) {
                        if (Files.isDirectory(folder.resolve(SOURCES))) {
                            found.add(folder.resolve(SOURCES));
                        }
                        return FileVisitResult.SKIP_SUBTREE;
                    }
                    return !folder.equals(project) && (name.startsWith(".") || OF_NO_INTEREST.contains(name))
                            ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException e) {
                    return FileVisitResult.CONTINUE;
                }
            });
            found.sort(null);
            roots = found;
        }
        return roots;
    }

    /** Returns the methods that a file declares, by class and name; none where this Java has no compiler to read them. */
    static Map<String, ObjectNode> methods(String file, String text) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        return compiler == null ? Map.of() : Parsed.methods(compiler, file, text);
    }

    /** Apart, since a Java without compiler lacks the classes that this names. */
    private static final class Parsed {

        private Parsed() {}

        static Map<String, ObjectNode> methods(JavaCompiler compiler, String file, String text) throws IOException {
            JavaFileObject source = new SimpleJavaFileObject(URI.create("string:///Machine.java"), JavaFileObject.Kind.SOURCE) {
                @Override
                public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                    return text;
                }
            };
            Map<String, ObjectNode> all = new HashMap<>();
            try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
                JavacTask task = (JavacTask) compiler.getTask(Writer.nullWriter(), files, diagnostic -> { }, List.of("-proc:none"), null,
                        List.of(source));
                Trees trees = Trees.instance(task);
                for (CompilationUnitTree unit : task.parse()) {
                    new Reader(unit, trees, file, all).scan(unit, "");
                }
            }
            return all;
        }
    }

    /** Notes each method; the argument is the class around it, as the virtual machine names it. */
    private static final class Reader extends TreePathScanner<Void, String> {
        private final CompilationUnitTree unit;
        private final Trees trees;
        private final String file;
        private final Map<String, ObjectNode> all;
        private final String text;

        Reader(CompilationUnitTree unit, Trees trees, String file, Map<String, ObjectNode> all) throws IOException {
            this.unit = unit;
            this.trees = trees;
            this.file = file;
            this.all = all;
            this.text = unit.getSourceFile().getCharContent(true).toString();
        }

        @Override
        public Void visitClass(ClassTree type, String outside) {
            return super.visitClass(type, outside.isEmpty() ? type.getSimpleName().toString() : outside + "$" + type.getSimpleName());
        }

        @Override
        public Void visitMethod(MethodTree method, String type) {
            SourcePositions positions = trees.getSourcePositions();
            int from = (int) positions.getStartPosition(unit, method);
            int to = (int) positions.getEndPosition(unit, method);
            if (from >= 0 && to > from) {
                int line = text.lastIndexOf('\n', from) + 1;
                ObjectNode node = JsonNodeFactory.instance.objectNode();
                // That it is an action is why it is shown.
                String shown = text.substring(line, to).stripIndent();
                String own = shown.replaceFirst("^@Action\\R", "");
                node.put("path", file);
                node.put("line", unit.getLineMap().getLineNumber(from) + (own.equals(shown) ? 0 : 1));
                node.put("text", own);
                String comment = trees.getDocComment(getCurrentPath());
                if (comment != null) {
                    node.put("comment", comment.strip().replaceAll("\\s+", " "));
                }
                all.putIfAbsent(type + "." + method.getName(), node);
            }
            return null;
        }
    }
}
