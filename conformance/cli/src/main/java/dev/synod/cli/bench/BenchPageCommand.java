package dev.synod.cli.bench;

import dev.synod.cli.options.SynodVersion;
import dev.synod.cli.options.TargetOptions;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.web.step.Session;
import dev.synod.web.step.StepTarget;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;

/** Measures how long the stepping page waits for a step. */
@Command(name = "page", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
        description = "Benchmark synod step: the time to take a random step and to describe the next state, after a run to warm up.")
@NullMarked
final class BenchPageCommand implements Callable<Integer> {
    private static final int STEPS = 30;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Parameters(paramLabel = "TARGET", arity = "0..*", description = "Modules, configurations or algorithms. Default: all algorithms")
    private List<String> targets = List.of();

    @Option(names = "--seed", paramLabel = "S", description = "The seed of the first step. Default: 1")
    private long seed = 1;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        out.printf(Locale.ROOT, "%-40s %6s %10s %10s%n", "seed " + seed, "steps", "median ms", "most ms");
        for (String target : targets.isEmpty() ? Algorithms.all().stream().map(AlgorithmProvider::name).toList() : targets) {
            Session session = new Session(StepTarget.of(target, new TargetOptions().of(target)));
            run(session, seed + STEPS);
            List<Double> millis = run(session, seed);
            if (millis.isEmpty()) {
                throw new UnusableInputException(target, "no step", "a specification that can take one", "leave it out");
            }
            out.printf(Locale.ROOT, "%-40s %6d %10.1f %10.1f%n", Path.of(target).getFileName(), millis.size(),
                    millis.get(millis.size() / 2), millis.get(millis.size() - 1));
            out.flush();
        }
        return 0;
    }

    /** Returns the times of the steps of one run, in ascending order. */
    private static List<Double> run(Session session, long seed) {
        int loads = session.execute(JsonNodeFactory.instance.objectNode().put("command", "go").put("id", 0)).path("loads").asInt(0);
        List<Double> millis = new ArrayList<>();
        for (int step = 0; step <= STEPS; step++) {
            long start = System.nanoTime();
            JsonNode answer = session.execute(JsonNodeFactory.instance.objectNode().put("command", "random").put("seed", seed + step)
                    .put("loads", loads));
            if (answer.at("/view/step").asInt(-1) < step) {
                break;
            } else if (step > 0) {
                millis.add((System.nanoTime() - start) / 1e6);
            }
        }
        return millis.stream().sorted().toList();
    }
}
