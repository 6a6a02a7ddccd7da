package dev.synod.threads;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jetbrains.kotlinx.lincheck.runner.ExecutionScenarioRunner;
import org.jetbrains.kotlinx.lincheck.strategy.ThreadScheduler;
import org.jetbrains.kotlinx.lincheck.strategy.managed.ManagedThreadScheduler;
import org.jetbrains.lincheck.jvm.agent.ModelCheckingDefaultTransformationProfile;
import org.jetbrains.lincheck.jvm.agent.TransformationConfiguration;
import org.jetbrains.lincheck.util.Logger;
import org.jetbrains.lincheck.util.Spinner;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Inserts the calls of {@link Turns}, {@link ExtraClasses} and {@link Uninstrumented} into the loaded classes of Lincheck, which has no
 * options for them.
 */
@NullMarked
final class LincheckPatch implements ClassFileTransformer {
    private static final String SCHEDULER = Type.getDescriptor(ThreadScheduler.class);
    private static final String TRACKED = Type.getDescriptor(TransformationConfiguration.class);

    /**
     * A call of a hook in a method, in place of the call that it names, or else before the method returns. There it gets the result, or the
     * receiver if there is none, and then the arguments.
     */
    private record Edit(Class<?> type, String method, @Nullable String replaced, Class<?> owner, String hook, String descriptor) {}

    private static boolean applied;

    private final List<Edit> edits = List.of(
            new Edit(Spinner.class, "<init>", "availableProcessors()I", Turns.class, "processors", "(Ljava/lang/Runtime;)I"),
            new Edit(ExecutionScenarioRunner.class, "onThreadStart", "get()I", Turns.class, "late",
                    "(Ljava/util/concurrent/atomic/AtomicInteger;)I"),
            new Edit(ManagedThreadScheduler.class, "awaitTurn", "yield()V", Turns.class, "pause", "()V"),
            new Edit(ManagedThreadScheduler.class, "scheduleThread", null, Turns.class, "wake", "(" + SCHEDULER + "I)V"),
            new Edit(ThreadScheduler.class, "abortAllThreads", null, Turns.class, "wakeAll", "(" + SCHEDULER + ")V"),
            new Edit(ThreadScheduler.class, "abortOtherThreads", null, Turns.class, "wakeAll", "(" + SCHEDULER + ")V"),
            new Edit(ModelCheckingDefaultTransformationProfile.class, "shouldTransform", null, ExtraClasses.class, "isInstrumented",
                    "(ZLjava/lang/String;)Z"),
            new Edit(ModelCheckingDefaultTransformationProfile.class, "getMethodConfiguration", null, ExtraClasses.class, "trackedIn",
                    "(" + TRACKED + "Ljava/lang/String;Ljava/lang/String;)" + TRACKED),
            new Edit(Logger.class, "write", "write(Ljava/lang/String;)V", Uninstrumented.class, "log",
                    "(Ljava/io/Writer;Ljava/lang/String;)V"));
    private final Set<Edit> made = ConcurrentHashMap.newKeySet();

    private LincheckPatch() {}

    /** Patches the classes, once. Lincheck's agent must be installed. */
    static synchronized void apply(Instrumentation instrumentation) {
        if (applied || !Turns.class.getClassLoader().equals(Spinner.class.getClassLoader())) {
            return;
        }
        LincheckPatch patch = new LincheckPatch();
        // It stays registered, so that the edits survive if another agent transforms these classes.
        instrumentation.addTransformer(patch, true);
        try {
            instrumentation.retransformClasses(patch.edits.stream().map(Edit::type).distinct().toArray(Class<?>[]::new));
        } catch (UnmodifiableClassException e) {
            throw new OtherLincheckException(e);
        }
        if (patch.made.size() != patch.edits.size()) {
            throw new OtherLincheckException(null);
        }
        applied = true;
    }

    @Override
    public byte @Nullable [] transform(@Nullable ClassLoader loader, @Nullable String name, @Nullable Class<?> type,
            @Nullable ProtectionDomain domain, byte[] bytes) {
        if (type == null || name == null || !name.startsWith("org/jetbrains/")) {
            return null;
        }
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        new ClassReader(bytes).accept(new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(int access, String method, String descriptor, String signature, String[] exceptions) {
                MethodVisitor code = super.visitMethod(access, method, descriptor, signature, exceptions);
                for (Edit edit : edits) {
                    if (edit.type().equals(type) && edit.method().equals(method)) {
                        return new Editor(edit, code);
                    }
                }
                return code;
            }
        }, 0);
        return writer.toByteArray();
    }

    private final class Editor extends MethodVisitor {
        private final Edit edit;

        Editor(Edit edit, MethodVisitor code) {
            super(Opcodes.ASM9, code);
            this.edit = edit;
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            if ((name + descriptor).equals(edit.replaced())) {
                callHook();
            } else {
                super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            }
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN && edit.replaced() == null) {
                Type[] parameters = Type.getArgumentTypes(edit.descriptor());
                for (int i = opcode == Opcodes.RETURN ? 0 : 1; i < parameters.length; i++) {
                    super.visitVarInsn(parameters[i].getOpcode(Opcodes.ILOAD), i);
                }
                callHook();
            }
            super.visitInsn(opcode);
        }

        private void callHook() {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, Type.getInternalName(edit.owner()), edit.hook(), edit.descriptor(), false);
            made.add(edit);
        }
    }
}
