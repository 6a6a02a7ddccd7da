package dev.synod.explore.explorer;

import dev.synod.explore.explorer.Exploration.Departure;
import dev.synod.explore.explorer.Exploration.Difference;
import dev.synod.explore.explorer.LoadedModel.Instance;
import dev.synod.explore.explorer.TlcCount.TlcCounter;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.source.SpecFolders;
import dev.synod.replay.specification.ModelFiles;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Consensus;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.MachineAction;
import dev.synod.runtime.PlantedSend;
import dev.synod.runtime.Variant;
import dev.synod.runtime.system.NetworkKind;
import dev.synod.runtime.system.SmallModel;
import dev.synod.spec.text.UnusableInputException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;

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

    private final AlgorithmProvider<?, ?> algorithm;
    private final SpecFolders specs;
    private SmallModel model;
    private int workers = 1;
    private int mostDepth = Integer.MAX_VALUE;
    private long mostStates = 20_000_000;
    private Duration mostTime = Duration.ofHours(24);
    private boolean tlc = true;
    private OptionalLong pinned = OptionalLong.empty();
    private TlcCounter counter;
    private Progress progress = (depth, spec, code) -> { };
    /** Keeps the specification loaded for others; null if nobody else uses it. */
    private LoadedSpecs kept;

    private Explorer(AlgorithmProvider<?, ?> algorithm, SpecFolders specs) {
        this.algorithm = algorithm;
        this.specs = specs;
        this.counter = (counted, module, threads, limit, brief) -> TlcCount.of(counted, module, specs.library(), threads, limit, brief);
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

        /** Reports a warning about the specification, when it has been loaded. */
        default void warning(String text) {
        }

        /** Reports the actions that the machines took in the search of one instance. */
        default void took(Set<String> actions) {}

        /**
         * Reports the run that leads to the result's difference or refusal. Its trace is made when it is asked for; validation may accept
         * it, because it does not log what is sent.
         */
        default void differs(Supplier<Departure> run) {}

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
            throw new UnusableInputException("--" + what, Integer.toString(count), "a number, 1 or more", "use a larger number");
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
        return load(loaded -> new SweepSearch<>(loaded).explore());
    }

    /** Returns the model as TLC reads it, beside the specification. */
    ModelFiles forTlc() throws InterruptedException {
        return load(loaded -> loaded.stepper().model());
    }

    /**
     * Returns the time that TLC needs to start with this model, without visiting states.
     *
     * @param explored what it is a part of
     */
    public Duration tlcStart(Exploration explored) throws InterruptedException {
        return tlcStart(explored.specStates() <= SearchSettings.FEW_STATES);
    }

    private Duration tlcStart(boolean few) throws InterruptedException {
        String variable = load(loaded -> loaded.stepper().variables().get(0));
        // TLC takes no constraint that is constant.
        return Explorer.of(algorithm, specs).model(model.constrainedTo(variable + " # " + variable))
                .load(loaded -> TlcCount.of(loaded.stepper().model(), loaded.module(), specs.library(), workers, mostTime,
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
            throw new UnusableInputException("--valence", provider.name() + (own.inRounds() ? " runs in synchronous rounds"
                    : " sends no messages"), "asynchronous processes that send messages", "see synod list");
        } else if (!model.atMost().isEmpty() || model.constraint() != null) {
            throw new UnusableInputException("--valence", "a model with a budget or a constraint", "a model without",
                    "leave out --at-most, --crashes and --constraint; a crashed process simply takes no more steps");
        }
        AlgorithmProvider<S, M> reliable = own.isReliable() ? provider : Variant.over(provider, NetworkKind.RELIABLE);
        return load(reliable, loaded -> valences(loaded, !own.isReliable()));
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
        while (all.taken() < walks && all.departure().isEmpty() && all.difference().isEmpty()
                && (all.taken() == 0 || System.nanoTime() < end)) {
            int left = walks - all.taken();
            long next = all.seed() + 1;
            RandomWalks more = load(loaded -> walk(loaded, left, steps, next, end));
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
        PlantedSends within = plantedWithin(walks, steps, seed);
        if (model.without().isEmpty()) {
            return within;
        }
        SmallModel own = model;
        model = own.withAllActions();
        try {
            return within.and(load(loaded -> new PlantedSearch<>(loaded).planted(walks, steps, seed, within.leftOut()::contains)));
        } finally {
            model = own;
        }
    }

    /** Plants mistakes as {@link #planted} does, but not into the actions that the model leaves out. */
    public PlantedSends plantedWithin(int walks, int steps, long seed) throws InterruptedException {
        return load(loaded -> new PlantedSearch<>(loaded).planted(walks, steps, seed, action -> true));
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

        /** Returns the exit status that the command line gives. */
        public int exitCode() {
            return difference.isPresent() || departure.isPresent() && !beyond ? 1 : departure.isPresent() || taken < asked ? 3 : 0;
        }
    }

    private interface Task<T> {
        T run(LoadedModel<?, ?> loaded) throws InterruptedException;
    }

    private <T> T load(Task<T> task) throws InterruptedException {
        return load(algorithm, task);
    }

    private <T, S extends Record, M> T load(AlgorithmProvider<S, M> provider, Task<T> task) throws InterruptedException {
        SearchSettings settings = new SearchSettings(algorithm, specs, model, workers, mostDepth, mostStates, mostTime, tlc, pinned,
                counter, new SearchSettings.Listener() {
                    @Override
                    public void level(int depth, long specStates, long systemStates) {
                        progress.level(depth, specStates, systemStates);
                    }

                    @Override
                    public void took(Set<String> actions) {
                        progress.took(actions);
                    }

                    @Override
                    public void differs(Supplier<Departure> run) {
                        progress.differs(run);
                    }
                });
        try {
            var loaded = LoadedModel.of(provider, settings, kept != null ? kept : new LoadedSpecs());
            loaded.stepper().warnings().forEach(progress::warning);
            return task.run(loaded);
        } catch (SpecException e) {
            throw new UnusableInputException("the model of " + algorithm.name(), e.getMessage(),
                    "bounds that fit the specification and can be explored", "see synod explore --help");
        }
    }

    /** Takes walks until much is remembered or the time is up, but at least one. */
    private <S extends Record, M> RandomWalks walk(LoadedModel<S, M> loaded, int walks, int steps, long seed, long end) {
        Map<Integer, InstanceStates<S, M>> used = new HashMap<>();
        long held = 0;
        int i = 0;
        for (; i < walks && (i == 0 || held < MOST_REMEMBERED && System.nanoTime() < end); i++) {
            int at = Math.floorMod(seed + i, loaded.instances().size());
            Instance<S, M> instance = loaded.instances().get(at);
            RandomWalk.End one = new RandomWalk<>(used.computeIfAbsent(at, index -> new InstanceStates<>(loaded, instance)), seed + i)
                    .take(steps);
            held += one.transitions();
            if (!one.isGood()) {
                return new RandomWalks(walks, i + 1, held, seed + i, one.departure(), one.beyond(), one.difference(),
                        model.isSweep() ? Optional.of(model.difference(instance.model())) : Optional.empty());
            }
        }
        return new RandomWalks(walks, i, held, seed + i - 1, Optional.empty(), false, Optional.empty());
    }

    /** @param forgets whether a message is gone that nobody wants when it comes */
    private <S extends Record, M> Valences valences(LoadedModel<S, M> loaded, boolean forgets) {
        long start = System.nanoTime();
        long end = start + mostTime.toNanos();
        List<ValenceSearch.Reached<S, M>> all = new ArrayList<>();
        long left = Math.min(mostStates, MOST_CONFIGURATIONS);
        for (Instance<S, M> instance : loaded.instances()) {
            Ensemble<S, M> ensemble = instance.ensemble();
            Consensus<S, M> consensus = ensemble.algorithm().consensus(ensemble.nodes(), ensemble.options())
                    .orElseThrow(() -> new UnusableInputException("--valence", algorithm.name() + " does not say what it decides",
                            "an algorithm for consensus", "if it is one, say so in the provider's consensus()"));
            Configurations<S, M> graph = new Configurations<>(ensemble, loaded.stepper(), model.without(), consensus, forgets);
            graph.visit(left, end);
            left -= graph.size();
            all.add(new ValenceSearch.Reached<>(model.difference(instance.model()), instance.header(), graph));
        }
        return new ValenceSearch<>(algorithm.name(), model, model.equals(algorithm.valenceModel()), specs, all).run(start);
    }

    /**
     * Returns the name of the action of a crash.
     *
     * @throws UnusableInputException if the algorithm's processes do not crash
     */
    public static String crash(AlgorithmProvider<?, ?> algorithm, SmallModel model) {
        return LoadedModel.ensemble(algorithm, model).machines().stream().flatMap(machine -> machine.crashAction().stream()).findFirst()
                .map(MachineAction::name)
                .orElseThrow(() -> new UnusableInputException("--crashes", algorithm.name() + " has no crash action",
                        "an algorithm whose processes crash", "leave it out"));
    }
}
