package dev.synod.explore.explorer;

import dev.synod.explore.explorer.Exploration.Departure;
import dev.synod.explore.explorer.Exploration.Difference;
import dev.synod.explore.explorer.Exploration.Impossible;
import dev.synod.explore.explorer.Exploration.Outcome;
import dev.synod.explore.explorer.Exploration.Refusal;
import dev.synod.explore.explorer.MachineSystem.Move;
import dev.synod.explore.explorer.TlcCount.TlcCounter;
import dev.synod.replay.SpecModel;
import dev.synod.replay.SpecStepper;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecBounds;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Consensus;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.FailedMachineException;
import dev.synod.runtime.MachineAction;
import dev.synod.runtime.PlantedSend;
import dev.synod.runtime.Variant;
import dev.synod.runtime.system.NetworkKind;
import dev.synod.runtime.system.SmallModel;
import dev.synod.runtime.trace.TraceSink;
import dev.synod.tlc.UnusableInputException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import java.nio.IntBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Visits every state that an algorithm's machines can reach in a finite model, breadth first, and compares them with the
 * states of the specification.
 *
 * <p>Two searches go forward level by level. One follows the specification's own next-state relation. The other follows
 * the machines, each state of which has a state of the specification beside it: every transition must be a step of the
 * specification from there, with the same action, arguments and effects, and leads to the state that this step leads to.
 * So the specification's history variables need no twin in the code. In every variable that both have, the network
 * included, the two must agree ({@link Agreement}). In the end both must have reached the same set. TLC, in a process of its
 * own, must have found as many. What the model wants to {@link SmallModel#possible() stay possible} is looked for last, from
 * each state by what the machines can still do.
 *
 * <p>Immutable but for its settings; an exploration is run by {@link #run()}.
 */
public final class Explorer {
    private static final long MOST_REMEMBERED = 200_000;
    /** The most configurations for valences; each is kept with its edges, so that more would not fit into memory. */
    private static final long MOST_CONFIGURATIONS = 300_000;
    /**
     * The number of states up to which TLC runs with the first compiler only, since it is done before the second one pays off.
     */
    private static final long FEW_STATES = 20_000;

    private final AlgorithmProvider<?, ?> algorithm;
    private final SpecFolders specs;
    private SmallModel model;
    private int workers = 1;
    private int mostDepth = Integer.MAX_VALUE;
    private long mostStates = 20_000_000;
    private Duration mostTime = Duration.ofHours(24);
    private boolean tlc = true;
    private OptionalLong pinned = OptionalLong.empty();
    private TlcCounter counter = TlcCount::of;
    private Progress progress = (depth, spec, code) -> { };
    /** Keeps the specification loaded for others; null if nobody else uses it. */
    private LoadedSpecs kept;

    private Explorer(AlgorithmProvider<?, ?> algorithm, SpecFolders specs) {
        this.algorithm = algorithm;
        this.specs = specs;
        this.model = algorithm.smallModel();
    }

    /** Explores an algorithm, unless configured otherwise, in its own small model with one worker. */
    public static Explorer of(AlgorithmProvider<?, ?> algorithm, SpecFolders specs) {
        return new Explorer(algorithm, specs);
    }

    /** Receives each level of the search when it is complete. */
    public interface Progress {
        /** Reports that all states up to a depth are visited. */
        void level(int depth, long specStates, long systemStates);

        /** Reports the number of random walks so far, and the seed of the last one. */
        default void walked(int walks, long transitions, long seed) {}
    }

    /** Explores this model. */
    public Explorer model(SmallModel explored) {
        this.model = explored;
        return this;
    }

    /** Searches with a given number of threads. */
    public Explorer workers(int count) {
        this.workers = atLeastOne("workers", count);
        return this;
    }

    /** Limits the depth of the search. */
    public Explorer depth(int steps) {
        this.mostDepth = atLeastOne("depth", steps);
        return this;
    }

    /** Limits the number of states, of the specification or of the machines, after which the result is undecided. */
    public Explorer states(long count) {
        this.mostStates = count;
        return this;
    }

    /** Limits the time, after which the result is undecided. */
    public Explorer time(Duration limit) {
        this.mostTime = limit;
        return this;
    }

    /** Sets whether TLC counts the states as well, in a process of its own. It does unless configured otherwise. */
    public Explorer tlc(boolean asked) {
        this.tlc = asked;
        return this;
    }

    /** Sets the pinned number of states. Another number is an outcome of its own. */
    public Explorer pinned(OptionalLong states) {
        this.pinned = states;
        return this;
    }

    /** Sets who counts the specification's states instead of TLC. */
    Explorer counter(TlcCounter other) {
        this.counter = other;
        return this;
    }

    /** Uses specifications that stay loaded for others. */
    public Explorer sharing(LoadedSpecs loaded) {
        this.kept = loaded;
        return this;
    }

    /** Sets the listener that receives each level. */
    public Explorer progress(Progress listener) {
        this.progress = listener;
        return this;
    }

    private static int atLeastOne(String what, int count) {
        if (count < 1) {
            throw new UnusableInputException("--" + what, Integer.toString(count), "a number, 1 or more", "ask for more");
        }
        return count;
    }

    /**
     * Visits every state that the machines can reach, and compares them with the specification.
     *
     * @throws UnusableInputException if the model does not fit the algorithm or its specification
     * @throws InterruptedException   if the thread is interrupted
     */
    public Exploration run() throws InterruptedException {
        return load(sweep -> sweep.explore());
    }

    /** Returns the model as TLC reads it, beside the specification. */
    SpecModel forTlc() throws InterruptedException {
        return load(sweep -> sweep.stepper.model());
    }

    /**
     * Returns the time that TLC needs to start with this model, without visiting states.
     *
     * @param explored what it is a part of
     */
    public Duration tlcStart(Exploration explored) throws InterruptedException {
        return tlcStart(explored.specStates() <= FEW_STATES);
    }

    private Duration tlcStart(boolean few) throws InterruptedException {
        String variable = load(sweep -> sweep.stepper.variables().get(0));
        // TLC takes no constraint that is constant.
        return Explorer.of(algorithm, specs).model(model.constrainedTo(variable + " # " + variable))
                .load(sweep -> TlcCount.of(sweep.stepper.model(), sweep.module, workers, mostTime,
                        few).duration());
    }

    /**
     * Finds the decisions that are still possible in each configuration, in a model without a budget, a constraint or symmetry.
     * The network loses nothing, since Fischer, Lynch and Paterson need no more than one crash. Of more than 300,000
     * configurations the others are taken to be beyond the model.
     *
     * @throws UnusableInputException if the algorithm is not for consensus among asynchronous processes that send messages
     */
    public Valences valences() throws InterruptedException {
        return valences(algorithm);
    }

    private <S extends Record, M> Valences valences(AlgorithmProvider<S, M> provider) throws InterruptedException {
        NetworkKind own = provider.network();
        if (own.inRounds() || own.isShared()) {
            throw new UnusableInputException("--valence", provider.name() + (own.inRounds() ? " goes ahead in rounds"
                    : " sends no messages"), "asynchronous processes that send messages", "see synod list");
        } else if (!model.atMost().isEmpty() || model.constraint() != null) {
            throw new UnusableInputException("--valence", "a model with a budget or a constraint", "a model without",
                    "leave out --at-most, --crashes and --constraint; a crash is that a process takes no more steps");
        }
        AlgorithmProvider<S, M> reliable = own.isReliable() ? provider : Variant.over(provider, NetworkKind.RELIABLE);
        return load(reliable, sweep -> sweep.valences(!own.isReliable()));
    }

    /**
     * Takes random walks through the machines' states instead, for models too large to finish. Walk i has the seed
     * {@code seed + i}, so that any of them can be taken again, and the search gone on with. Ends with the first that
     * leaves the specification, or when the time is up. In a sweep each walk is in the next instance. What was evaluated is
     * forgotten now and then, unless the specification is {@link #sharing shared}: memory does not grow with the number of walks.
     *
     * @param walks how many
     * @param steps the most steps of each
     */
    public RandomWalks walk(int walks, int steps, long seed) throws InterruptedException {
        atLeastOne("random", walks);
        atLeastOne("depth", steps);
        long end = System.nanoTime() + mostTime.toNanos();
        RandomWalks all = new RandomWalks(walks, 0, 0, seed - 1, Optional.empty(), false, Optional.empty(), Optional.empty());
        while (all.taken() < walks && all.departure().isEmpty() && all.difference().isEmpty() && (all.taken() == 0 || System.nanoTime() < end)) {
            int left = walks - all.taken();
            long next = all.seed() + 1;
            RandomWalks more = load(sweep -> sweep.walk(left, steps, next, end));
            all = new RandomWalks(walks, all.taken() + more.taken(), all.transitions() + more.transitions(), more.seed(),
                    more.departure(), more.beyond(), more.difference(), more.instance());
            progress.walked(all.taken(), all.transitions(), all.seed());
        }
        return all;
    }

    /**
     * Plants each {@link PlantedSend mistake} into everything that the machines send, and looks for it. What the model leaves
     * out is tried on walks of their own, on which nothing is left out.
     *
     * @param walks how many random walks are taken for each mistake at most, and to find out what the machines send
     * @param steps the most steps of each
     * @param seed  the first walk's seed; each has the next one
     */
    public PlantedSends planted(int walks, int steps, long seed) throws InterruptedException {
        PlantedSends within = load(sweep -> sweep.planted(walks, steps, seed, action -> true));
        if (model.without().isEmpty()) {
            return within;
        }
        SmallModel own = model;
        model = own.withAllActions();
        try {
            return within.and(load(sweep -> sweep.planted(walks, steps, seed, within.leftOut()::contains)));
        } finally {
            model = own;
        }
    }

    /**
     * The result of random walks.
     *
     * @param asked       how many walks were asked for
     * @param taken       how many were taken: fewer if one left the specification, or if the time was up
     * @param transitions how many transitions were held to the specification
     * @param seed        the seed of the last walk
     * @param departure   where the last walk left the specification, if it did
     * @param beyond      whether it left only the bounds of the model
     * @param difference  where code and specification did not agree after the last walk's last step, if so
     * @param instance    the instance of a sweep in which that was, by its options; empty if all is well, or there is but one
     */
    public record RandomWalks(int asked, int taken, long transitions, long seed, Optional<Departure> departure,
            boolean beyond, Optional<Difference> difference, Optional<String> instance) {

        RandomWalks(int asked, int taken, long transitions, long seed, Optional<Departure> departure, boolean beyond,
                Optional<Difference> difference) {
            this(asked, taken, transitions, seed, departure, beyond, difference, Optional.empty());
        }

        RandomWalks in(String instance) {
            return new RandomWalks(asked, taken, transitions, seed, departure, beyond, difference,
                    departure.isEmpty() && difference.isEmpty() ? Optional.empty() : Optional.of(instance));
        }

        /** Returns the exit status that the command line gives. */
        public int exitCode() {
            return difference.isPresent() || departure.isPresent() && !beyond ? 1 : departure.isPresent() || taken < asked ? 3 : 0;
        }

        /** @deprecated use the constructor with all components */
        @Deprecated
        public RandomWalks(int asked, int taken, long transitions, long seed, Optional<Departure> departure, boolean beyond) {
            this(asked, taken, transitions, seed, departure, beyond, Optional.empty(), Optional.empty());
        }
    }

    private interface Task<T> {
        T run(Sweep<?, ?> sweep) throws InterruptedException;
    }

    private static <S extends Record, M> Ensemble<S, M> ensemble(AlgorithmProvider<S, M> algorithm, SmallModel model) {
        try {
            SmallModel first = model.instances().get(0);
            Ensemble<S, M> ensemble = Ensemble.of(algorithm, first.nodes(), first.options());
            model.without().forEach(ensemble::action);
            return ensemble;
        } catch (IllegalArgumentException e) {
            throw new UnusableInputException("the model of " + algorithm.name(), e.getMessage(),
                    "nodes and options that the algorithm can run with", "see synod explore --help and synod list");
        }
    }

    private <T> T load(Task<T> task) throws InterruptedException {
        return load(algorithm, task);
    }

    private <T, S extends Record, M> T load(AlgorithmProvider<S, M> provider, Task<T> task) throws InterruptedException {
        try {
            return loaded(provider, task);
        } catch (SpecException e) {
            throw new UnusableInputException("the model of " + algorithm.name(), e.getMessage(),
                    "bounds that fit the specification and can be explored", "see synod explore --help");
        }
    }

    private <T, S extends Record, M> T loaded(AlgorithmProvider<S, M> provider, Task<T> task)
            throws InterruptedException {
        List<Instance<S, M>> instances = new ArrayList<>();
        for (SmallModel one : model.instances()) {
            Ensemble<S, M> ensemble = ensemble(provider, one);
            Map<String, Value> source = new LinkedHashMap<>(Map.of("runtime", Value.of("explorer")));
            if (model.isSweep()) {
                source.put("instance", Value.of(model.difference(one)));
            }
            instances.add(new Instance<>(one, ensemble, TraceSink.header(ensemble, source)));
        }
        TraceHeader header = instances.get(0).header();
        if (model.isSweep()) {
            header = header.withConstants(SweepConstants.of(algorithm.name(), model, instances.stream().map(Instance::header).toList()))
                    .withInitial(Map.of());
        }
        Path module = specs.module(provider.spec());
        SpecBounds bounds = new SpecBounds(model.bounds(), model.without(), model.atMost(), model.constraint(), model.symmetry(),
                model.possible());
        LoadedSpecs loaded = kept != null ? kept : new LoadedSpecs();
        try {
            return task.run(new Sweep<>(instances, module, loaded.stepper(module, header, bounds)));
        } finally {
            if (kept == null) {
                loaded.close();
            }
        }
    }

    /** The machines of one instance of the model; of a model that is no sweep there is one. */
    private record Instance<S extends Record, M>(SmallModel model, Ensemble<S, M> ensemble, TraceHeader header) {}

    /**
     * Returns the name of the action of a crash.
     *
     * @throws UnusableInputException if the algorithm's processes do not crash
     */
    public static String crash(AlgorithmProvider<?, ?> algorithm, SmallModel model) {
        return ensemble(algorithm, model).machines().stream().flatMap(machine -> machine.crashAction().stream()).findFirst()
                .map(MachineAction::name)
                .orElseThrow(() -> new UnusableInputException("--crashes", algorithm.name() + " has no action of a crash",
                        "an algorithm whose processes crash", "leave it out"));
    }

    /**
     * A transition that the specification does not explain, from a state of the search.
     *
     * @param move    the transition; null where a machine failed instead of saying what it does
     * @param failure how it failed, or null
     */
    private record Unexplained<S extends Record>(int state, Move<S> move, FailedMachineException failure) {
        @Override
        public String toString() {
            return failure == null ? move.transition().toString() : failure.getMessage();
        }
    }

    /** A state in which machines and specification disagree; without a move if it is an initial one. */
    private record Disagreement<S extends Record>(int state, Move<S> move, Agreement.Unlike unlike) {}

    /** All instances of the model, over one and the same specification. */
    private final class Sweep<S extends Record, M> {
        private final List<Instance<S, M>> instances;
        private final Path module;
        private final SpecStepper stepper;
        private final long start = System.nanoTime();

        Sweep(List<Instance<S, M>> instances, Path module, SpecStepper stepper) {
            this.instances = instances;
            this.module = module;
            this.stepper = stepper;
        }

        private Search<S, M> search(Instance<S, M> instance) {
            return new Search<>(instance, module, stepper, model.isSweep());
        }

        // -- every state ---------------------------------------------------------------------------------------------

        /**
         * Explores each instance separately: its machines must reach exactly the states that the specification reaches from their
         * initial state. No state may be that of two instances, so that the states of all can be counted; and the instances of
         * the specification must be those of the machines.
         */
        Exploration explore() throws InterruptedException {
            if (!model.isSweep()) {
                return search(instances.get(0)).explore();
            }
            StateTable all = new StateTable(stepper.width());
            Map<IntBuffer, String> whose = new HashMap<>();
            Exploration sum = null;
            boolean cut = false;
            for (Instance<S, M> instance : instances) {
                String name = model.difference(instance.model());
                Search<S, M> search = search(instance);
                for (int[] beginning : search.beginnings()) {
                    String other = whose.putIfAbsent(IntBuffer.wrap(beginning), name);
                    if (other != null) {
                        throw shared(name, other, beginning);
                    }
                }
                search.statesLeft = mostStates - all.size();
                search.timeLeft = mostTime.toNanos() - (System.nanoTime() - start);
                Exploration e;
                try {
                    e = search.explore();
                } catch (SpecException wrong) {
                    throw new SpecException("in the instance " + name + ": " + wrong.getMessage());
                }
                sum = sum == null ? e : sum.and(e);
                if (e.outcome() != Outcome.EQUAL) {
                    return sum.in(model, e, name);
                }
                cut |= search.cut;
                search.specTable.forEach(state -> {
                    if (all.add(state, -1) < 0) {
                        throw shared(name, "another one", state);
                    }
                });
            }
            return judged(sum.in(model, sum, null), whose.keySet(), cut);
        }

        private UnusableInputException shared(String name, String other, int[] state) {
            return new UnusableInputException("the sweep of " + algorithm.name(), "the instance " + name + " and " + other
                    + " come to the same state of the specification, " + stepper.show(state),
                    "a specification whose states tell the instances apart",
                    "let a variable that no action changes hold what differs, such as the neighbours of each node");
        }

        /** @param begun the initial states in which an instance begins */
        private Exploration judged(Exploration sum, Set<IntBuffer> begun, boolean cut) throws InterruptedException {
            String within = cut ? " within " + mostDepth + " steps" : "";
            List<int[]> missing = stepper.initial().stream().map(IntBuffer::wrap).distinct()
                    .filter(initial -> stepper.inModel(initial.array()) && !begun.contains(initial))
                    .map(IntBuffer::array).toList();
            // Whoever looks at some of the instances asks nothing of the others.
            boolean part = !missing.isEmpty() && !model.equals(algorithm.smallModel());
            if (!missing.isEmpty() && !part) {
                return sum.refusing(new Refusal(List.of(beginning(stepper, missing.get(0)).orElse("Init")), missing.size()),
                        "the specification has " + missing.size() + " more beginnings than the sweep has instances");
            }
            if (tlc && !cut && !part) {
                TlcCount.Result counted = counter.count(stepper.model(), module, workers, mostTime,
                        sum.specStates() <= FEW_STATES);
                if (counted.problem() != null) {
                    return sum.counted(OptionalLong.empty(), counted.duration())
                            .as(Outcome.UNDECIDED, "TLC did not count the states: " + counted.problem());
                }
                sum = sum.counted(OptionalLong.of(counted.states()), counted.duration());
                if (counted.states() != sum.specStates()) {
                    return sum.as(Outcome.TLC_DIFFERS, "TLC finds " + counted.states() + " states of the specification, the"
                            + " explorer " + sum.specStates() + " in all instances: please report this defect");
                }
            }
            if (!cut && pinned.isPresent() && pinned.getAsLong() != sum.specStates()) {
                return sum.as(Outcome.NOT_AS_PINNED, "the code reaches exactly the states of the specification, but the "
                        + "manifest pins " + pinned.getAsLong() + " for this model: pin the count anew if you can say why it"
                        + " moved");
            }
            return sum.as(Outcome.EQUAL, "in each of " + instances.size() + " instances the code reaches exactly the states"
                    + " of the specification" + within + (cut || pinned.isEmpty() ? "" : ", as many as are pinned")
                    + (part ? "; " + missing.size() + " other beginnings of the specification were passed over" : "")
                    + possible(cut));
        }

        // -- random walks --------------------------------------------------------------------------------------------

        RandomWalks walk(int walks, int steps, long seed, long end) {
            if (!model.isSweep()) {
                return search(instances.get(0)).walk(walks, steps, seed, end);
            }
            Map<Integer, Search<S, M>> searches = new HashMap<>();
            long held = 0;
            int i = 0;
            for (; i < walks && (i == 0 || held < MOST_REMEMBERED && System.nanoTime() < end); i++) {
                int at = (int) Math.floorMod(seed + i, (long) instances.size());
                RandomWalks one = searches.computeIfAbsent(at, index -> search(instances.get(index)))
                        .walk(1, steps, seed + i, end).in(model.difference(instances.get(at).model()));
                held += one.transitions();
                if (one.instance().isPresent()) {
                    return new RandomWalks(walks, i + 1, held, seed + i, one.departure(), one.beyond(), one.difference(),
                            one.instance());
                }
            }
            return new RandomWalks(walks, i, held, seed + i - 1, Optional.empty(), false, Optional.empty());
        }

        // -- valences ------------------------------------------------------------------------------------------------

        /** @param forgets whether a message is gone that nobody wants when it comes */
        Valences valences(boolean forgets) {
            long end = System.nanoTime() + mostTime.toNanos();
            List<ValenceSearch.Reached<S, M>> all = new ArrayList<>();
            long left = Math.min(mostStates, MOST_CONFIGURATIONS);
            for (Instance<S, M> instance : instances) {
                Ensemble<S, M> ensemble = instance.ensemble();
                Consensus<S, M> consensus = ensemble.algorithm().consensus(ensemble.nodes(), ensemble.options())
                        .orElseThrow(() -> new UnusableInputException("--valence", algorithm.name() + " does not say what it decides",
                                "an algorithm for consensus", "if it is one, say so in the provider's consensus()"));
                Configurations<S, M> graph = new Configurations<>(ensemble, stepper, model.without(), consensus, forgets);
                graph.visit(left, end);
                left -= graph.size();
                all.add(new ValenceSearch.Reached<>(model.difference(instance.model()), instance.header(), graph));
            }
            return new ValenceSearch<>(algorithm.name(), model, model.equals(algorithm.valenceModel()), specs, all).run(start);
        }

        // -- planted mistakes ----------------------------------------------------------------------------------------

        /** @param into says of an action whether mistakes are planted into what it sends */
        PlantedSends planted(int walks, int steps, long seed, Predicate<String> into) {
            List<Ensemble<S, M>> ensembles = instances.stream().map(Instance::ensemble).toList();
            Probe<S, M> asItIs = new Probe<>(ensembles, stepper, model, true);
            boolean everyStep = asItIs.search(walks, steps, seed).isEmpty();
            if (!everyStep) {
                asItIs = new Probe<>(ensembles, stepper, model, false);
                asItIs.search(walks, steps, seed).ifPresent(finding -> {
                    throw new UnusableInputException(algorithm.name() + " as it is", finding.what() + ", after "
                            + finding.steps(), "machines that agree with their specification",
                            "explore them without --planted first");
                });
            }
            Probe<S, M> right = asItIs;
            List<PlantedSends.Result> results = new ArrayList<>();
            right.sendings().entrySet().stream().filter(e -> into.test(e.getKey().action()))
                    .sorted(Comparator.comparing(e -> e.getKey().action() + " " + e.getKey().message()))
                    .forEach(e -> PlantedSends.mistakes(e.getKey(), e.getValue()).forEach(mistake -> results.add(
                            planted(mistake, e.getValue(), everyStep, right.fresh().contains(e.getKey()), walks, steps, seed))));
            List<String> never = new ArrayList<>();
            List<String> leftOut = new ArrayList<>(model.without());
            for (MachineAction<S> action : ensembles.get(0).actions()) {
                if (!action.isEnvironment() && into.test(action.name()) && !leftOut.contains(action.name())
                        && !right.possible().contains(action.name())) {
                    // What it receives may be what the model does not let anybody send.
                    boolean waits = !model.without().isEmpty() && action.receives() && right.sendings().keySet().stream()
                            .noneMatch(sending -> action.parameters().stream()
                                    .anyMatch(p -> p.type().getSimpleName().equals(sending.message())));
                    (waits ? leftOut : never).add(action.name());
                }
            }
            return new PlantedSends(algorithm.name(), everyStep, never, leftOut, results);
        }

        /**
         * @param receivers to how many nodes it is sent at most
         * @param fresh     whether what is sent there makes a difference to the network somewhere
         */
        private PlantedSends.Result planted(PlantedSend mistake, int receivers, boolean everyStep, boolean fresh, int walks,
                int steps, long seed) {
            List<Ensemble<S, M>> ensembles = instances.stream().map(Instance::ensemble).toList();
            if (mistake.mistake() == PlantedSend.Mistake.TWICE && !ensembles.get(0).network().countsCopies()) {
                return same(mistake, ensembles.get(0).network().isShared() ? "what is written twice the memory holds once"
                        : "the network is a set, in which a message is once");
            }
            // Where nothing new is sent, it is the same whom the mistake leaves out. All ways are tried on each walk, since who
            // leaves out a receiver that has no use for the message is never found.
            List<PlantedSend> ways = fresh ? mistake.ways(receivers) : List.of(mistake);
            List<Probe<S, M>> probes = ways.stream().map(way -> way.in(instances.get(0).ensemble().algorithm()))
                    .map(algorithm -> new Probe<>(instances.stream().map(i -> Explorer.ensemble(algorithm, i.model())).toList(),
                            stepper, model, everyStep)).toList();
            for (int walk = 0; walk < walks; walk++) {
                for (int way = 0; way < ways.size(); way++) {
                    Optional<Probe.Finding> found = probes.get(way).search(1, steps, seed + walk);
                    if (found.isPresent()) {
                        return new PlantedSends.Result(ways.get(way), Optional.empty(), found.get().steps(),
                                Optional.of(found.get().what()));
                    }
                }
            }
            return fresh ? new PlantedSends.Result(mistake, Optional.empty(), List.of(), Optional.empty())
                    : same(mistake, "the network is a set, and had in it already all that was sent there, wherever the walks went");
        }

        private PlantedSends.Result same(PlantedSend mistake, String why) {
            return new PlantedSends.Result(mistake, Optional.of(why), List.of(), Optional.empty());
        }
    }

    /**
     * Returns the words about promises that were kept; none if the model has no promises.
     *
     * @param cut whether it was not looked for
     */
    private String possible(boolean cut) {
        return model.possible().isEmpty() ? "" : cut ? "; what is to stay possible was not looked for"
                : "; always possible: " + String.join(", ", model.possible());
    }

    /** Returns the variables in which an initial state differs from the others, if there are several. */
    private static Optional<String> beginning(SpecStepper stepper, int[] initial) {
        List<int[]> all = stepper.initial();
        Map<String, String> shown = stepper.show(initial);
        List<String> choices = new ArrayList<>();
        for (int i = 0; i < stepper.variables().size(); i++) {
            int at = i;
            if (all.stream().anyMatch(other -> other[at] != initial[at])) {
                choices.add(stepper.variables().get(i) + " = " + shown.get(stepper.variables().get(i)));
            }
        }
        return choices.isEmpty() ? Optional.empty() : Optional.of("Init with " + String.join(", ", choices));
    }

    private final class Search<S extends Record, M> {
        private final Ensemble<S, M> ensemble;
        private final TraceHeader header;
        private final Path module;
        private final SpecStepper stepper;
        private final MachineSystem<S, M> system;
        private final Agreement<S, M> agreement;
        private final List<Disagreement<S>> disagreements = new ArrayList<>();
        private final StateTable specTable;
        private final StateTable systemTable;
        private final LongAdder transitions = new LongAdder();
        private final long start = System.nanoTime();
        /** Whether this is one of several instances, so that TLC's count and the pinned one do not apply. */
        private final boolean one;
        /** Whether the limit on the depth has cut the search short. */
        private boolean cut;
        private long statesLeft = mostStates;
        private long timeLeft = mostTime.toNanos();

        Search(Instance<S, M> instance, Path module, SpecStepper stepper, boolean one) {
            this.ensemble = instance.ensemble();
            this.header = instance.header();
            this.module = module;
            this.stepper = stepper;
            this.one = one;
            this.system = new MachineSystem<>(ensemble, stepper, model.without());
            this.agreement = new Agreement<>(system, stepper);
            this.specTable = new StateTable(stepper.width());
            this.systemTable = new StateTable(system.width() + 1);
        }

        // -- every state ---------------------------------------------------------------------------------------------

        Exploration explore() throws InterruptedException {
            SpecModel forTlc = tlc && !one ? stepper.model() : null;
            int[] specLevel = initialStates();
            int[] systemLevel = initialSystems();
            List<int[]> specLevels = new ArrayList<>(List.of(specLevel));
            List<int[]> systemLevels = new ArrayList<>(List.of(systemLevel));
            if (systemLevel.length == 0 && disagreements.isEmpty()) {
                return beginsElsewhere(new Found(specLevels, 0, Duration.ofNanos(System.nanoTime() - start)));
            }
            String limit = null;
            int depth = 0;
            int lastGrowth = 0;
            List<Unexplained<S>> unexplained = new ArrayList<>();
            try (Levels levels = new Levels(workers)) {
                while (specLevel.length + systemLevel.length > 0 && depth < mostDepth && disagreements.isEmpty()) {
                    limit = limitReached();
                    if (limit != null) {
                        break;
                    }
                    // What the machines have reached is expanded together with them.
                    int[] alone = Arrays.stream(specLevel).filter(id -> !specTable.marked(id)).toArray();
                    int[] afterAlone = levels.expand(alone, this::expandSpec);
                    int[][] next = levels.expand(systemLevel,
                            (id, systems, states) -> new Pair(id, systems, states, unexplained).expand());
                    specLevel = IntStream.concat(Arrays.stream(afterAlone), Arrays.stream(next[1])).toArray();
                    specLevels.add(specLevel);
                    systemLevel = next[0];
                    systemLevels.add(systemLevel);
                    depth++;
                    if (specLevel.length > 0) {
                        lastGrowth = depth;
                    }
                    progress.level(depth, specTable.size(), systemTable.size());
                    if (!unexplained.isEmpty()) {
                        break;
                    }
                }
            }
            cut = specLevel.length + systemLevel.length > 0;
            Duration duration = Duration.ofNanos(System.nanoTime() - start);
            Found found = new Found(specLevels, lastGrowth, duration);
            if (!unexplained.isEmpty()) {
                return departed(found, unexplained);
            }
            if (!disagreements.isEmpty()) {
                return different(found);
            }
            if (limit != null) {
                return found.result(Outcome.UNDECIDED, limit + "; up to there every transition of the code was a step of "
                        + "the specification");
            }
            Exploration compared = compared(found, forTlc);
            return cut || compared.outcome() != Outcome.EQUAL ? compared : stillPossible(found, compared, systemLevels);
        }

        /**
         * Adds the initial states of the specification to its table, and returns their numbers.
         *
         * @throws SpecException if none is within the model
         */
        private int[] initialStates() {
            Numbers first = new Numbers();
            // Where no initial state is that of the instance, all show what is missing.
            List<int[]> own = one ? beginnings() : List.of();
            for (int[] initial : own.isEmpty() ? stepper.initial() : own) {
                int id = stepper.inModel(initial) ? specTable.add(initial, -1) : -1;
                if (id >= 0) {
                    first.add(id);
                }
            }
            if (first.toArray().length == 0) {
                throw new SpecException("the model's constraint " + model.constraint()
                        + " is false in every initial state, so that there is nothing to explore");
            }
            return first.toArray();
        }

        /**
         * Puts the state in which the machines begin beside each initial state of the specification that agrees with it, and returns
         * the numbers of these pairs. If there are none, {@code disagreements} says why.
         */
        private int[] initialSystems() {
            Numbers first = new Numbers();
            for (int[] initial : stepper.initial(header)) {
                int id = specTable.find(initial);
                if (id < 0 || specTable.marked(id)) {
                    continue;
                }
                Optional<Agreement.Unlike> unlike = agreement.unlike(system.initial(), initial);
                if (unlike.isPresent()) {
                    disagreements.add(new Disagreement<>(-1, null, unlike.get()));
                } else {
                    int added = systemTable.add(beside(system.initial(), id), -1);
                    specTable.mark(id, added);
                    first.add(added);
                }
            }
            if (first.toArray().length > 0) {
                // Of several initial states the machines begin in some.
                disagreements.clear();
            }
            return first.toArray();
        }

        private String limitReached() {
            if (Math.max(specTable.size(), systemTable.size()) >= statesLeft) {
                return "the limit of " + mostStates + " states was reached";
            }
            if (System.nanoTime() - start >= timeLeft) {
                return "the time limit of " + mostTime.toSeconds() + " s was reached";
            }
            return null;
        }

        /** Returns the initial states of the specification that are those of the machines. */
        List<int[]> beginnings() {
            int[] first = system.initial();
            return stepper.initial(header).stream()
                    .filter(initial -> stepper.inModel(initial) && agreement.unlike(first, initial).isEmpty()).toList();
        }

        private int[] beside(int[] state, int specState) {
            int[] both = Arrays.copyOf(state, system.width() + 1);
            both[system.width()] = specState;
            return both;
        }

        private void expandSpec(int id, Numbers next) {
            int[] state = specTable.get(id);
            reached(id, state, stepper.allSteps(state), next);
        }

        /**
         * Adds the states to which the specification's steps from a state lead.
         *
         * @return the number of the state after each step, or -1 where it is out of the model
         */
        private int[] reached(int id, int[] state, SpecStepper.AllSteps steps, Numbers next) {
            int[] reached = new int[steps.size()];
            for (int i = 0; i < reached.length; i++) {
                int[] after = steps.after(i);
                if (after == state) {
                    reached[i] = id;
                } else if (!stepper.inModel(after)) {
                    reached[i] = -1;
                } else {
                    int added = specTable.add(after, id);
                    reached[i] = added >= 0 ? added : ~added;
                    if (added >= 0) {
                        next.add(added);
                    }
                }
            }
            return reached;
        }

        /** Returns whether a state of the machines is there. Mostly it is the one that the state beside it was marked with. */
        private boolean isKnown(int specState, int[] state) {
            int beside = specTable.mark(specState);
            return beside >= 0 && (systemTable.is(beside, state) || systemTable.find(state) >= 0);
        }

        /** A state of the machines with the state of the specification beside it, from where both go on together. */
        private final class Pair {
            private final int id;
            private final int[] state;
            private final int[] beside;
            private final SpecStepper.AllSteps steps;
            private final int[] reached;
            private final Numbers next;
            private final List<Unexplained<S>> unexplained;
            private final IntConsumer compared = this::compare;
            private int moves;
            /** The machines' state after the move that is compared, and what has come of that so far. */
            private final int[] after = new int[system.width() + 1];
            private boolean explained;
            private boolean agreed;
            private Agreement.Unlike unlike;

            /** Takes the specification's steps. */
            Pair(int id, Numbers next, Numbers nextSpec, List<Unexplained<S>> unexplained) {
                this.id = id;
                this.next = next;
                this.unexplained = unexplained;
                this.state = systemTable.get(id);
                int specState = state[system.width()];
                this.beside = specTable.get(specState);
                this.steps = stepper.allSteps(beside);
                this.reached = reached(specState, beside, steps, nextSpec);
            }

            /** Finds all moves of the machines, each among the specification's steps, and notes a machine's failure. */
            void expand() {
                try {
                    system.moves(state, this::take);
                } catch (FailedMachineException e) {
                    synchronized (unexplained) {
                        unexplained.add(new Unexplained<>(id, null, e));
                    }
                }
                transitions.add(moves);
            }

            private void take(Move<S> move) {
                if (move.event().spent(beside)) {
                    return;
                }
                moves++;
                explained = false;
                agreed = false;
                unlike = null;
                system.after(state, move, after);
                move.event().among(steps, compared);
                if (!explained) {
                    synchronized (unexplained) {
                        unexplained.add(new Unexplained<>(id, move, null));
                    }
                } else if (!agreed) {
                    synchronized (disagreements) {
                        disagreements.add(new Disagreement<>(id, move, unlike));
                    }
                }
            }

            /** Compares the machines' state after the move with that of the specification after one of its steps. */
            private void compare(int step) {
                explained = true;
                int specAfter = reached[step];
                after[system.width()] = specAfter;
                if (specAfter >= 0 && isKnown(specAfter, after)) {
                    // Whatever is there has been compared.
                    agreed = true;
                    return;
                }
                Optional<Agreement.Unlike> found = agreement.unlike(after, steps.after(step));
                if (found.isPresent()) {
                    unlike = unlike == null ? found.get() : unlike;
                    return;
                }
                agreed = true;
                if (specAfter < 0) {
                    // A step of the specification, but out of the model: TLC does not go there either.
                    return;
                }
                int added = systemTable.add(after, id);
                specTable.mark(specAfter, added >= 0 ? added : ~added);
                if (added >= 0) {
                    next.add(added);
                }
            }
        }

        /** What was found so far. */
        private final class Found {
            private final List<int[]> specLevels;
            private final int depth;
            private final Duration duration;
            private OptionalLong tlcStates = OptionalLong.empty();
            private OptionalLong orbits = OptionalLong.empty();
            private Duration tlcDuration;
            private Departure departure;
            private Difference difference;
            private Refusal refusal;
            private Impossible impossible;

            Found(List<int[]> specLevels, int depth, Duration duration) {
                this.specLevels = specLevels;
                this.depth = depth;
                this.duration = duration;
            }

            long marked() {
                return specLevels.stream().flatMapToInt(Arrays::stream).filter(specTable::marked).count();
            }

            Exploration result(Outcome outcome, String reason) {
                return new Exploration(algorithm.name(), model, outcome, reason, specTable.size(), marked(),
                        systemTable.size(), transitions.sum(), depth, orbits, tlcStates, duration,
                        Optional.ofNullable(tlcDuration), Optional.ofNullable(departure),
                        Optional.ofNullable(difference), Optional.ofNullable(refusal), Optional.ofNullable(impossible), 1,
                        Optional.empty());
            }
        }

        private Exploration departed(Found found, List<Unexplained<S>> unexplained) {
            // Several threads find them in any order.
            Unexplained<S> one = unexplained.stream()
                    .min(Comparator.comparing(u -> u + Arrays.toString(ensembleStates(u.state()))))
                    .orElseThrow();
            List<Move<S>> moves = path(one.state());
            if (one.failure() != null) {
                found.departure = departure(moves, Map.of(), one.failure());
                return found.result(Outcome.FAILED, one.failure().getMessage());
            }
            moves.add(one.move());
            found.departure = departure(moves, Map.of());
            if (found.departure.result().verdict() instanceof Verdict.Ok) {
                return found.result(Outcome.BEYOND_THE_MODEL, "the code does " + one.move().transition()
                        + ", which the specification allows but the model's bounds do not");
            }
            return found.result(Outcome.MORE, "the code does what the specification does not allow");
        }

        /** Returns the result for code that begins in no initial state of the model. */
        private Exploration beginsElsewhere(Found found) {
            found.departure = departure(List.of(), Map.of());
            return found.departure.result().verdict() instanceof Verdict.Ok
                    ? found.result(Outcome.BEYOND_THE_MODEL, "the code begins in a state that the specification allows but "
                            + "the model's bounds do not")
                    : found.result(Outcome.MORE, "the code begins in a state that is no initial state of the specification");
        }

        private Exploration different(Found found) {
            // Several threads find them in any order.
            Disagreement<S> one = disagreements.stream()
                    .min(Comparator.comparing(d -> d.move() == null ? ""
                            : d.move().transition() + Arrays.toString(ensembleStates(d.state()))))
                    .orElseThrow();
            List<String> steps = new ArrayList<>();
            if (one.move() != null) {
                path(one.state()).forEach(move -> steps.add(move.transition().toString()));
                steps.add(one.move().transition().toString());
            }
            found.difference = difference(steps, one.unlike());
            return found.result(Outcome.DIFFERENT, "after the same steps the code and the specification do not agree in "
                    + one.unlike().variable());
        }

        private Difference difference(List<String> steps, Agreement.Unlike unlike) {
            return new Difference(steps, unlike.variable(), unlike.network(), unlike.place(), unlike.spec(), unlike.code());
        }

        private int[] ensembleStates(int id) {
            return systemTable.get(id);
        }

        private Exploration compared(Found found, SpecModel forTlc) throws InterruptedException {
            String within = cut ? " within " + mostDepth + " steps" : "";
            if (!cut && !one && stepper.permutations() > 0) {
                found.orbits = OptionalLong.of(orbits(found.specLevels));
            }
            if (forTlc != null && !cut) {
                TlcCount.Result counted = counter.count(forTlc, module, workers, mostTime,
                        specTable.size() <= FEW_STATES);
                found.tlcDuration = counted.duration();
                if (counted.problem() != null) {
                    return found.result(Outcome.UNDECIDED, "TLC did not count the states: " + counted.problem());
                }
                found.tlcStates = OptionalLong.of(counted.states());
                if (counted.states() != found.orbits.orElse(specTable.size())) {
                    return found.result(Outcome.TLC_DIFFERS, "TLC finds " + counted.states()
                            + " states of the specification, the explorer " + found.orbits.orElse(specTable.size())
                            + (found.orbits.isEmpty() ? ": please report this defect"
                            : " up to symmetry in " + String.join(", ", model.symmetry()) + ": the specification's steps "
                            + "are not symmetric in it (explore without), or else please report this defect"));
                }
            }
            for (int[] level : found.specLevels) {
                for (int id : level) {
                    if (!specTable.marked(id)) {
                        found.refusal = new Refusal(behaviour(id), specTable.size() - found.marked());
                        return found.result(Outcome.LESS, "the code does not do all that the specification allows"
                                + within);
                    }
                }
            }
            Optional<List<String>> idle = neverTaken(found.specLevels);
            if (idle.isPresent()) {
                found.refusal = new Refusal(idle.get(), 0);
                return found.result(Outcome.LESS, "the code reaches all states of the specification" + within
                        + ", but never takes one of its actions");
            }
            if (one) {
                return found.result(Outcome.EQUAL, "the code reaches exactly the states of the specification" + within);
            }
            if (!cut && pinned.isPresent() && pinned.getAsLong() != specTable.size()) {
                return found.result(Outcome.NOT_AS_PINNED, "the code reaches exactly the states of the specification, but "
                        + "the manifest pins " + pinned.getAsLong() + " for this model: pin the count anew if you can "
                        + "say why it moved");
            }
            return found.result(Outcome.EQUAL, "the code reaches exactly the states of the specification" + within
                    + (cut || pinned.isEmpty() ? "" : ", as many as are pinned") + possible(cut));
        }

        /**
         * Returns a behaviour of the specification that ends with an action which the code never takes; empty if there is none. Other
         * actions may lead to the same states, so that the states do not show it.
         */
        private Optional<List<String>> neverTaken(List<int[]> levels) {
            Set<String> taken = new HashSet<>(system.possible());
            taken.addAll(model.without());
            // From the states of the last level nobody has gone on if the search was cut short.
            return levels.stream().limit(cut ? levels.size() - 1 : levels.size()).flatMapToInt(Arrays::stream)
                    .mapToObj(id -> stepper.beside(taken, specTable.get(id)).filter(stepper::inModel).map(after -> {
                        List<String> steps = behaviour(id);
                        steps.add(stepper.step(specTable.get(id), after).orElseThrow());
                        return steps;
                    })).flatMap(Optional::stream).findFirst();
        }

        /** Looks for a state from which a predicate can no longer become true that must stay possible. */
        private Exploration stillPossible(Found found, Exploration equal, List<int[]> levels) throws InterruptedException {
            for (int i = 0; i < model.possible().size(); i++) {
                List<int[]> without = withoutWay(i, levels);
                Optional<int[]> nearest = without.stream().filter(level -> level.length > 0).findFirst();
                if (nearest.isPresent()) {
                    // Several threads find them in any order.
                    int id = Arrays.stream(nearest.get()).boxed()
                            .min(Comparator.comparing(
                                    at -> stepper.show(specTable.get(systemTable.get(at)[system.width()])).toString()))
                            .orElseThrow();
                    List<Move<S>> moves = path(id);
                    found.departure = departure(moves, Map.of());
                    found.impossible = new Impossible(model.possible().get(i),
                            moves.stream().map(move -> move.transition().toString()).toList(),
                            without.stream().mapToLong(level -> level.length).sum());
                    return found.result(Outcome.IMPOSSIBLE, "there is a state from which none can be reached in which "
                            + model.possible().get(i));
                }
            }
            return equal;
        }

        /**
         * Returns the states from which the machines cannot reach one in which the predicate is true, level by level.
         *
         * <p>No transition is remembered, so that a state takes one mark: whoever has a marked successor is marked, until
         * nobody is any more. The levels are gone through from the last to the first and back again; so a way that leads on from
         * level to level, however long, is found in one go, and so is one that leads back.
         */
        private List<int[]> withoutWay(int predicate, List<int[]> levels) throws InterruptedException {
            systemTable.unmark();
            List<int[]> open = new ArrayList<>(levels);
            try (Levels threads = new Levels(workers)) {
                for (int i = 0; i < open.size(); i++) {
                    open.set(i, threads.expand(open.get(i), (id, next) -> {
                        if (stepper.holds(predicate, specTable.get(systemTable.get(id)[system.width()]))) {
                            systemTable.mark(id, 0);
                        } else {
                            next.add(id);
                        }
                    }));
                }
                boolean forwards = false;
                for (boolean more = true; more; forwards = !forwards) {
                    more = false;
                    for (int i = 0; i < open.size(); i++) {
                        int at = forwards ? i : open.size() - 1 - i;
                        int[] before = open.get(at);
                        open.set(at, threads.expand(before, (id, next) -> {
                            if (leadsToAMark(id)) {
                                systemTable.mark(id, 0);
                            } else {
                                next.add(id);
                            }
                        }));
                        more |= open.get(at).length < before.length;
                    }
                }
            }
            return open;
        }

        private boolean leadsToAMark(int id) {
            int[] state = systemTable.get(id);
            int[] numbers = specTable.get(state[system.width()]);
            boolean[] found = {false};
            system.moves(state, move -> {
                if (found[0] || move.event().spent(numbers)) {
                    return;
                }
                int[] both = system.after(state, move, 1);
                move.event().from(numbers, after -> {
                    int specAfter = found[0] || !stepper.inModel(after) ? -1 : specTable.find(after);
                    if (specAfter >= 0) {
                        both[system.width()] = specAfter;
                        int next = systemTable.find(both);
                        found[0] = next >= 0 && systemTable.marked(next);
                    }
                });
            });
            return found[0];
        }

        /**
         * Returns the number of orbits: states that differ only by a permutation of interchangeable elements count once.
         *
         * @throws SpecException if a state becomes one that is not reachable
         */
        private long orbits(List<int[]> levels) {
            long orbits = 0;
            for (int[] level : levels) {
                for (int id : level) {
                    int[] state = specTable.get(id);
                    boolean least = true;
                    for (int i = 0; i < stepper.permutations(); i++) {
                        int[] image = stepper.image(state, i);
                        if (specTable.find(image) < 0) {
                            throw new SpecException("the model is to be symmetric in " + String.join(", ", model.symmetry())
                                    + ", but of two states that differ only in which of its elements is which, one is "
                                    + "reachable and the other is not:\n  " + stepper.show(state) + "\n  "
                                    + stepper.show(image) + "\nLeave the symmetry out");
                        }
                        least &= Arrays.compare(state, image) <= 0;
                    }
                    orbits += least ? 1 : 0;
                }
            }
            return orbits;
        }

        /** Returns the steps of the specification that lead to one of its states. */
        private List<String> behaviour(int id) {
            List<String> steps = new ArrayList<>();
            int at = id;
            for (; specTable.parent(at) >= 0; at = specTable.parent(at)) {
                steps.add(0, stepper.step(specTable.get(specTable.parent(at)), specTable.get(at)).orElseThrow());
            }
            beginning(stepper, specTable.get(at)).ifPresent(choice -> steps.add(0, choice));
            return steps;
        }

        /** Returns the moves that lead to a state of the system. */
        private List<Move<S>> path(int id) {
            List<Move<S>> path = new ArrayList<>();
            for (int at = id; systemTable.parent(at) >= 0; at = systemTable.parent(at)) {
                path.add(0, between(systemTable.get(systemTable.parent(at)), systemTable.get(at)));
            }
            return path;
        }

        private Move<S> between(int[] from, int[] to) {
            List<Move<S>> found = new ArrayList<>();
            system.moves(from, move -> {
                if (found.isEmpty() && Arrays.equals(system.after(from, move, 0), 0, system.width(),
                        to, 0, system.width())) {
                    move.event().from(specTable.get(from[system.width()]), after -> {
                        if (found.isEmpty() && specTable.find(after) == to[system.width()]) {
                            found.add(move);
                        }
                    });
                }
            });
            return found.get(0);
        }

        // -- traces --------------------------------------------------------------------------------------------------

        /** Returns the trace of the moves and its replay against the unbounded specification. */
        private Departure departure(List<Move<S>> moves, Map<String, Value> source) {
            return departure(moves, source, null);
        }

        /** @param failure how a machine failed behind the moves, or null */
        private Departure departure(List<Move<S>> moves, Map<String, Value> source, FailedMachineException failure) {
            Map<String, Value> from = new LinkedHashMap<>(header.source());
            from.putAll(source);
            return Steps.of(ensemble, moves).trace(header.withSource(from), failure, specs);
        }

        // -- random walks --------------------------------------------------------------------------------------------

        /** Takes random walks. Stops early when much is remembered or the time is up, but not before the first walk is done. */
        RandomWalks walk(int walks, int steps, long seed, long end) {
            long held = 0;
            int i = 0;
            for (; i < walks && (i == 0 || held < MOST_REMEMBERED && System.nanoTime() < end); i++) {
                SplittableRandom random = new SplittableRandom(seed + i);
                int[] state = system.initial();
                List<int[]> explaining = new ArrayList<>();
                List<Agreement.Unlike> unlikes = new ArrayList<>();
                List<int[]> beginning = stepper.initial(header);
                for (int[] initial : beginning) {
                    agreement.unlike(state, initial).ifPresentOrElse(unlikes::add, () -> explaining.add(initial));
                }
                List<Move<S>> taken = new ArrayList<>();
                if (beginning.isEmpty()) {
                    return new RandomWalks(walks, i + 1, held, seed + i,
                            Optional.of(departure(taken, Map.of("seed", Value.of(seed + i)))), false, Optional.empty());
                } else if (explaining.isEmpty()) {
                    return disagreed(walks, i, held, seed, taken, unlikes.get(0));
                }
                for (int step = 0; step < steps; step++) {
                    List<Move<S>> moves = new ArrayList<>();
                    int[] from = explaining.get(0);
                    // All of them count alike, by the names of the steps so far.
                    try {
                        system.moves(state, move -> {
                            if (!move.event().spent(from)) {
                                moves.add(move);
                            }
                        });
                    } catch (FailedMachineException e) {
                        return new RandomWalks(walks, i + 1, held, seed + i,
                                Optional.of(departure(taken, Map.of("seed", Value.of(seed + i)), e)), false,
                                Optional.empty());
                    }
                    if (moves.isEmpty()) {
                        break;
                    }
                    Move<S> move = moves.get(random.nextInt(moves.size()));
                    StateTable next = new StateTable(stepper.width());
                    List<int[]> after = new ArrayList<>();
                    int[] reached = system.after(state, move, 0);
                    boolean[] explained = {false};
                    boolean[] agreed = {false};
                    unlikes.clear();
                    for (int[] numbers : explaining) {
                        move.event().from(numbers, found -> {
                            explained[0] = true;
                            Optional<Agreement.Unlike> unlike = agreement.unlike(reached, found);
                            if (unlike.isPresent()) {
                                unlikes.add(unlike.get());
                                return;
                            }
                            agreed[0] = true;
                            if (stepper.inModel(found) && next.add(found, -1) >= 0) {
                                after.add(found);
                            }
                        });
                    }
                    taken.add(move);
                    held++;
                    if (!explained[0]) {
                        Departure departure = departure(taken, Map.of("seed", Value.of(seed + i)));
                        return new RandomWalks(walks, i + 1, held, seed + i, Optional.of(departure),
                                departure.result().verdict() instanceof Verdict.Ok, Optional.empty());
                    }
                    if (!agreed[0]) {
                        return disagreed(walks, i, held, seed, taken, unlikes.get(0));
                    }
                    if (after.isEmpty()) {
                        // Out of the model.
                        break;
                    }
                    explaining.clear();
                    explaining.addAll(after);
                    state = reached;
                }
            }
            return new RandomWalks(walks, i, held, seed + i - 1, Optional.empty(), false, Optional.empty());
        }

        private RandomWalks disagreed(int walks, int walk, long held, long seed, List<Move<S>> taken,
                Agreement.Unlike unlike) {
            List<String> steps = taken.stream().map(move -> move.transition().toString()).toList();
            return new RandomWalks(walks, walk + 1, held, seed + walk, Optional.empty(), false,
                    Optional.of(difference(steps, unlike)));
        }
    }

    /** @deprecated use {@link #tlcStart(Exploration)} */
    @Deprecated
    public Duration tlcStart() throws InterruptedException {
        return tlcStart(false);
    }
}
