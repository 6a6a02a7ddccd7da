package dev.synod.replay.result;

/**
 * A part of an expression and its value.
 *
 * @param expression the expression as the specification has it
 * @param value      its value in TLA+ notation, or why it has none
 */
@SuppressWarnings("deprecation") // The supertype is its former name.
public record Operand(String expression, String value) implements dev.synod.replay.Operand {
    @Override
    public String toString() {
        return expression + " = " + value;
    }
}
