package dev.synod.tlc.repair;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import synod.shaded.asm.ClassReader;
import synod.shaded.asm.ClassVisitor;
import synod.shaded.asm.ClassWriter;
import synod.shaded.asm.Label;
import synod.shaded.asm.MethodVisitor;
import synod.shaded.asm.Opcodes;
import synod.shaded.asm.Type;

/** Puts calls of our methods into a class file, and leaves all else as it is. */
final class Patcher extends ClassVisitor {
    private static final String STOCK = "$stock";

    private final List<Change> changes;
    private final Set<Change> applied = new HashSet<>();
    private boolean isInterface;
    private boolean patchedBefore;

    private Patcher(ClassVisitor next, List<Change> changes) {
        super(Opcodes.ASM9, next);
        this.changes = changes;
    }

    /**
     * Returns the class with the changes.
     *
     * @throws IllegalArgumentException if the class lacks one of the methods or calls
     */
    static byte[] patched(byte[] code, List<Change> changes) {
        ClassReader reader = new ClassReader(code);
        // Given the reader, it copies the methods without a patch as they are.
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        Patcher patcher = new Patcher(writer, changes);
        reader.accept(patcher, 0);
        if (patcher.applied.size() != changes.size()) {
            throw new IllegalArgumentException(reader.getClassName() + " lacks one of " + changes);
        }
        return writer.toByteArray();
    }

    /** Returns whether a class has the method or call that a change edits, and has not been edited there yet. */
    static boolean fits(byte[] code, Change change) {
        Patcher patcher = new Patcher(null, List.of(change));
        new ClassReader(code).accept(patcher, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return !patcher.applied.isEmpty() && !patcher.patchedBefore;
    }

    @Override
    public void visit(int version, int access, String name, String signature, String parent, String[] interfaces) {
        isInterface = (access & Opcodes.ACC_INTERFACE) != 0;
        super.visit(version, access, name, signature, parent, interfaces);
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] exceptions) {
        for (Change change : changes) {
            if (change instanceof Patch patch) {
                patchedBefore |= name.equals(patch.method() + STOCK) && descriptor.equals(patch.descriptor());
                if (patch.matches(name, descriptor)) {
                    applied.add(patch);
                    if (cv != null) {
                        call(patch, super.visitMethod(access, name, descriptor, signature, exceptions));
                    }
                    int hidden = access & ~(Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED) | Opcodes.ACC_PRIVATE;
                    return super.visitMethod(hidden, name + STOCK, descriptor, signature, exceptions);
                }
            }
        }
        MethodVisitor body = super.visitMethod(access, name, descriptor, signature, exceptions);
        for (Change change : changes) {
            if (change instanceof Redirect redirect && redirect.edits(name)) {
                body = redirecting(redirect, body);
            } else if (change instanceof TypeTest test && test.method().equals(name)) {
                body = testing(test, body);
            } else if (change instanceof Prologue prologue && prologue.method().equals(name) && prologue.descriptor().equals(descriptor)) {
                applied.add(prologue);
                body = starting(prologue, (access & Opcodes.ACC_STATIC) != 0, body);
            }
        }
        return body;
    }

