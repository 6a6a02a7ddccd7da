package dev.synod.threads;

import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.GeneratorAdapter;

/**
 * Passes JaCoCo's probes around Lincheck's instrumentation of a method, so that they record coverage and are no switch points.
 *
 * <p>JaCoCo begins a method by storing its class's array in a local variable of its own. Each probe then loads that variable, an index
 * and {@code true}, and stores the element.
 */
@NullMarked
public final class CoverageProbes extends MethodVisitor {
    /** The method that fetches the array. */
    static final String INITIALIZER = "$jacocoInit";
    /** The dynamic constant that holds the array, in classes for Java 11 or later. */
    private static final String CONSTANT = "$jacocoData";

    /** The end of Lincheck's chain of visitors, which writes instructions as they are. */
    private final MethodVisitor writer;
    private boolean fetched;
    private int variable = -1;
    private boolean inProbe;

    private CoverageProbes(MethodVisitor lincheck, MethodVisitor writer) {
        super(Opcodes.ASM9, lincheck);
        this.writer = writer;
    }

    /** Returns the visitor of a method, given Lincheck's own. {@link LincheckPatch} inserts the call. */
    public static MethodVisitor around(MethodVisitor lincheck) {
        for (MethodVisitor next = lincheck; next != null; next = next.getDelegate()) {
            if (next instanceof GeneratorAdapter) {
                return new CoverageProbes(lincheck, next);
            }
        }
        return lincheck;
    }

    /** Returns the visitor for the next instruction. Lincheck finds loops by counting instructions, so it gets a substitute. */
    private MethodVisitor target() {
        if (!inProbe) {
            return mv;
        }
        mv.visitInsn(Opcodes.NOP);
        return writer;
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        fetched |= name.equals(INITIALIZER);
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }

    @Override
    public void visitLdcInsn(Object value) {
        fetched |= value instanceof ConstantDynamic constant && constant.getName().equals(CONSTANT);
        target().visitLdcInsn(value);
    }

    @Override
    public void visitVarInsn(int opcode, int index) {
        if (opcode == Opcodes.ASTORE && fetched && variable < 0) {
            variable = index;
        }
        inProbe |= opcode == Opcodes.ALOAD && index == variable;
        target().visitVarInsn(opcode, index);
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
        target().visitIntInsn(opcode, operand);
    }

    @Override
    public void visitInsn(int opcode) {
        target().visitInsn(opcode);
        inProbe &= opcode != Opcodes.BASTORE;
    }
}
