package tlc2.tool.extension;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import tlc2.value.impl.Value;

/** Pearson's chi-squared test, the operator of module Statistics. */
@NullMarked
final class ChiSquare {
    private static final double GREATEST_SIGNIFICANCE = 0.5;
    private static final double PRECISION = 1e-16;

    private ChiSquare() {
    }

    /** Returns whether the observed counts fit the expected ones, which are scaled to the same total. */
    static Value fits(Call call) {
        double[] expected = counts(call, 0, 1);
        double[] observed = counts(call, 1, 0);
        double significance = Double.parseDouble(call.string(2));
        if (expected.length < 2 || expected.length != observed.length || Arrays.stream(observed).sum() == 0) {
            throw call.wrong("as many observed counts as expected ones, at least two, and not all 0", call.value(1));
        } else if (!(significance > 0 && significance <= GREATEST_SIGNIFICANCE)) {
            throw call.wrong("a significance above 0 and at most 0.5", call.value(2));
        }
        double scale = Arrays.stream(observed).sum() / Arrays.stream(expected).sum();
        double statistic = IntStream.range(0, expected.length)
                .mapToDouble(i -> Math.pow(observed[i] - scale * expected[i], 2) / (scale * expected[i])).sum();
        return Call.bool(tail(statistic / 2, expected.length - 1) >= significance);
    }

    private static double[] counts(Call call, int argument, int least) {
        Value function = call.value(argument);
        List<Value> domain = call.domain(function);
        double[] counts = domain.stream().mapToDouble(key -> call.integer(call.at(function, key))).toArray();
        if (Arrays.stream(counts).anyMatch(count -> count < least)) {
            throw call.wrong("counts of at least " + least, function);
        }
        return counts;
    }

    /** Returns the p-value: one minus the sum of e^-x x^a / a! over a = degrees / 2, degrees / 2 + 1, and so on. */
    private static double tail(double x, int degrees) {
        double a = degrees / 2.0;
        double logTerm = a * Math.log(x) - x - (degrees % 2 == 0 ? 0 : Math.log(Math.PI) / 2);
        for (int twice = degrees; twice > 0; twice -= 2) {
            logTerm -= Math.log(twice / 2.0);
        }
        double sum = 0;
        while (a < x || Math.exp(logTerm) > PRECISION) {
            sum += Math.exp(logTerm);
            a++;
            logTerm += Math.log(x / a);
        }
        return 1 - sum;
    }
}
