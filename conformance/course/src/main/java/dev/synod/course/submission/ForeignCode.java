package dev.synod.course.submission;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Reads the classes of a submission, and says what in them no solution has need of: files, processes, threads, reflection, the
 * clock, chance, and variables that last from one step to the next.
 *
 * <p>What is allowed is listed, and all else is refused. So a class that a later Java brings is refused until somebody has
 * looked at it. A list of members takes back what an allowed class has too much.
 */
public final class ForeignCode {

    private static final String KIT = "dev/synod/";
    private static final int MOST_LISTED = 10;

    /** Classes that a solution may use, by their packages; {@code *} is every class of the package. */
    private static final Set<String> ALLOWED = Stream.of(
            names("java/lang/", "ArithmeticException ArrayIndexOutOfBoundsException AssertionError Boolean Byte Character CharSequence"
                    + " Class ClassCastException Cloneable Comparable Double Enum Error Exception Float"
                    + " IllegalArgumentException IllegalStateException IndexOutOfBoundsException Integer Iterable Long MatchException Math"
                    + " NoSuchFieldError NullPointerException Number Object Record RuntimeException Short String StringBuilder"
                    + " System Throwable UnsupportedOperationException Void"),
            names("java/lang/invoke/", "LambdaMetafactory StringConcatFactory"),
            names("java/lang/runtime/", "ObjectMethods SwitchBootstraps"),
            names("java/io/", "PrintStream"),
            names("java/math/", "BigInteger"),
            names("java/util/", "AbstractMap$SimpleEntry AbstractMap$SimpleImmutableEntry ArrayDeque ArrayList Arrays BitSet Collection"
                    + " Collections Comparator Deque EnumMap EnumSet HashMap HashSet Iterator LinkedHashMap LinkedHashSet LinkedList List"
                    + " ListIterator Map Map$Entry NavigableMap NavigableSet NoSuchElementException Objects Optional OptionalInt"
                    + " OptionalLong PriorityQueue Queue Set SortedMap SortedSet StringJoiner TreeMap TreeSet"),
            names("java/util/function/", "*"),
            names("java/util/stream/", "*"),
            names("dev/synod/runtime/", "Guard Machine Memory Rounds Send Signed Step"),
            names("dev/synod/runtime/system/", "Topology"),
            names("dev/synod/runtime/values/", "GrowingSet NodeId OrderedSet PersistentMap Sets"))
            .flatMap(Set::stream).collect(Collectors.toUnmodifiableSet());

    /** The classes of which only the named members are allowed. */
    private static final Map<String, Set<String>> ONLY = Map.of(
            "java/lang/Class", Set.of("desiredAssertionStatus", "getSimpleName", "isInstance", "equals", "hashCode"),
            "java/lang/System", Set.of("out", "err", "arraycopy"),
            "java/io/PrintStream", Set.of("print", "println", "printf", "format", "flush"));

    /** These members are not allowed, whatever class has them. */
    private static final Set<String> NEVER = Set.of("wait", "notify", "notifyAll", "parallel", "parallelStream", "printStackTrace");

    /** What every object inherits for threads to wait on each other. */
    private static final Set<String> WAITING = Set.of("wait()V", "wait(J)V", "wait(JI)V", "notify()V", "notifyAll()V");

    /** Nor are these of allowed classes. */
    private static final Set<String> MEMBERS = Set.of("java/lang/Math.random", "java/util/Collections.shuffle", "java/lang/Integer.getInteger",
            "java/lang/Long.getLong", "java/lang/Boolean.getBoolean");

    private final Set<String> own;
    private final Set<String> found = new LinkedHashSet<>();
    private boolean remembers;

    private ForeignCode(Set<String> own) {
        this.own = own;
    }

    /**
     * What reading the classes came to.
     *
     * @param refused   a sentence for each thing that is not allowed, with its place; none if all is
     * @param remembers whether some object could keep something from one step to the next, so that it must be asked twice
     */
    public record Findings(List<String> refused, boolean remembers) {
    }

    private static Set<String> names(String folder, String all) {
        return Stream.of(all.split(" ")).map(name -> folder + name).collect(Collectors.toSet());
    }

    /**
     * Reads classes.
     *
     * @param classes the classes of the submission, by their names
     * @param given   the names of those that the lab gives, which they may use
     */
    public static Findings in(Map<String, byte[]> classes, Set<String> given) {
        ForeignCode code = new ForeignCode(Stream.concat(classes.keySet().stream(), given.stream())
                .map(name -> name.replace('.', '/')).collect(Collectors.toSet()));
        classes.forEach((name, bytes) -> {
            try {
                new ClassReader(bytes).accept(code.new Reader(), ClassReader.SKIP_FRAMES);
            } catch (RuntimeException e) {
                code.found.add(name + " cannot be read as a class.");
            }
        });
        List<String> all = new ArrayList<>(code.found);
        if (all.size() > MOST_LISTED) {
            int more = all.size() - MOST_LISTED;
            all = new ArrayList<>(all.subList(0, MOST_LISTED));
            all.add("And " + more + " more.");
        }
        return new Findings(List.copyOf(all), code.remembers);
    }

    private boolean isAllowed(String type) {
        return own.contains(type) || ALLOWED.contains(type)
                || ALLOWED.contains(type.substring(0, type.lastIndexOf('/') + 1) + "*");
    }

