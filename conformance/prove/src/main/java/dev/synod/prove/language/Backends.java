package dev.synod.prove.language;

import dev.synod.files.OutputFile;
import dev.synod.prove.logic.Deadline;
import dev.synod.prove.logic.Term;
import dev.synod.prove.logic.Terms;
import dev.synod.prove.obligations.Fact;
import dev.synod.prove.obligations.Leaf;
import dev.synod.prove.solver.ProofCache;
import dev.synod.prove.solver.Search;
import dev.synod.prove.temporal.Temporal;
import dev.synod.spec.resolved.Level;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Tries the decision procedures on a leaf, within one limit for all of them. */
@NullMarked
final class Backends {
    private final Sorted sorted;
    private final @Nullable Path cache;
    private final Duration limit;
    private final Portfolio portfolio;

    /**
     * The encodings to try. Each must be sound by itself, and a test of one is much cheaper than a test of all.
     *
     * @param attempts those of the one-sorted encoding
     * @param sorted   whether the sorted encoding is among them
     */
    record Portfolio(List<Search.Attempt> attempts, boolean sorted) {
        static final Portfolio ALL = new Portfolio(Search.Attempt.ALL, true);
    }

    Backends(Sorted sorted, @Nullable Path cache, Duration limit, Portfolio portfolio) {
        this.portfolio = portfolio;
        this.sorted = sorted;
        this.cache = cache;
        this.limit = limit;
    }

    /** Returns whether a leaf is about behaviours. */
    static boolean isTemporal(Leaf leaf) {
        return leaf.goal().level() == Level.TEMPORAL || leaf.pragmas().stream().anyMatch(pragma -> pragma.matches("PTL|LS4T?"))
                || leaf.facts().stream().anyMatch(fact -> fact.formula() != null && fact.formula().level() == Level.TEMPORAL);
    }

    /**
     * Returns whether a leaf is proved.
     *
     * @param scripts receives the SMT-LIB scripts of the leaf; null if they are not wanted
     * @throws UnsupportedException if its goal has no encoding
     */
    boolean proves(Leaf leaf, @Nullable Consumer<List<String>> scripts) {
        return Deadline.within(limit, () -> {
            if (leaf.reserve().isEmpty()) {
                return attempt(leaf, limit, scripts);
            }
            List<Term> known = leaf.allFacts().stream().map(Fact::formula).filter(Objects::nonNull)
                    .flatMap(fact -> Terms.conjuncts(fact).stream()).toList();
            if (known.containsAll(Terms.conjuncts(leaf.goal()))) {
                return true;
            }
            Duration half = limit.dividedBy(2);
            return Deadline.within(half, () -> attempt(leaf, half, scripts), false)
                    || attempt(leaf.from(leaf.allFacts(), leaf.definitions()), half, scripts);
        }, false);
    }

    private boolean attempt(Leaf cited, Duration time, @Nullable Consumer<List<String>> scripts) {
        Leaf leaf = ModalLemmas.instantiated(cited);
        if (isTemporal(leaf) && Deadline.within(time.dividedBy(2), () -> Temporal.proves(leaf), false)) {
            return true;
        }
        Search search = new Search(leaf, portfolio.attempts());
        if (search.isTrivial()) {
            return true;
        }
        // The sorted encoding reads definitions that the fingerprint leaves opaque, so its results hold only for the same sources.
        String fingerprint = cache == null ? "" : search.fingerprint();
        String exact = cache == null ? "" : fingerprint + leaf.position() + sorted.sources();
        if (cache != null && scripts == null
                && Stream.of(fingerprint, exact).anyMatch(key -> Files.exists(ProofCache.entry(cache, digest(key))))) {
            return true;
        }
        boolean unsorted = Deadline.within(portfolio.sorted() ? time.dividedBy(4) : time, search::prove, false);
        // A counterexample saves the longer attempts.
        if (!unsorted && scripts == null && portfolio.equals(Portfolio.ALL)
                && Deadline.within(time.dividedBy(8), () -> sorted.refute(leaf).isPresent(), false)) {
            return false;
        }
        if (!unsorted && leaf.goal().level() == Level.TEMPORAL
                && Deadline.within(time.dividedBy(2), () -> Invariance.proves(leaf, time.dividedBy(8)), false)) {
            return true;
        }
        boolean bySorts = !unsorted && portfolio.sorted() && Deadline.within(time.dividedBy(6), () -> sorted.proves(leaf), false);
        boolean proved = unsorted || bySorts || Deadline.within(time, search::prove, false);
        if (scripts != null) {
            scripts.accept(Deadline.unlimited(search::scripts));
        }
        if (proved && cache != null) {
            try {
                Files.createDirectories(cache);
                OutputFile.writeString(ProofCache.entry(cache, digest(bySorts ? exact : fingerprint)), "");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return proved;
    }

    private static String digest(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
