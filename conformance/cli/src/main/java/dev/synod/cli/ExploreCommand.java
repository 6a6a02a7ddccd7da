package dev.synod.cli;

import dev.synod.audit.LastResults;
import dev.synod.check.WorkFiles;
import dev.synod.cli.options.ClassPathOption;
import dev.synod.cli.options.ModelOptions;
import dev.synod.cli.options.NamedAlgorithms;
import dev.synod.cli.options.SpecsOption;
import dev.synod.cli.options.SynodVersion;
import dev.synod.explore.Mutants;
import dev.synod.explore.explorer.Exploration;
import dev.synod.explore.explorer.Exploration.Departure;
import dev.synod.explore.explorer.ExplorationJson;
import dev.synod.explore.explorer.ExplorationStory;
import dev.synod.explore.explorer.Explorer;
import dev.synod.explore.explorer.Explorer.RandomWalks;
import dev.synod.explore.explorer.PinnedCount;
import dev.synod.explore.explorer.PlantedSends;
import dev.synod.explore.explorer.ValenceJson;
import dev.synod.explore.explorer.ValenceStory;
import dev.synod.explore.explorer.Valences;
import dev.synod.files.OutputFile;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.system.SmallModel;
import dev.synod.spec.text.Durations;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import synod.shaded.jackson.databind.JsonNode;

/** Visits every state that an algorithm's machines can reach in a finite model. */
@Command(name = "explore", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
        description = "Explore every schedule of a finite model, check each transition against the specification, and compare the "
                + "states with the specification's and TLC's.",
        footer = {"", "Options default to the algorithm's own small model. Crashes are unlimited unless --crashes is given."})