    private final class Reader extends ClassVisitor {

        private String name;
        private String file;
        private boolean isValue;

        Reader() {
            super(Opcodes.ASM9);
        }

        @Override
        public void visit(int version, int access, String type, String signature, String above, String[] interfaces) {
            name = type;
            isValue = "java/lang/Record".equals(above) || "java/lang/Enum".equals(above);
            if (type.startsWith(KIT) || type.startsWith("java/")) {
                refuse(0, "has the name of a class of Synod or of Java, which it would not replace", "give it a package of your own");
            }
            uses(0, above, "extends");
            for (String one : interfaces) {
                uses(0, one, "implements");
            }
        }

        @Override
        public void visitSource(String source, String debug) {
            file = source;
        }

        @Override
        public FieldVisitor visitField(int access, String field, String descriptor, String signature, Object value) {
            boolean isStatic = (access & Opcodes.ACC_STATIC) != 0;
            boolean isFinal = (access & Opcodes.ACC_FINAL) != 0;
            if (isStatic && !isFinal) {
                refuse(0, "has the static variable " + field + ", which lasts from one step to the next and is shared by all nodes",
                        "keep all of a process's data in its state");
            }
            remembers |= value == null && !isValue && (access & Opcodes.ACC_SYNTHETIC) == 0;
            return null;
        }

        @Override
        public MethodVisitor visitMethod(int access, String method, String descriptor, String signature, String[] thrown) {
            if ((access & Opcodes.ACC_NATIVE) != 0) {
                refuse(0, "has the native method " + method, "write it in Java");
            }
            if (method.equals("finalize") && descriptor.equals("()V")) {
                refuse(0, "has a finalizer, which runs in a thread of its own", "leave it out");
            }
            return new Body();
        }

        private void uses(int line, String type, String how) {
            if (type != null && !isAllowed(type)) {
                refuse(line, how + " " + readable(type), "a solution needs the language, collections, streams and Synod's machine classes");
            }
        }

        private void uses(int line, Type type, String how) {
            if (type.getSort() == Type.ARRAY) {
                uses(line, type.getElementType(), how);
            } else if (type.getSort() == Type.OBJECT) {
                uses(line, type.getInternalName(), how);
            } else if (type.getSort() == Type.METHOD) {
                uses(line, type.getReturnType(), how);
                for (Type argument : type.getArgumentTypes()) {
                    uses(line, argument, how);
                }
            }
        }

        private void refuse(int line, String what, String instead) {
            String where = file == null || file.isBlank() ? readable(name) : file + (line > 0 ? ":" + line : "") + " (" + readable(name) + ")";
            found.add(where + " " + what + "; " + instead + ".");
        }

        private static String readable(String type) {
            return type.replace('/', '.').replace('$', '.');
        }

        /** What the instructions of a method name. */
        private final class Body extends MethodVisitor {

            private int line;

            Body() {
                super(Opcodes.ASM9);
            }

            private void member(String owner, String member, String descriptor, String how) {
                Type type = Type.getObjectType(owner);
                if (type.getSort() == Type.ARRAY) {
                    uses(line, type, how);
                    return;
                }
                // A class of the submission inherits what it does not declare.
                boolean taken = own.contains(owner) ? WAITING.contains(member + descriptor) : (NEVER.contains(member) || MEMBERS.contains(owner + "." + member)
                        || ONLY.containsKey(owner) && !ONLY.get(owner).contains(member));
                if (taken || !isAllowed(owner)) {
                    refuse(line, how + " " + readable(owner) + (member.equals("<init>") ? "'s constructor" : "." + member),
                            "a solution needs the language, collections, streams and Synod's machine classes");
                }
            }

            @Override
            public void visitLineNumber(int number, Label start) {
                line = number;
            }

            @Override
            public void visitMethodInsn(int opcode, String owner, String method, String descriptor, boolean isInterface) {
                member(owner, method, descriptor, "calls");
            }

            @Override
            public void visitFieldInsn(int opcode, String owner, String field, String descriptor) {
                member(owner, field, descriptor, "uses");
            }

            @Override
            public void visitTypeInsn(int opcode, String type) {
                uses(line, Type.getObjectType(type), "uses");
            }

            @Override
            public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
                uses(line, Type.getType(descriptor), "uses");
            }

            @Override
            public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
                uses(line, type, "catches");
            }

            @Override
            public void visitLdcInsn(Object value) {
                constant(value);
            }

            @Override
            public void visitInvokeDynamicInsn(String method, String descriptor, Handle bootstrap, Object... arguments) {
                constant(bootstrap);
                for (Object argument : arguments) {
                    constant(argument);
                }
            }

            private void constant(Object value) {
                if (value instanceof Type type) {
                    // The type of a lambda's method may name anything; what it calls is looked at where it does.
                    if (type.getSort() != Type.METHOD) {
                        uses(line, type, "names");
                    }
                } else if (value instanceof Handle handle) {
                    member(handle.getOwner(), handle.getName(), handle.getDesc(), "calls");
                } else if (value instanceof ConstantDynamic dynamic) {
                    constant(dynamic.getBootstrapMethod());
                    for (int i = 0; i < dynamic.getBootstrapMethodArgumentCount(); i++) {
                        constant(dynamic.getBootstrapMethodArgument(i));
                    }
                }
            }
        }
    }
}
