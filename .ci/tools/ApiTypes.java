import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.RecordComponentVisitor;

/** What japicmp ignores about the types in a jar: their status in {@code @API}, the components of records, and new constants of enums. */
final class ApiTypes {
    private final Map<String, Type> types = new TreeMap<>();

    ApiTypes(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                Type type = new Type(zip.getInputStream(entry).readAllBytes());
                types.put(type.name, type);
            }
        }
    }

    static boolean hasStatus(Path classFile) {
        try {
            return !new Type(Files.readAllBytes(classFile)).status.isEmpty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Set<String> names() {
        return types.keySet();
    }

    /** Returns the packages that are marked internal, or inherit that mark. */
    Set<String> internalPackages() {
        return names().stream().map(ApiTypes::parent).filter(this::isInternal).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the public types in compatible packages that are themselves marked internal. */
    Set<String> marked() {
        return types.values().stream().filter(type -> type.isPublic && type.status.equals("INTERNAL") && !isInternal(parent(type.name)))
                .map(type -> type.name).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the public and protected members of public types in compatible packages that are themselves marked internal. */
    Set<String> markedMembers() {
        return types.values().stream().filter(type -> type.isPublic && !isInternal(parent(type.name)))
                .flatMap(type -> type.internalMembers.stream()).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the public types in compatible packages with their visible members, without internal types and Maven's generated help. */
    Set<String> api() {
        Set<String> marked = marked();
        return types.values().stream().filter(type -> type.isPublic && !isInternal(parent(type.name)) && !type.name.endsWith(".HelpMojo"))
                .filter(type -> !isWithin(type.name, marked))
                .flatMap(type -> Stream.concat(Stream.of(type.name), type.members.stream())).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the components or constants of each public record and enum in a compatible package. Patterns and switches list them. */
    Map<String, List<String>> closedTypes() {
        return types.values().stream().filter(type -> type.isPublic && type.isClosed && !isInternal(parent(type.name)))
                .collect(Collectors.toMap(type -> type.name, type -> type.components, (first, second) -> first, TreeMap::new));
    }

    List<String> components(String closedType) {
        return types.get(closedType).components;
    }

    /** Returns whether a type is one of some types, or nested in one. */
    static boolean isWithin(String name, Set<String> outerTypes) {
        return outerTypes.stream().anyMatch(outer -> (name + "$").startsWith(outer + "$"));
    }

    private boolean isInternal(String name) {
        Type info = types.get(name + ".package-info");
        if (info != null && !info.status.isEmpty()) {
            return info.status.equals("INTERNAL");
        }
        return name.contains(".") && isInternal(parent(name));
    }

    private static String parent(String name) {
        return name.substring(0, name.lastIndexOf('.'));
    }

    private static final class Type extends ClassVisitor {
        private final List<String> components = new ArrayList<>();
        private final List<String> members = new ArrayList<>();
        private final List<String> internalMembers = new ArrayList<>();
        private final String name;
        private final boolean isPublic;
        private final boolean isClosed;
        private String status = "";

        Type(byte[] code) {
            super(Opcodes.ASM9);
            ClassReader reader = new ClassReader(code);
            name = reader.getClassName().replace('/', '.');
            isPublic = (reader.getAccess() & Opcodes.ACC_PUBLIC) != 0;
            isClosed = List.of("java/lang/Record", "java/lang/Enum").contains(reader.getSuperName());
            reader.accept(this, ClassReader.SKIP_CODE);
        }

        @Override
        public RecordComponentVisitor visitRecordComponent(String component, String descriptor, String signature) {
            components.add(component);
            return null;
        }

        @Override
        public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
            return readStatus(descriptor, value -> status = value);
        }

        @Override
        public MethodVisitor visitMethod(int access, String method, String descriptor, String signature, String[] exceptions) {
            Consumer<String> memberStatus = addMember(access, method + " " + descriptor);
            return new MethodVisitor(Opcodes.ASM9) {
                @Override
                public AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
                    return readStatus(annotation, memberStatus);
                }
            };
        }

        @Override
        public FieldVisitor visitField(int access, String field, String descriptor, String signature, Object constant) {
            if ((access & Opcodes.ACC_ENUM) != 0) {
                components.add(field);
            }
            Consumer<String> memberStatus = addMember(access, field + " " + descriptor);
            return new FieldVisitor(Opcodes.ASM9) {
                @Override
                public AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
                    return readStatus(annotation, memberStatus);
                }
            };
        }

        /** Returns what takes the member's status. */
        private Consumer<String> addMember(int access, String member) {
            boolean isVisible = (access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED)) != 0 && (access & Opcodes.ACC_SYNTHETIC) == 0;
            if (isVisible) {
                members.add(name + "#" + member);
            }
            return memberStatus -> {
                if (isVisible && memberStatus.equals("INTERNAL")) {
                    internalMembers.add(name + "#" + member);
                }
            };
        }

        private static AnnotationVisitor readStatus(String descriptor, Consumer<String> found) {
            return !descriptor.equals("Lorg/apiguardian/api/API;") ? null : new AnnotationVisitor(Opcodes.ASM9) {
                @Override
                public void visitEnum(String key, String type, String value) {
                    found.accept(value);
                }
            };
        }
    }
}
