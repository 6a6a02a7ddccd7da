package dev.synod.spec.library;

import dev.synod.spec.index.Declaration;
import dev.synod.spec.index.ModuleIndex;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * The bundled rules for anyone's protocol. A trace may name them, and a module may use them. Unlike a library module,
 * they also give way to a module of the same name in a user's jar.
 */
@NullMarked
public final class RuleModules {
    /** Their names in the header of a trace. */
    public static final List<String> SPECS = List.of(
            "any-paxos/PaxosRules", "any-paxos/AnyPaxos", "any-paxos/FlexiblePaxos", "any-paxos/PaxosWithLearners",
            "any-paxos/PaxosWithClients", "any-service/ClientRules", "any-service/AnyService",
            "any-raft/RaftRules", "any-raft/AnyRaft", "any-raft/RaftWithClients");

    private static final List<String> OPTIONAL = List.of("Learner", "AtLeastOnce", "FirstIndex");
    private static final Map<String, List<String>> DECLARED = new ConcurrentHashMap<>();

    private RuleModules() {
    }

    /** Returns the name in a header of a module such as {@code AnyPaxos}; empty if it is none of these. */
    public static Optional<String> specOf(String module) {
        return SPECS.stream().filter(spec -> spec.endsWith("/" + module)).findFirst();
    }

    /** Returns whether a module's definition is only the default of a constant, which a trace's header may set. */
    public static boolean isDefault(String module, String definition) {
        return OPTIONAL.contains(definition) && specOf(module).isPresent();
    }

    /**
     * Returns the variables that a module declares, if it is one of these. They record the history of all nodes, which
     * no program has or could log.
     */
    public static List<String> historyVariables(String module) {
        return specOf(module).map(spec -> DECLARED.computeIfAbsent(spec, RuleModules::variables)).orElse(List.of());
    }

    /** A resolved specification no longer has the variables of its instances, so they are read from the text. */
    private static List<String> variables(String spec) {
        return ModuleIndex.of(new String(bytes(spec), StandardCharsets.UTF_8)).names(Declaration.Kind.VARIABLE);
    }

    /** Returns the text of one of {@link #SPECS}. */
    public static byte[] bytes(String spec) {
        try (InputStream in = Objects.requireNonNull(RuleModules.class.getResourceAsStream(spec + ".tla"), spec)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
