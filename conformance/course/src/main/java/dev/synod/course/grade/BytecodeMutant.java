package dev.synod.course.grade;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Classes in which one instruction is changed: a condition is negated, its boundary moved, an addition turned into a subtraction or the
 * reverse, or a call such as {@code send} or {@code withMode} replaced by its receiver.
 *
 * @param description the place and the change
 * @param classes     all classes by their names
 */
@NullMarked
record BytecodeMutant(String description, Map<String, byte[]> classes) {

    private static final Map<Integer, Integer> NEGATED = pairs(Opcodes.IFEQ, Opcodes.IFNE, Opcodes.IFLT, Opcodes.IFGE, Opcodes.IFGT,
            Opcodes.IFLE, Opcodes.IF_ICMPEQ, Opcodes.IF_ICMPNE, Opcodes.IF_ICMPLT, Opcodes.IF_ICMPGE, Opcodes.IF_ICMPGT, Opcodes.IF_ICMPLE,
            Opcodes.IF_ACMPEQ, Opcodes.IF_ACMPNE, Opcodes.IFNULL, Opcodes.IFNONNULL);
    private static final Map<Integer, Integer> BOUNDARY = pairs(Opcodes.IFLT, Opcodes.IFLE, Opcodes.IFGT, Opcodes.IFGE, Opcodes.IF_ICMPLT,
            Opcodes.IF_ICMPLE, Opcodes.IF_ICMPGT, Opcodes.IF_ICMPGE);
    private static final Map<Integer, Integer> ARITHMETIC = pairs(Opcodes.IADD, Opcodes.ISUB, Opcodes.LADD, Opcodes.LSUB, Opcodes.IMUL,
            Opcodes.IDIV);

    private static Map<Integer, Integer> pairs(int... opcodes) {
        Map<Integer, Integer> pairs = new TreeMap<>();
        for (int i = 0; i < opcodes.length; i++) {
            pairs.put(opcodes[i], opcodes[i ^ 1]);
        }
        return pairs;
    }

    /** Returns every mutant of some classes. */
    static List<BytecodeMutant> of(Map<String, byte[]> classes) {
        List<BytecodeMutant> mutants = new ArrayList<>();
        new TreeMap<>(classes).forEach((name, bytes) -> {
            for (int index = 0; ; index++) {
                ClassWriter writer = new ClassWriter(0);
                Mutator mutator = new Mutator(writer, index);
                new ClassReader(bytes).accept(mutator, 0);
                if (mutator.description == null) {
                    break;
                }
                Map<String, byte[]> changed = new TreeMap<>(classes);
                changed.put(name, writer.toByteArray());
                mutants.add(new BytecodeMutant(mutator.description, changed));
            }
        });
        return mutants;
    }

    /** Makes the change with a given index, if the class has that many. */
    private static final class Mutator extends ClassVisitor {
        private int skip;
        private String file = "";
        private int line;
        private @Nullable String description;

        Mutator(ClassVisitor next, int index) {
            super(Opcodes.ASM9, next);
            skip = index;
        }

        @Override
        public void visitSource(@Nullable String source, @Nullable String debug) {
            file = String.valueOf(source);
            super.visitSource(source, debug);
        }

        private boolean chosen(String change) {
            if (skip-- != 0) {
                return false;
            }
            description = file + ":" + line + ": " + change;
            return true;
        }

        @Override
        public MethodVisitor visitMethod(int access, String method, String type, @Nullable String generic, String @Nullable [] thrown) {
            return new MethodVisitor(Opcodes.ASM9, super.visitMethod(access, method, type, generic, thrown)) {
                @Override
                public void visitLineNumber(int number, Label start) {
                    line = number;
                    super.visitLineNumber(number, start);
                }

                @Override
                public void visitJumpInsn(int opcode, Label target) {
                    int negated = replaced(opcode, NEGATED, "a condition is negated");
                    super.visitJumpInsn(negated != opcode ? negated : replaced(opcode, BOUNDARY, "< and <=, or > and >=, are swapped"),
                            target);
                }

                @Override
                public void visitInsn(int opcode) {
                    super.visitInsn(replaced(opcode, ARITHMETIC, "an arithmetic operator is inverted"));
                }

                @Override
                public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
                    if (opcode == Opcodes.INVOKEVIRTUAL && descriptor.endsWith(")L" + owner + ";")
                            && chosen("the call of " + name + " is left out")) {
                        Type[] arguments = Type.getArgumentTypes(descriptor);
                        for (int i = arguments.length - 1; i >= 0; i--) {
                            super.visitInsn(arguments[i].getSize() == 2 ? Opcodes.POP2 : Opcodes.POP);
                        }
                    } else {
                        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
                    }
                }
            };
        }

        private int replaced(int opcode, Map<Integer, Integer> replacements, String change) {
            Integer replacement = replacements.get(opcode);
            return replacement != null && chosen(change) ? replacement : opcode;
        }
    }
}
