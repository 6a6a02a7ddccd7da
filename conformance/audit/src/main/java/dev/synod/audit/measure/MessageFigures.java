package dev.synod.audit.measure;

import dev.synod.runtime.system.Bound;
import dev.synod.runtime.system.Bound.Cost;
import dev.synod.runtime.system.Bound.Extreme;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * What {@link MessageBench} measured of one algorithm.
 *
 * @param algorithm its name
 * @param family    the folder in which its specification's folder is
 * @param seed      the seed of the first run with each number of nodes; each has the next one
 * @param cases     the figures of each {@link dev.synod.runtime.CostCase}, at least one
 */
public record MessageFigures(String algorithm, String family, long seed, List<Series> cases) {
    /** The tolerance for a mean over random runs, in standard errors. It is exceeded by chance once in a million times. */
    private static final double MOST_ERRORS = 5;
    /** Fewer random runs say too little about their own spread to refute a mean. */
    private static final int FEWEST_RUNS = 10;
    /** The tolerance for a mean over all inputs, for rounding errors alone. */
    private static final double ROUNDING = 1e-9;

    /** Copies the list. */
    public MessageFigures {
        cases = List.copyOf(cases);
    }

    /**
     * The figures of one case.
     *
     * @param rows    one for each number of nodes
     * @param leftOut what was not measured and why, in a sentence; null if all was
     */
    record Series(String name, List<Bound> bounds, List<Row> rows, String leftOut) {
        private Stream<String> beyond() {
            return rows.stream().flatMap(Row::beyond).map(what -> name.isEmpty() ? what : name + ", " + what);
        }
    }

    /** Returns the bounds of the first case. */
    public List<Bound> bounds() {
        return cases.get(0).bounds();
    }

    static String title(String algorithm, String condition) {
        return condition.isEmpty() ? algorithm : algorithm + ", " + condition;
    }

    private static String words(Bound bound) {
        return (bound.cost() == Cost.MESSAGES ? "messages" : "time") + ", " + switch (bound.extreme()) {
            case LEAST -> "at least ";
            case MEAN -> "on average ";
            case MOST -> "at most ";
        } + bound.formula() + " (" + bound.source() + ")";
    }

    /**
     * The runs with one number of nodes.
     *
     * @param nodes    how many nodes
     * @param runs     how many runs
     * @param all      whether each of several inputs was taken equally often; else they were drawn, or there is but one
     * @param steps    the mean number of steps of a run
     * @param messages how many messages were sent
     * @param time     how many rounds there were, or how long the longest chain of messages was
     * @param said     each bound, compared with these runs
     */
    record Row(int nodes, int runs, boolean all, double steps, Spread messages, Spread time, List<Comparison> said) {

        private Stream<String> beyond() {
            return said.stream().flatMap(comparison -> comparison.beyond(nodes, all).stream());
        }
    }

    /** The mean of some numbers. */
    private static final class Mean {
        private int count;
        private double value;
        /** The sum of the squares of the distances from the mean, as Welford adds them up. */
        private double squares;

        void add(double number) {
            count++;
            double off = number - value;
            value += off / count;
            squares += off * (number - value);
        }

        double error() {
            return count < FEWEST_RUNS ? Double.POSITIVE_INFINITY : Math.sqrt(squares / (count - 1) / count);
        }
    }

    /** The least, the mean and the greatest of some numbers, each with the run that it is of. */
    static final class Spread {
        private long least = Long.MAX_VALUE;
        private long most = Long.MIN_VALUE;
        private String leastRun;
        private String mostRun;
        private final Mean mean = new Mean();

        void add(long number, String run) {
            if (number < least) {
                least = number;
                leastRun = run;
            }
            if (number > most) {
                most = number;
                mostRun = run;
            }
            mean.add(number);
        }

        long least() {
            return least;
        }

        double mean() {
            return mean.value;
        }

        long most() {
            return most;
        }

        private ObjectNode json() {
            ObjectNode node = JsonNodeFactory.instance.objectNode();
            node.put("least", least);
            node.put("mean", mean.value);
            node.put("most", most);
            return node;
        }
    }

    /** A bound beside the runs with one number of nodes: each run is compared with the bound's value for its own graph. */
    static final class Comparison {
        private final Bound bound;
        private final Mean values = new Mean();
        private final Mean distances = new Mean();
        private double furthest;
        /** The run that is furthest beyond the bound; null as long as none is. */
        private String worst;

        Comparison(Bound bound) {
            this.bound = bound;
        }

