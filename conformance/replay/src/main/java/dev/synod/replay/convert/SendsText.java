package dev.synod.replay.convert;

import dev.synod.engine.State;
import dev.synod.engine.model.Plan;
import dev.synod.replay.messages.Network;
import dev.synod.replay.messages.SendCheck;
import dev.synod.replay.search.InitialStates;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.trace.SentMessage;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Writes the part of a module for stock TLC that checks the logged messages. The rule is written in TLA+ a second time,
 * in the resource {@code sends.txt}, so that TLC and the replay check each other. Only the shapes of the networks, and
 * which actions may replace or lose a message, come from the replay.
 */
@NullMarked
final class SendsText {
    private final List<Network> networks;
    private final List<String> notes;
    private final Function<TraceEvent, List<Plan>> plans;

    private SendsText(List<Network> networks, List<String> notes, Function<TraceEvent, List<Plan>> plans) {
        this.plans = plans;
        this.networks = networks;
        this.notes = notes;
    }

    /**
     * Finds the networks of some traces.
     *
     * @throws SpecException if two of them name different networks, or one that the specification does not have
     */
    static SendsText of(List<LoggedTrace> traces, Function<TraceHeader, LoadedSpecification> load) {
        List<LoggedTrace> checked = traces.stream().filter(trace -> !trace.header().networks().isEmpty()).toList();
        List<String> notes = new ArrayList<>();
        for (LoggedTrace trace : traces) {
            if (trace.header().networks().isEmpty() && trace.events().stream().anyMatch(event -> !event.sent().isEmpty())) {
                throw new SpecException(trace.name() + ": the events have sent messages, and the header names no network. Name the "
                        + "specification's variable under \"network\"");
            }
        }
        if (checked.isEmpty()) {
            return new SendsText(List.of(), notes, event -> List.of());
        }
        TraceHeader header = checked.get(0).header();
        LoadedSpecification specification = load.apply(header);
        SendCheck check = new SendCheck(specification, header);
        for (LoggedTrace trace : checked) {
            if (!settings(trace.header()).equals(settings(header))
                    || !new SendCheck(specification, trace.header()).expressions().equals(check.expressions())) {
                throw new SpecException(trace.name() + ": the network differs from that of " + checked.get(0).name()
                        + ". One module holds only traces with the same network");
            }
        }
        List<State> initial = new InitialStates(specification, header).states();
        (initial.isEmpty() ? specification.initial() : initial).stream().limit(1).forEach(check::begin);
        if (check.networks().stream().anyMatch(Network::isAddressedByStep)) {
            throw new SpecException(checked.get(0).name() + ": a module for TLC cannot express addressees that depend on the state or "
                    + "the step. Validate it with synod replay");
        }
        notes.addAll(check.notes());
        SendsText text = new SendsText(check.networks(), notes, event -> event.action() == null ? specification.plans()
                : Objects.requireNonNullElse(specification.named(event.action()), specification.plans()));
        List<String> weaker = checked.stream().flatMap(trace -> trace.events().stream()).filter(text::isWeaker)
                .map(event -> Objects.requireNonNullElse(event.action(), "unnamed actions")).distinct().toList();
        if (!weaker.isEmpty()) {
            notes.add("TLC compares only the states, so it may accept messages that synod replay rejects in steps that take and add, or "
                    + "lose, messages: " + String.join(", ", weaker));
        }
        return text;
    }

    private boolean isWeaker(TraceEvent event) {
        return loses(event) || networks.stream().anyMatch(network -> replaces(event, network));
    }

    /** Returns how the networks are read. Excluded variables matter only through the one that is left. */
    private static List<List<?>> settings(TraceHeader header) {
        return header.networks().stream().<List<?>>map(network -> List.of(network.addressee(), network.depth(),
                network.kind(), network.view(), network.drops())).toList();
    }

    /** Returns whether the module checks messages. */
    boolean isOn() {
        return !networks.isEmpty();
    }

    /** Returns warnings about messages that are not checked. */
    List<String> notes() {
        return notes;
    }

    /** Returns the messages of an event as a sequence, with one element for each addressee. */
    static String sent(TraceEvent event, TlaText text) {
        List<String> copies = new ArrayList<>();
        for (SentMessage sent : event.sent()) {
            String message = ", m |-> " + text.of(sent.message()) + "]";
            if (sent.to().isEmpty()) {
                copies.add("[to |-> << >>" + message);
            }
            sent.to().forEach(node -> copies.add("[to |-> <<" + text.of(node) + ">>" + message));
        }
        return "<<" + String.join(", ", copies) + ">>";
    }

    /** Returns a sequence that says for each network whether the action of an event may take a message and add an equal one. */
    String replaces(TraceEvent event) {
        return networks.stream().map(network -> truth(replaces(event, network))).collect(Collectors.joining(", ", "<<", ">>"));
    }

    private boolean replaces(TraceEvent event, Network network) {
        return plans.apply(event).stream().anyMatch(network::mayReplaceIn);
    }

    /** Returns whether the action of an event sends to a network that drops messages. */
    boolean loses(TraceEvent event) {
        return networks.stream().anyMatch(network -> plans.apply(event).stream().anyMatch(network::mayLoseIn));
    }

    /**
     * Returns the definitions up to {@code Trace_Sends}, which is true of a step whose messages are the logged ones.
     */
    String definitions() {
        StringBuilder own = new StringBuilder();
        List<String> shapes = new ArrayList<>();
        String addressee = "FALSE";
        String channels = "<< >>";
        for (int k = 1; k <= networks.size(); k++) {
            Network network = networks.get(k - 1);
            own.append("Trace_View_").append(k).append("(network_) ==\n")
                    .append(network.declared().view().orElse("network_"))
                    .append("\nTrace_Whole_").append(k).append(" ==\n").append(network.expression())
                    .append("\nTrace_Network_%1$d == Trace_View_%1$d(Trace_Whole_%1$d)\n".formatted(k));
            if (network.declared().addressee().isPresent()) {
                own.append("Trace_To_").append(k).append("(m) ==\n").append(network.declared().addressee().get())
                        .append('\n');
                addressee = "IF Trace_k = %1$d THEN Trace_To_%1$d(Trace_m) ELSE %2$s".formatted(k, addressee);
            }
            channels = "Trace_Cat(%2$s, Trace_Channels(%1$d, 0, << >>, <<Trace_Network_%1$d>>, Trace_Network_%1$d'))"
                    .formatted(k, channels);
            shapes.add(shape(network));
        }
        own.append("Trace_Networks == <<").append(String.join(", ", shapes)).append(">>")
                .append("\nTrace_Addressee(Trace_k, Trace_m) == ").append(addressee).append('\n');
        return template().replace("@CHANNELS@", channels).replace("@NETWORKS@", own);
    }

    private static String shape(Network network) {
        String fields = network.fieldKeys().stream().map(SendsText::truth).collect(Collectors.joining(", "));
        return "[fields |-> <<" + fields + ">>, sets |-> " + truth(network.hasOnlySets())
                + ", bags |-> " + truth(network.hasBags())
                + ", addressed |-> " + truth(network.declared().addressee().isPresent()) + "]";
    }

    static String truth(boolean value) {
        return value ? "TRUE" : "FALSE";
    }

    private static String template() {
        try (InputStream in = Objects.requireNonNull(SendsText.class.getResourceAsStream("sends.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
