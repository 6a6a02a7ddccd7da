package dev.synod.replay;

import dev.synod.engine.checks.Tool;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.result.VerdictDetail;
import dev.synod.replay.source.Library;
import dev.synod.replay.source.SpecBounds;
import dev.synod.replay.source.SpecSource;
import dev.synod.replay.specification.LoadRequests;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.replay.specification.SpecLoader;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds and loads the specifications that headers name, and keeps the last few. */
@NullMarked
final class SpecCache {
    private static final int MAX_LOADED = 4;
    private static final int MAX_OF_INSTANCES = 64;

    /**
     * A loaded specification.
     *
     * @param opinion the second evaluator, if one was asked for
     * @param earlier the module, if it is an earlier version that the header selects
     */
    record Spec(SpecEngine engine, @Nullable SecondOpinion opinion, @Nullable Path earlier) {
        /** Adds what the second evaluator says to a result, and the comments of violated properties. */
        ReplayResult judged(ReplayResult trace) {
            ReplayResult judged = opinion == null ? trace : opinion.judged(trace);
            return judged.verdict() instanceof Verdict.Violated ? judged.with(new VerdictDetail.Comments(engine.comments())) : judged;
        }
    }

    /** The order of the constants counts: it decides what CHOOSE takes. */
    private record Key(Path module, List<Map.Entry<String, Value>> constants, @Nullable String nullConstant, String origin) {}

    private final Function<TraceHeader, Path> finder;
    private final boolean versioned;
    private final ReplaySettings settings;
    private final Map<Key, Spec> loaded = new LinkedHashMap<>(8, 0.75f, true);
    private final Map<Key, Spec> ofInstances = new LinkedHashMap<>(8, 0.75f, true);
    /** The modules that were found, by the names in a header, which select the version. */
    private final Map<List<Object>, Path> modules = new HashMap<>();

    /** Takes the way from a header to its module, and whether that may lead to an earlier version. */
    SpecCache(Function<TraceHeader, Path> finder, boolean versioned, ReplaySettings settings) {
        this.finder = finder;
        this.versioned = versioned;
        this.settings = settings;
    }

    ReplaySettings settings() {
        return settings;
    }

    /** Returns an empty cache that finds the same modules, with changed settings. */
    SpecCache with(Consumer<ReplaySettings> change) {
        return new SpecCache(finder, versioned, settings.with(change));
    }

    /** Returns the specification of a header, and lets the watchdog follow its progress. */
    Spec get(TraceHeader header, String origin, Watchdog watchdog) {
        Key key = key(header, origin);
        Spec spec = loaded.get(key);
        if (spec == null) {
            spec = load(key.module(), header, origin, watchdog);
            loaded.put(key, spec);
            if (loaded.size() > MAX_LOADED) {
                loaded.remove(loaded.keySet().iterator().next());
            }
        }
        watchdog.follow(spec.engine()::progress);
        return spec;
    }

    InstanceSetup.Engines engines() {
        return new InstanceSetup.Engines(settings, this::ofInstance);
    }

    /** Returns the specification for an instance with constants of its own. Traces share many of these, so more are kept. */
    SpecEngine ofInstance(TraceHeader header) {
        Key key = key(header, LoadRequests.HEADER);
        Spec spec = ofInstances.get(key);
        if (spec == null) {
            spec = load(key.module(), header, LoadRequests.HEADER, new Watchdog(Duration.ZERO));
            ofInstances.put(key, spec);
            if (ofInstances.size() > MAX_OF_INSTANCES) {
                ofInstances.remove(ofInstances.keySet().iterator().next());
            }
        }
        return spec.engine();
    }

    private Key key(TraceHeader header, String origin) {
        Path file = modules.computeIfAbsent(Arrays.asList(header.spec(), header.constants().keySet(), header.nullConstant(),
                header.observed(), header.shared(), header.initial().keySet()), names -> finder.apply(header));
        return new Key(file, header.constants().entrySet().stream().map(e -> Map.entry(e.getKey(), e.getValue())).toList(),
                header.nullConstant(), origin);
    }

    private Spec load(Path file, TraceHeader header, String origin, Watchdog watchdog) {
        Examination examination = settings.examination;
        TraceHeader release = header.withSource(settings.laterTlc ? Map.of(SpecLoader.LATER_TLC, Value.of(true)) : Map.of());
        watchdog.start();
        SpecSource source = new SpecSource(file, new Library(file, settings.library, settings.java), release,
                SpecBounds.NONE, settings.configuration);
        SpecEngine engine = new SpecEngine(new LoadedSpecification(source, LoadRequests.of(Tool.TRACE_VALIDATION, source, origin),
                examination.properties().module()), settings.limits, examination.properties(), examination.coverage());
        watchdog.stop();
        SecondOpinion opinion = examination.opinion()
                ? new SecondOpinion(file, settings.library, engine.specification().withDefaults(header), settings.configuration,
                        examination.properties(), engine.specification().formulaName())
                : null;
        engine.judgedBesides(opinion != null ? opinion : examination.second());
        return new Spec(engine, opinion, versioned && file.resolve("../..").normalize().endsWith("earlier") ? file : null);
    }

    /** Returns the specification of logs that are to be merged, and starts the watchdog's clock. */
    MergedReplay.Loaded forMerging(TraceHeader given, String origin, Watchdog watchdog, Consumer<Spec> used) {
        TraceHeader header = settings.configuration.applied(given);
        Spec spec = get(header, origin, watchdog);
        used.accept(spec);
        if (spec.opinion() != null) {
            spec.opinion().begin();
        }
        watchdog.start();
        return new MergedReplay.Loaded(header, spec.engine(), spec.opinion(), engines());
    }

    void clear() {
        loaded.clear();
        ofInstances.clear();
        modules.clear();
    }
}