final class ExploreCommand implements Callable<Integer> {
    private static final int WALK_STEPS = 1_000;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "ALGORITHM", description = "The algorithm's name; see synod list.")
    private String algorithm;

    @Mixin
    private ModelOptions model;

    @Option(names = "--model", paramLabel = "NAME", description = "Start from one of the algorithm's larger models instead of its small one.")
    private String larger;

    @Option(names = "--mutant", paramLabel = "NAME", description = "Explore this mutant (a seeded bug); see synod list --json.")
    private String mutant;

    @Option(names = "--workers", paramLabel = "N", defaultValue = "1",
            description = "The number of search threads. Default: ${DEFAULT-VALUE}")
    private int workers;

    @Option(names = "--depth", paramLabel = "N",
            description = "The maximum length of a behaviour. With a limit, TLC is not run. Default: none; 1000 for random walks.")
    private Integer depth;

    @Option(names = "--max-states", paramLabel = "N", defaultValue = "20000000",
            description = "Stop with the verdict unknown after this many states. Default: ${DEFAULT-VALUE}")
    private long states;

    @Option(names = "--time-limit", paramLabel = "TIME", defaultValue = "1h",
            description = "Stop with the verdict unknown after this time, rounded up to seconds. Default: ${DEFAULT-VALUE}")
    private String time;

    @Option(names = "--no-tlc", description = "Do not compare the state count with TLC's.")
    private boolean noTlc;

    @Option(names = "--random", paramLabel = "WALKS",
            description = "Take this many random walks instead, for models too large to finish.")
    private Integer random;

    @Option(names = "--seed", paramLabel = "S",
            description = "The seed of the first walk; later walks count up from it. Default: a new one, which is printed.")
    private Long seed;

    @Option(names = "--planted",
            description = "Seed bugs in every send (dropped, one recipient missing, duplicated) and check that random walks find them "
                    + "all.")
    private boolean planted;

    @Option(names = "--valence",
            description = "For a consensus algorithm: show which decisions remain reachable from each configuration, and a run that "
                    + "violates agreement, validity or termination.")
    private boolean valence;

    @Mixin
    private SpecsOption specs;

    @Option(names = "--library", paramLabel = "DIR|JAR",
            description = "A directory or jar with more modules and their Java operator overrides. Repeatable.")
    private List<Path> library = new ArrayList<>();

    @Mixin
    private ClassPathOption classPath;

    @Option(names = "--counterexamples", paramLabel = "DIR", defaultValue = "failures",
            description = "The directory for counterexample traces. Default: ${DEFAULT-VALUE}")
    private Path failures;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    private Optional<Supplier<Exploration.Departure>> differing = Optional.empty();

    @Override
    public Integer call() throws InterruptedException {
        NamedAlgorithms.one("synod explore", algorithm);
        AlgorithmProvider<?, ?> provider;
        try {
            provider = mutant == null ? Algorithms.named(algorithm) : Mutants.named(algorithm, mutant).algorithm();
        } catch (IllegalArgumentException e) {
            throw new UnusableInputException("synod explore " + algorithm, e.getMessage(), "the name of an algorithm or mutant",
                    "see synod list; compile an algorithm of your own first, or name its --classpath");
        }
        PrintWriter err = spec.commandLine().getErr();
        SmallModel explored = model.model(provider, larger != null ? larger(provider) : valence ? provider.valenceModel() : provider.smallModel());
        Explorer explorer = Explorer.of(provider, specFolders())
                .model(explored)
                .workers(workers)
                .states(states)
                .time(Duration.ofSeconds(Durations.seconds("--time-limit", time)))
                .tlc(!noTlc)
                .pinned(explored.equals(provider.smallModel()) ? PinnedCount.of(provider, specs.folder(List.of(algorithm))) : OptionalLong.empty())
                .progress(new Explorer.Progress() {
                    @Override
                    public void level(int level, long specStates, long systemStates) {
                        if (level % 10 == 0) {
                            err.printf("%s: depth %d, %,d states of the specification, %,d of the machines%n",
                                    algorithm, level, specStates, systemStates);
                            err.flush();
                        }
                    }

                    @Override
                    public void warning(String text) {
                        err.println("warning: " + text);
                        err.flush();
                    }

                    @Override
                    public void differs(Supplier<Exploration.Departure> run) {
                        differing = Optional.of(run);
                    }

                    @Override
                    public void walked(int walks, long transitions, long last) {
                        err.printf("%s: %,d of %,d walks, %,d transitions; to continue from here: --seed %d%n", algorithm,
                                walks, random, transitions, last + 1);
                        err.flush();
                    }
                });
        if (valence) {
            return valences(explorer, explored.equals(provider.valenceModel()) && mutant == null);
        }
        if (planted) {
            return plant(explorer, explored);
        }
        return random != null ? walk(explorer, explored)
                : explore(explorer, depth == null && explored.equals(provider.smallModel()));
    }

    private SmallModel larger(AlgorithmProvider<?, ?> provider) {
        Map<String, SmallModel> all = new TreeMap<>(provider.largerModels());
        if (!all.containsKey(larger)) {
            throw new UnusableInputException("--model", larger, "a larger model of " + algorithm,
                    all.isEmpty() ? "it has none, so leave out --model" : "name one of " + String.join(", ", all.keySet()));
        }
        return all.get(larger);
    }

    private SpecFolders specFolders() {
        return new SpecFolders(List.of(specs.folder(List.of(algorithm)))).withLibrary(library);
    }

    /** @param own whether it is the whole of the algorithm's own small model; only what came of that is kept */
    private int explore(Explorer explorer, boolean own) throws InterruptedException {
        if (depth != null) {
            explorer.depth(depth);
        }
        Exploration e = explorer.run();
        if (own && e.outcome() != Exploration.Outcome.UNDECIDED) {
            new LastResults(WorkFiles.defaultFolder(specs.folder(List.of(algorithm))), specs.folder(List.of(algorithm))).record(e, mutant);
        }
        String trace = write(e.departure().or(() -> differing.map(Supplier::get)), algorithm + "-explored.ndjson");
        tell(withOpen(ExplorationStory.of(e, trace), e.outcome().exitCode(), trace), ExplorationJson.of(e, trace));
        return e.outcome().exitCode();
    }

    private int walk(Explorer explorer, SmallModel explored) throws InterruptedException {
        long first = seed == null ? System.nanoTime() : seed;
        RandomWalks walks = explorer.walk(random, depth == null ? WALK_STEPS : depth, first);
        String trace = write(walks.departure().or(() -> differing.map(Supplier::get)), algorithm + "-walk-" + walks.seed() + ".ndjson");
        tell(withOpen(ExplorationStory.of(algorithm, explored, walks, trace), walks.exitCode(), trace),
                ExplorationJson.of(algorithm, explored, walks, trace));
        return walks.exitCode();
    }

    /** @param own whether it is the algorithm's own model; only what came of that is kept */
    private int valences(Explorer explorer, boolean own) throws InterruptedException {
        Valences valences = explorer.valences();
        if (own) {
            new LastResults(WorkFiles.defaultFolder(specs.folder(List.of(algorithm))), specs.folder(List.of(algorithm))).record(valences);
        }
        Map<String, String> traces = new TreeMap<>();
        ValenceStory.properties(valences).forEach((name, property) -> property.run().ifPresent(run ->
                traces.put(name, write(Optional.of(run.trace()), algorithm + "-without-" + name + ".ndjson"))));
        List<String> story = new ArrayList<>(ValenceStory.of(valences, traces));
        traces.values().forEach(trace -> story.add("  open         " + stepCommand(trace)));
        tell(story, ValenceJson.of(valences, traces));
        return valences.exitCode();
    }

    private int plant(Explorer explorer, SmallModel explored) throws InterruptedException {
        PlantedSends sends = explorer.planted(random == null ? Math.max(PlantedSends.WALKS, explored.instances().size()) : random,
                depth == null ? PlantedSends.STEPS : depth, seed == null ? 1 : seed);
        tell(sends.story(), ExplorationJson.of(sends));
        return sends.exitCode();
    }

    /** Adds the command that opens the trace of a failure with the same code. */
    private List<String> withOpen(List<String> story, int status, String trace) {
        List<String> lines = new ArrayList<>(story);
        if (trace != null && status == 1) {
            lines.add("  open      " + stepCommand(trace));
        }
        return lines;
    }

    private String stepCommand(String trace) {
        StringBuilder command = new StringBuilder("synod step " + Words.shell(trace));
        for (String option : List.of("--mutant", "--specs", "--library", "--classpath")) {
            spec.findOption(option).originalStringValues().forEach(value -> command.append(" " + option + " " + Words.shell(value)));
        }
        return command.toString();
    }

    private void tell(List<String> story, JsonNode facts) {
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(facts.toPrettyString());
        } else {
            story.forEach(out::println);
        }
        out.flush();
    }

    /** Writes the trace; the file's name, or null if there is no trace. */
    private String write(Optional<Departure> departure, String name) {
        if (departure.isEmpty()) {
            return null;
        }
        Path file = failures.resolve(name);
        try {
            Files.createDirectories(failures);
            OutputFile.write(file, departure.get().trace());
        } catch (IOException e) {
            throw new UnusableInputException("--counterexamples", file + " cannot be written (" + Words.why(e)
                    + ")", "a writable directory", "name another directory");
        }
        return file.toString();
    }
}
