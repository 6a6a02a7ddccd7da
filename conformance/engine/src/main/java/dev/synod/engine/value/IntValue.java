package dev.synod.engine.value;

import java.math.BigInteger;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An integer of any size. One that fits a {@code long} is stored as its own hash. */
@NullMarked
public final class IntValue extends Value {
    private static final int LEAST_CACHED = -128;
    private static final IntValue[] CACHED = IntStream.range(LEAST_CACHED, 4096).mapToObj(IntValue::new).toArray(IntValue[]::new);
    private static final int MOST_BITS = 1 << 20;

    /** Null if the number fits a long. */
    private final @Nullable BigInteger big;

    private IntValue(long value) {
        super(Kind.INTEGER);
        big = null;
        hash = value;
    }

    private IntValue(BigInteger value) {
        super(Kind.INTEGER);
        big = value;
        hash = mix(value.longValue() + mix(value.hashCode())) | 1;
    }

    /** Returns the value for a number. */
    public static IntValue of(long value) {
        return value >= LEAST_CACHED && value < LEAST_CACHED + CACHED.length ? CACHED[(int) value - LEAST_CACHED] : new IntValue(value);
    }

    /** Returns the value for a number. */
    public static IntValue of(BigInteger value) {
        if (value.bitLength() > MOST_BITS) {
            throw tooLarge();
        }
        return value.bitLength() < Long.SIZE ? of(value.longValue()) : new IntValue(value);
    }

    private static LimitException tooLarge() {
        return new LimitException("an integer has more than " + MOST_BITS + " bits");
    }

    /** Returns a value that must be an integer. */
    public static IntValue cast(Value value) {
        if (value instanceof IntValue number) {
            return number;
        }
        throw ValueText.expected("an integer", value);
    }

    /** Returns whether the number fits a {@code long}. */
    public boolean isSmall() {
        return big == null;
    }

    /** Returns the number, which must fit a {@code long}. */
    public long value() {
        if (big != null) {
            throw ValueText.expected("an integer of at most 64 bits", this);
        }
        return hash;
    }

    /** Returns the number. */
    public BigInteger toBig() {
        return big == null ? BigInteger.valueOf(hash) : big;
    }

    /** Returns a negative number, zero or a positive number as this is less than, equal to or greater than the other. */
    public int compare(IntValue other) {
        return big == null && other.big == null ? Long.compare(hash, other.hash) : toBig().compareTo(other.toBig());
    }

    /** Returns the sum. */
    public IntValue plus(IntValue other) {
        long sum = hash + other.hash;
        return big == null && other.big == null && ((hash ^ sum) & (other.hash ^ sum)) >= 0 ? of(sum) : of(toBig().add(other.toBig()));
    }

    /** Returns the difference. */
    public IntValue minus(IntValue other) {
        long difference = hash - other.hash;
        return big == null && other.big == null && ((hash ^ other.hash) & (hash ^ difference)) >= 0 ? of(difference)
                : of(toBig().subtract(other.toBig()));
    }

    /** Returns the product. */
    public IntValue times(IntValue other) {
        long product = hash * other.hash;
        return big == null && other.big == null && Math.multiplyHigh(hash, other.hash) == product >> 63 ? of(product)
                : of(toBig().multiply(other.toBig()));
    }

    /** Returns the quotient, rounded down. TLA+ defines it only for a positive divisor; for a negative one this follows TLC. */
    public IntValue div(IntValue divisor) {
        if (divisor.big == null && divisor.hash == 0) {
            throw new EvalException.Undefined("division by zero");
        } else if (big == null && divisor.big == null && divisor.hash != -1) {
            return of(Math.floorDiv(hash, divisor.hash));
        }
        BigInteger[] parts = toBig().divideAndRemainder(divisor.toBig());
        return of(parts[1].signum() * divisor.toBig().signum() < 0 ? parts[0].subtract(BigInteger.ONE) : parts[0]);
    }

    /** Returns the remainder, for a positive divisor. */
    public IntValue mod(IntValue divisor) {
        if (divisor.compare(of(0)) <= 0) {
            throw ValueText.expected("a positive second operand of %", divisor);
        }
        return big == null && divisor.big == null ? of(Math.floorMod(hash, divisor.hash)) : of(toBig().mod(divisor.toBig()));
    }

    /** Returns this number to a natural power. */
    public IntValue power(IntValue exponent) {
        long times = exponent.value();
        if (times < 0 || times == 0 && equals(of(0))) {
            throw new EvalException.Undefined(this + " ^ " + exponent + " is undefined");
        } else if (toBig().abs().bitLength() <= 1) {
            return hash == -1 && times % 2 == 0 || times == 0 ? of(1) : this;
        } else if ((double) times * (toBig().abs().bitLength() - 1) > MOST_BITS) {
            throw tooLarge();
        }
        return of(toBig().pow((int) times));
    }

    @Override
    protected long computeHash() {
        return hash;
    }

    @Override
    protected boolean equalTo(Value other) {
        return hash == other.hash && Objects.equals(big, ((IntValue) other).big);
    }
}
