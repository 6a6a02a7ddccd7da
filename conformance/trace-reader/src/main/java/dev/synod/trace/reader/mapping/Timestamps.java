package dev.synod.trace.reader.mapping;

import dev.synod.trace.EventDetails;
import dev.synod.trace.reader.syntax.JsonTrees;
import dev.synod.trace.reader.syntax.Mismatch;
import dev.synod.trace.reader.syntax.Pointers;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;

/**
 * Where the time of an event stands, and how it is written. Times are nanoseconds, except for integers without a unit.
 *
 * @param nanos  the length of the unit of numbers; 0 if the mapping names none
 * @param format the format of times that are text; null for ISO 8601 and its usual variations
 * @param skew   the most by which two nodes' clocks differ
 * @param needs  what times must be like for the skew to have the same unit
 */
@NullMarked
public record Timestamps(JsonPointer start, JsonPointer end, long nanos, @Nullable DateTimeFormatter format, long skew, Needs needs) {
    static final Map<String, Long> UNITS = Map.of("s", 1_000_000_000L, "ms", 1_000_000L, "us", 1_000L, "ns", 1L);

    private static final long SECOND = 1_000_000_000L;
    private static final DateTimeFormatter USUAL = new DateTimeFormatterBuilder().parseCaseInsensitive()
            .appendPattern("[uuuu-MM-dd][uuuu/MM/dd]['T'][ ]HH:mm:ss").optionalStart()
            .appendFraction(ChronoField.NANO_OF_SECOND, 1, 9, true).optionalEnd().appendPattern("[ ][XXX][XX][X][' UTC']")
            .toFormatter(Locale.ROOT);

    /** What a skew without a common unit demands of the times. */
    enum Needs { NOTHING, INTEGERS, TEXT }

    /** After how long a kind of time starts again. */
    public enum Period {
        NONE(0), DAY(1), YEAR(366);

        private final int days;

        Period(int days) {
            this.days = days;
        }

        public long nanos() {
            return days * 86_400L * SECOND;
        }
    }

    /** Returns the period of the time of a record, which must be readable. */
    public Period period(JsonNode record) {
        JsonNode field = Pointers.at(record, start);
        if (format == null && Condition.number(field) != null) {
            return Period.NONE;
        }
        TemporalAccessor fields = fields(JsonTrees.text(field));
        if (fields.query(TemporalQueries.localDate()) != null) {
            return Period.NONE;
        }
        return fields.isSupported(ChronoField.MONTH_OF_YEAR) ? Period.YEAR : Period.DAY;
    }

    private TemporalAccessor fields(String text) {
        return format != null ? format.parse(text) : USUAL.parse(text.replace(',', '.'));
    }

    EventDetails.Time of(JsonNode record) throws Mismatch {
        long from = time(record, start);
        long to = end.equals(start) ? from : time(record, end);
        if (to < from) {
            throw new Mismatch(Pointers.at(record, end) + " at " + end + ", which is before " + Pointers.at(record, start),
                    "an end after the start");
        }
        return new EventDetails.Time(from, to);
    }

    private long time(JsonNode record, JsonPointer at) throws Mismatch {
        JsonNode field = Pointers.at(record, at);
        BigDecimal number = format == null ? Condition.number(field) : null;
        if (number == null && !field.isValueNode()) {
            throw new Mismatch("nothing at " + at, "the time");
        } else if (needs == (number == null ? Needs.INTEGERS : Needs.TEXT)
                || number != null && nanos == 0 && number.stripTrailingZeros().scale() > 0) {
            throw new Mismatch("the time " + field + " at " + at, "a \"unit\" (s, ms, us or ns) for such times and their skew");
        }
        try {
            if (number == null) {
                return parsed(JsonTrees.text(field));
            }
            BigDecimal scaled = number.multiply(BigDecimal.valueOf(Math.max(1, nanos)));
            return scaled.abs().compareTo(BigDecimal.ONE) < 0 ? 0 : scaled.setScale(0, RoundingMode.FLOOR).longValueExact();
        } catch (DateTimeException | ArithmeticException e) {
            throw new Mismatch(field + " at " + at, "a time: a number that fits its \"unit\", ISO 8601, or text in the given \"format\"");
        }
    }

    private long parsed(String text) {
        TemporalAccessor fields = fields(text);
        LocalDate date = fields.query(TemporalQueries.localDate());
        if (date == null) {
            // Without a year, as in syslog, a leap year has every day.
            date = fields.isSupported(ChronoField.MONTH_OF_YEAR)
                    ? LocalDate.of(2000, fields.get(ChronoField.MONTH_OF_YEAR), fields.get(ChronoField.DAY_OF_MONTH)) : LocalDate.EPOCH;
        }
        ZoneId zone = fields.query(TemporalQueries.zone());
        Instant instant = date.atTime(LocalTime.from(fields)).atZone(zone == null ? ZoneOffset.UTC : zone).toInstant();
        return Math.addExact(Math.multiplyExact(instant.getEpochSecond(), SECOND), instant.getNano());
    }
}
