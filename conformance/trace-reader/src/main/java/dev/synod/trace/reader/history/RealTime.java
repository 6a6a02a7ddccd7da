package dev.synod.trace.reader.history;

import dev.synod.trace.Printable;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.syntax.JsonTrees;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;

/**
 * Orders the calls of a history by their times, where these differ from the order of the lines. A line is often written a little late, or
 * only when its call returns. But if the lines and the times put two calls in opposite orders, one of them is wrong, and nothing says
 * which.
 */
@NullMarked
final class RealTime {
    private static final Pattern OFFSET = Pattern.compile(" ?([+-]\\d\\d):?(\\d\\d)(?: UTC)?$");
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,30}(\\.\\d{1,30})?");
    private static final String REMEDY = "Sort the lines by their time, or remove the times if they are wrong";

    private record Stamp(Entry entry, long position, BigDecimal time) {}

    private RealTime() {}

    /** Takes calls whose positions are those of their lines. */
    static List<Call> ordered(List<Call> calls, String name, Consumer<String> notes) {
        List<Stamp> stamps = new ArrayList<>();
        List<Stamp> untimed = new ArrayList<>();
        ObjLongConsumer<Entry> read = (entry, position) -> time(entry.json().path("time"))
                .ifPresentOrElse(time -> stamps.add(new Stamp(entry, position, time)),
                        () -> untimed.add(new Stamp(entry, position, BigDecimal.ZERO)));
        calls.stream().filter(call -> !call.failed()).forEach(call -> read.accept(call.invocation(), call.start()));
        calls.stream().filter(Call::succeeded).forEach(call -> read.accept(call.last(), call.end()));
        stamps.sort(Comparator.comparingLong(Stamp::position));
        for (Entry entry : untimed.stream().map(Stamp::entry).toList()) {
            if (entry.json().hasNonNull("time")) {
                throw new TraceFormatException(name, entry.line(), 0, "the time " + Printable.line(entry.json().get("time").toString(), 60),
                        "a number, or a time in ISO 8601", "Convert the times, or remove them if the lines are in real-time order");
            }
        }
        if (IntStream.range(1, stamps.size()).allMatch(i -> stamps.get(i - 1).time().compareTo(stamps.get(i).time()) <= 0)) {
            long times = new TreeSet<>(stamps.stream().map(Stamp::time).toList()).size();
            if (times == 1 && stamps.size() > 2 && untimed.isEmpty()) {
                notes.accept("all times are equal, so only the calls of each process are ordered; remove the times to use the lines");
            }
            return times == stamps.size() ? calls : byTime(calls, ranked(stamps, untimed));
        }
        requireConsistent(stamps, name);
        if (!untimed.isEmpty()) {
            throw new TraceFormatException(name, untimed.get(0).entry().line(), 0,
                    "a line without a time, among lines whose times go back",
                    "lines in real-time order, or a time in each", REMEDY);
        }
        notes.accept("the calls are ordered by their times, which differ from the order of the lines");
        return byTime(calls, stamps);
    }

    /** Numbers lines that are in real-time order. Neighbours with equal times get one number. */
    private static List<Stamp> ranked(List<Stamp> timed, List<Stamp> untimed) {
        Set<Long> known = timed.stream().map(Stamp::position).collect(Collectors.toSet());
        List<Stamp> ranked = new ArrayList<>();
        BigDecimal last = null;
        long rank = 0;
        for (Stamp stamp : Stream.concat(timed.stream(), untimed.stream()).sorted(Comparator.comparingLong(Stamp::position)).toList()) {
            BigDecimal time = known.contains(stamp.position()) ? stamp.time() : null;
            rank += time != null && last != null && time.compareTo(last) == 0 ? 0 : 1;
            last = time;
            ranked.add(new Stamp(stamp.entry(), stamp.position(), BigDecimal.valueOf(rank)));
        }
        return ranked;
    }

    private static List<Call> byTime(List<Call> calls, List<Stamp> stamps) {
        Map<Long, Long> moved = positions(stamps);
        Map<BigDecimal, Long> first = new TreeMap<>();
        stamps.forEach(stamp -> first.merge(stamp.time(), Objects.requireNonNull(moved.get(stamp.position())), Math::min));
        Map<Long, Long> ticks = new HashMap<>();
        stamps.forEach(stamp -> ticks.put(stamp.position(), Objects.requireNonNull(first.get(stamp.time()))));
        return calls.stream().map(call -> new Call(call.invocation(), call.completion(), moved.getOrDefault(call.start(), call.start()),
                moved.getOrDefault(call.end(), call.end()), ticks.getOrDefault(call.start(), call.start()),
                ticks.getOrDefault(call.end(), call.end()))).sorted(Comparator.comparingLong(Call::start)).toList();
    }

    /** Returns the new position for each old one. At one time, invocations come first, as far as the order of each process allows. */
    private static Map<Long, Long> positions(List<Stamp> stamps) {
        Map<String, BigDecimal> last = new HashMap<>();
        Set<Long> early = new HashSet<>();
        for (Stamp stamp : stamps) {
            BigDecimal completed = last.get(stamp.entry().process());
            if (!stamp.entry().is("invoke")) {
                last.put(stamp.entry().process(), stamp.time());
            } else if (completed == null || completed.compareTo(stamp.time()) < 0) {
                early.add(stamp.position());
            }
        }
        Map<Long, Long> moved = new HashMap<>();
        stamps.stream().sorted(Comparator.comparing(Stamp::time).thenComparing(stamp -> !early.contains(stamp.position())))
                .forEachOrdered(stamp -> moved.put(stamp.position(), (long) moved.size()));
        return moved;
    }

    private static void requireConsistent(List<Stamp> stamps, String name) {
        Map<String, BigDecimal> last = new HashMap<>();
        // For the open call of each process, the latest start of a call that the lines put before it.
        Map<String, BigDecimal> bounds = new HashMap<>();
        BigDecimal least = stamps.stream().map(Stamp::time).min(Comparator.naturalOrder()).orElseThrow();
        BigDecimal latest = least;
        for (Stamp stamp : stamps) {
            String process = stamp.entry().process();
            BigDecimal before = Objects.requireNonNullElse(last.put(process, stamp.time()), least);
            if (stamp.time().compareTo(before) < 0) {
                throw new TraceFormatException(name, stamp.entry().line(), 0, "a time of process " + process + " that goes back",
                        "lines in real-time order", REMEDY);
            } else if (stamp.entry().is("invoke")) {
                bounds.put(process, latest);
            } else if (stamp.time().compareTo(bounds.getOrDefault(process, least)) < 0) {
                throw new TraceFormatException(name, stamp.entry().line(), 0, "a call whose time ends before an earlier call starts",
                        "lines in real-time order", REMEDY);
            } else {
                latest = latest.max(before);
            }
        }
    }

    static Optional<BigDecimal> time(JsonNode json) {
        if (!json.isString()) {
            return JsonTrees.isFinite(json) ? Optional.of(json.decimalValue()) : Optional.empty();
        } else if (NUMBER.matcher(json.stringValue()).matches()) {
            return Optional.of(new BigDecimal(json.stringValue()));
        }
        String text = OFFSET.matcher(json.stringValue(null)).replaceFirst("$1:$2").replace(' ', 'T').replace(',', '.');
        try {
            TemporalAccessor parsed = DateTimeFormatter.ISO_DATE_TIME.parseBest(text.contains("T") ? text : "1970-01-01T" + text,
                    Instant::from, LocalDateTime::from);
            Instant instant = parsed instanceof LocalDateTime local ? local.toInstant(ZoneOffset.UTC) : (Instant) parsed;
            return Optional.of(BigDecimal.valueOf(instant.getEpochSecond()).add(BigDecimal.valueOf(instant.getNano(), 9)));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