    private MethodVisitor starting(Prologue prologue, boolean fixed, MethodVisitor next) {
        List<Type> passed = new ArrayList<>(fixed ? List.of() : List.of(Type.getObjectType(prologue.type())));
        passed.addAll(List.of(Type.getArgumentTypes(prologue.descriptor())));
        // This class of TLC is not public; our methods take it by its interface.
        passed.replaceAll(type -> Type.getType(type.getDescriptor().replace("tool/impl/ActionItemList", "tool/IActionItemList")));
        passed.subList(prologue.passed(), passed.size()).clear();
        Type result = Type.getReturnType(prologue.descriptor());
        Type object = Type.getType(Object.class);
        return new MethodVisitor(Opcodes.ASM9, next) {
            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean onInterface) {
                patchedBefore |= owner.equals(prologue.ours()) && name.equals(prologue.handler());
                super.visitMethodInsn(opcode, owner, name, descriptor, onInterface);
            }

            @Override
            public void visitCode() {
                super.visitCode();
                int slot = 0;
                for (Type parameter : passed) {
                    visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), slot);
                    slot += parameter.getSize();
                }
                super.visitMethodInsn(Opcodes.INVOKESTATIC, prologue.ours(), prologue.handler(),
                        Type.getMethodDescriptor(object, passed.toArray(new Type[0])), false);
                Label stock = new Label();
                visitInsn(Opcodes.DUP);
                visitJumpInsn(Opcodes.IFNULL, stock);
                if (result.getSort() != Type.VOID) {
                    Label found = new Label();
                    visitInsn(Opcodes.DUP);
                    visitFieldInsn(Opcodes.GETSTATIC, "java/lang/Boolean", "FALSE", "Ljava/lang/Boolean;");
                    visitJumpInsn(Opcodes.IF_ACMPNE, found);
                    visitInsn(Opcodes.ACONST_NULL);
                    visitInsn(Opcodes.ARETURN);
                    visitLabel(found);
                    visitFrame(Opcodes.F_SAME1, 0, null, 1, new Object[] {object.getInternalName()});
                    visitTypeInsn(Opcodes.CHECKCAST, result.getInternalName());
                }
                visitInsn(result.getOpcode(Opcodes.IRETURN));
                visitLabel(stock);
                visitFrame(Opcodes.F_SAME1, 0, null, 1, new Object[] {object.getInternalName()});
                visitInsn(Opcodes.POP);
            }
        };
    }

    private MethodVisitor redirecting(Redirect redirect, MethodVisitor next) {
        return new MethodVisitor(Opcodes.ASM9, next) {
            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean onInterface) {
                if (redirect.matches(name, descriptor)) {
                    applied.add(redirect);
                    if (redirect.withCaller()) {
                        super.visitVarInsn(Opcodes.ALOAD, 0);
                    }
                    super.visitMethodInsn(Opcodes.INVOKESTATIC, redirect.ours(), redirect.handler(), redirect.handlerDescriptor(), false);
                } else {
                    super.visitMethodInsn(opcode, owner, name, descriptor, onInterface);
                }
            }
        };
    }

    private MethodVisitor testing(TypeTest test, MethodVisitor next) {
        return new MethodVisitor(Opcodes.ASM9, next) {
            @Override
            public void visitTypeInsn(int opcode, String type) {
                if (opcode == Opcodes.INSTANCEOF && type.equals(test.tested())) {
                    applied.add(test);
                    super.visitMethodInsn(Opcodes.INVOKESTATIC, test.ours(), test.handler(), "(Ljava/lang/Object;)Z", false);
                } else {
                    super.visitTypeInsn(opcode, type);
                }
            }
        };
    }

    private void call(Patch patch, MethodVisitor body) {
        Type result = Type.getReturnType(patch.descriptor());
        body.visitCode();
        arguments(patch, body);
        body.visitMethodInsn(Opcodes.INVOKESTATIC, patch.ours(), patch.handler(), patch.handlerDescriptor(), false);
        if (!patch.whole()) {
            Label stock = new Label();
            body.visitInsn(Opcodes.DUP);
            body.visitJumpInsn(Opcodes.IFNULL, stock);
            unbox(result, body);
            body.visitInsn(result.getOpcode(Opcodes.IRETURN));
            body.visitLabel(stock);
            body.visitFrame(Opcodes.F_SAME1, 0, null, 1, new Object[] {"java/lang/Object"});
            body.visitInsn(Opcodes.POP);
            arguments(patch, body);
            body.visitMethodInsn(patch.fixed() ? Opcodes.INVOKESTATIC : Opcodes.INVOKESPECIAL, patch.type(),
                    patch.method() + STOCK, patch.descriptor(), isInterface);
        }
        body.visitInsn(result.getOpcode(Opcodes.IRETURN));
        body.visitMaxs(0, 0);
        body.visitEnd();
    }

    private static void arguments(Patch patch, MethodVisitor body) {
        int slot = 0;
        if (!patch.fixed()) {
            body.visitVarInsn(Opcodes.ALOAD, slot++);
        }
        for (Type parameter : Type.getArgumentTypes(patch.descriptor())) {
            body.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), slot);
            slot += parameter.getSize();
        }
    }

    private static void unbox(Type result, MethodVisitor body) {
        String box = switch (result.getSort()) {
            case Type.BOOLEAN -> "java/lang/Boolean";
            case Type.INT -> "java/lang/Integer";
            case Type.LONG -> "java/lang/Long";
            default -> null;
        };
        if (box == null) {
            body.visitTypeInsn(Opcodes.CHECKCAST, result.getInternalName());
        } else {
            body.visitTypeInsn(Opcodes.CHECKCAST, box);
            body.visitMethodInsn(Opcodes.INVOKEVIRTUAL, box, result.getClassName() + "Value", "()" + result, false);
        }
    }
}