        /** @param edges how many pairs of nodes there are of which one can send to the other */
        void add(long messages, long time, int nodes, int edges, String run) {
            long number = bound.cost() == Cost.MESSAGES ? messages : time;
            double value = bound.of().at(nodes, edges);
            values.add(value);
            distances.add(number - value);
            double beyond = switch (bound.extreme()) {
                case LEAST -> value - number;
                case MOST -> number - value;
                case MEAN -> 0;
            };
            if (beyond > Math.max(furthest, slack(value))) {
                furthest = beyond;
                worst = String.format(Locale.ROOT, "%,.2f; found %,d: %s", value, number, run);
            }
        }

        private static double slack(double value) {
            return ROUNDING * Math.max(1, Math.abs(value));
        }

        /**
         * Returns a sentence that tells how the runs break the bound; empty if they keep it.
         *
         * @param all whether the mean is that over all inputs
         */
        Optional<String> beyond(int nodes, boolean all) {
            String found = worst;
            if (bound.extreme() == Extreme.MEAN
                    && Math.abs(distances.value) > slack(values.value) + (all ? 0 : MOST_ERRORS * distances.error())) {
                found = String.format(Locale.ROOT, "%,.2f; found %,.2f as the average of %,d runs", values.value,
                        values.value + distances.value, values.count);
            }
            return Optional.ofNullable(found).map(what -> nodes + " nodes: " + words(bound) + ", which is " + what);
        }
    }

    /** Returns a sentence for each broken bound, with the run that shows it. */
    public List<String> beyond() {
        return cases.stream().flatMap(Series::beyond).toList();
    }

    /** Returns the figures for people. */
    public List<String> table() {
        return cases.stream().flatMap(series -> table(series).stream()).toList();
    }

    private List<String> table(Series series) {
        List<String> lines = new ArrayList<>();
        lines.add(String.format(Locale.ROOT, "%s, seeds from %d on", title(algorithm, series.name()), seed));
        series.bounds().forEach(bound -> lines.add("  " + words(bound)));
        lines.add(String.format("  %5s  %11s  %31s  %31s", "", "", "messages", "time"));
        lines.add(String.format("  %5s  %11s  %9s  %9s  %9s  %9s  %9s  %9s", "nodes", "runs", "least", "mean", "most", "least",
                "mean", "most"));
        for (Row row : series.rows()) {
            lines.add(String.format(Locale.ROOT, "  %,5d  %11s  %,9d  %,9.1f  %,9d  %,9d  %,9.1f  %,9d", row.nodes(),
                    row.all() ? row.runs() + ", all" : row.runs(), row.messages().least(), row.messages().mean(),
                    row.messages().most(), row.time().least(), row.time().mean(), row.time().most()));
        }
        if (series.leftOut() != null) {
            lines.add("  " + series.leftOut());
        }
        series.beyond().forEach(what -> lines.add("  BEYOND  " + what));
        return lines;
    }

    /** Returns the figures as JSON, with the value of each bound beside each row; its mean where graphs differ. */
    public ObjectNode json() {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("algorithm", algorithm);
        node.put("family", family);
        node.put("seed", seed);
        write(cases.get(0), node);
        ArrayNode others = node.putArray("otherCases");
        cases.stream().skip(1).forEach(series -> write(series, others.addObject()));
        beyond().forEach(node.putArray("beyond")::add);
        return node;
    }

    private static void write(Series series, ObjectNode node) {
        node.put("case", series.name());
        ArrayNode said = node.putArray("bounds");
        for (int i = 0; i < series.bounds().size(); i++) {
            int which = i;
            Bound bound = series.bounds().get(i);
            ObjectNode one = said.addObject();
            one.put("cost", bound.cost().name().toLowerCase(Locale.ROOT));
            one.put("extreme", bound.extreme().name().toLowerCase(Locale.ROOT));
            one.put("formula", bound.formula());
            one.put("source", bound.source());
            series.rows().forEach(row -> one.withArray("values").add(row.said().get(which).values.value));
        }
        ArrayNode measured = node.putArray("rows");
        for (Row row : series.rows()) {
            ObjectNode one = measured.addObject();
            one.put("nodes", row.nodes());
            one.put("runs", row.runs());
            one.put("all", row.all());
            one.set("messages", row.messages().json());
            one.set("time", row.time().json());
        }
        Stream.ofNullable(series.leftOut()).forEach(why -> node.put("leftOut", why));
    }
}
