package dev.synod.agent;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import net.bytebuddy.asm.AsmVisitorWrapper;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import net.bytebuddy.matcher.ElementMatchers;
import net.bytebuddy.utility.OpenedClassReader;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Rewrites a method so that it reports to {@link LoggedSteps} each lock that it has acquired or is about to release. */
@NullMarked
final class LockCalls extends MethodVisitor {
    private static final Set<String> ACQUIRING = Set.of("lock()V", "lockInterruptibly()V");
    private static final Set<String> WAITING = Set.of("wait()V", "wait(J)V", "wait(JI)V");

    private final MethodDescription method;
    private final Map<Label, Label> earlierStarts = new HashMap<>();
    private boolean entering;

    private LockCalls(MethodDescription method, MethodVisitor code) {
        super(OpenedClassReader.ASM_API, code);
        this.method = method;
    }

    static AsmVisitorWrapper inEveryMethod() {
        return new AsmVisitorWrapper.ForDeclaredMethods().method(ElementMatchers.any(),
                (type, method, code, context, pool, writerFlags, readerFlags) -> new LockCalls(method, code));
    }

    @Override
    public void visitCode() {
        super.visitCode();
        reportOwnMonitor("acquired");
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode == Opcodes.MONITORENTER || opcode == Opcodes.MONITOREXIT) {
            entering = opcode == Opcodes.MONITORENTER;
            super.visitInsn(Opcodes.DUP);
            report(entering ? "entering" : "releasing");
        } else if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
            reportOwnMonitor("releasing");
        }
        super.visitInsn(opcode);
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
        super.visitTryCatchBlock(earlierStarts.computeIfAbsent(start, label -> new Label()), end, handler, type);
    }

    /** The JIT compilers refuse a method that may throw with a monitor locked, so the call goes inside the block's exception range. */
    @Override
    public void visitLabel(Label label) {
        Label start = earlierStarts.get(label);
        if (start != null) {
            super.visitLabel(start);
        }
        if (entering) {
            entering = false;
            super.visitMethodInsn(Opcodes.INVOKESTATIC, Type.getInternalName(LoggedSteps.class), "entered", "()V", false);
        }
        super.visitLabel(label);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        String signature = opcode == Opcodes.INVOKESTATIC ? "" : name + descriptor;
        if (signature.equals("unlock()V")) {
            super.visitInsn(Opcodes.DUP);
            report("unlocking");
        } else if (ACQUIRING.contains(signature)) {
            super.visitInsn(Opcodes.DUP);
        }
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        if (ACQUIRING.contains(signature)) {
            report("locked");
        } else if (WAITING.contains(signature) || name.equals("tryLock")
                || name.startsWith("await") && owner.startsWith("java/util/concurrent/locks/")) {
            super.visitInsn(Opcodes.ACONST_NULL);
            report("acquired");
        }
    }

    @Override
    public void visitMaxs(int stack, int locals) {
        super.visitMaxs(stack + 1, locals);
    }

    private void reportOwnMonitor(String hook) {
        if (!method.isSynchronized()) {
            return;
        }
        if (method.isStatic()) {
            // The name stands for the class, which old class files cannot have as a constant.
            super.visitLdcInsn(method.getDeclaringType().getTypeName());
        } else {
            super.visitVarInsn(Opcodes.ALOAD, 0);
        }
        report(hook);
    }

    private void report(String hook) {
        super.visitMethodInsn(Opcodes.INVOKESTATIC, Type.getInternalName(LoggedSteps.class), hook, "(Ljava/lang/Object;)V", false);
    }
}
