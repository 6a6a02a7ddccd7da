package dev.synod.course.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.audit.observe.Claim;
import dev.synod.audit.observe.ObservedSpec;
import dev.synod.audit.observe.RunStates;
import dev.synod.audit.observe.SafetyGoal;
import dev.synod.audit.observe.SimulatedMoves;
import dev.synod.audit.steps.StepCheck;
import dev.synod.engine.model.ModuleSource;
import dev.synod.explore.Schedule;
import dev.synod.explore.drive.Driver;
import dev.synod.explore.drive.SpecBehaviour;
import dev.synod.explore.explorer.Exploration;
import dev.synod.explore.explorer.Explorer;
import dev.synod.files.Json;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.Action;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Policy;
import dev.synod.runtime.Step;
import dev.synod.runtime.Turn;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.system.Options;
import dev.synod.runtime.system.SmallModel;
import dev.synod.runtime.trace.StepEvent;
import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.Sets;
import dev.synod.web.step.Session;
import dev.synod.web.step.StepTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;

/** All users of the translation of states accept a network whose messages are in several variables. */
@NullMarked
class SplitNetworkTest {
    private static final String MODULE = """
            ---- MODULE Calls ----
            CONSTANT Node
            VARIABLES called, calls, answers
            Message(kind, p) == [type |-> kind, from |-> p]
            With(set, m) == set \\cup {m}
            Init == called = [p \\in Node |-> FALSE] /\\ calls = {} /\\ answers = {}
            Call(p) == /\\ ~called[p] /\\ called' = [called EXCEPT ![p] = TRUE]
                       /\\ calls' = With(calls, Message("Calling", p)) /\\ UNCHANGED answers
            Answer(p, m) == %s /\\ UNCHANGED <<called, calls>>
            Hear(p, m) == /\\ m.from = p /\\ called[p] /\\ called' = [called EXCEPT ![p] = FALSE]
                          /\\ UNCHANGED <<calls, answers>>
            Next == \\E p \\in Node :
                Call(p) \\/ (\\E m \\in calls : Answer(p, m)) \\/ (\\E m \\in answers : Hear(p, m))
            Spec == Init /\\ [][Next]_<<called, calls, answers>>
            ====
            """;
    private static final String PLAIN = "answers' = With(answers, Message(\"Answered\", m.from))";
    /** The same step, in which the type of the new message cannot be read off the assignment. */
    private static final String OPAQUE = "\\E a \\in {Message(\"Answered\", m.from)} : answers' = With(answers, a)";
    private static final String WRONG = "answers' = With(answers, Message(\"Answered\", p))";
    private static final Provider CALLS = new Provider();

    private final Ensemble<Caller, Message> ensemble = Simulation.of(CALLS).nodes(2).ensemble();

    @TempDir
    private Path folder;

    public record Caller(boolean called) {}

    public sealed interface Message {}

    public record Calling(NodeId from) implements Message {}

    public record Answered(NodeId from) implements Message {}

    /** Each node answers every call, and may call again when it hears an answer. */
    public static class Calls extends Machine<Caller, Message> {
        Calls(NodeId self, List<NodeId> nodes) {
            super(self, nodes);
        }

        @Override
        public Caller initial() {
            return new Caller(false);
        }

        @Override
        public Map<String, Object> constants() {
            return Map.of("Node", Sets.copyOf(nodes()));
        }

        @Action
        protected Step<Caller> call(Caller p) {
            return p.called() ? disabled() : to(new Caller(true)).send(nodes(), new Calling(self()));
        }

        @Action
        protected Step<Caller> answer(Caller p, Calling m) {
            return to(p).send(m.from(), new Answered(m.from()));
        }

        @Action
        protected Step<Caller> hear(Caller p, Answered m) {
            return p.called() && m.from().equals(self()) ? to(new Caller(false)) : disabled();
        }
    }

    private static final class Provider implements AlgorithmProvider<Caller, Message> {
        @Override
        public String name() {
            return "calls";
        }

        @Override
        public String spec() {
            return "Calls";
        }

        @Override
        public List<NodeId> nodes(int count) {
            return NodeId.numbered("n", count);
        }

        @Override
        public Machine<Caller, Message> machine(NodeId self, List<NodeId> nodes, Options options) {
            return new Calls(self, nodes);
        }

        @Override
        public List<String> policies() {
            return List.of("eager");
        }

        @Override
        public Policy<Caller> policy(String name, Machine<Caller, Message> machine, Options options) {
            return new Policy<>() {
                @Override
                public void start(Turn<Caller> turn) {
                    turn.take("Call");
                }

                @Override
                public void received(Turn<Caller> turn, Record message) {
                    if (message instanceof Calling) {
                        turn.take("Answer", message);
                    }
                }

                @Override
                public void timeout(Turn<Caller> turn) {}
            };
        }

        @Override
        public boolean done(Collection<Caller> states) {
            return false;
        }
    }

    private Path module(String answer) throws IOException {
        return Files.writeString(folder.resolve("Calls.tla"), MODULE.formatted(answer));
    }

    @ParameterizedTest
    @ValueSource(strings = {PLAIN, OPAQUE, WRONG})
    void theExplorerComparesTheUnion(String answer) throws IOException, InterruptedException {
        module(answer);
        Exploration explored = Explorer.of(CALLS, new SpecFolders(List.of(folder))).tlc(false)
                .model(new SmallModel(2, Map.of(), Map.of(), List.of())).run();

        assertThat(explored.outcome() == Exploration.Outcome.EQUAL).as(explored.reason())
                .isEqualTo(!answer.equals(WRONG));
    }

    @Test
    void theDriverFollowsABehaviour() throws IOException {
        Path behaviour = Files.writeString(folder.resolve("behaviour.tla"), """
                STATE_1 ==
                /\\ called = (n1 :> FALSE @@ n2 :> FALSE)
                /\\ calls = {}
                /\\ answers = {}

                STATE_2 ==
                /\\ called = (n1 :> TRUE @@ n2 :> FALSE)
                /\\ calls = {[type |-> "Calling", from |-> n1]}
                /\\ answers = {}

                STATE_3 ==
                /\\ called = (n1 :> TRUE @@ n2 :> FALSE)
                /\\ calls = {[type |-> "Calling", from |-> n1]}
                /\\ answers = {[type |-> "Answered", from |-> n1]}

                ====
                """);

        assertThat(Driver.drive(SpecBehaviour.read(behaviour), ensemble).performed()).hasSize(2);
    }

    private StepCheck.Result comparedSteps(String answer) throws IOException {
        StepCheck<?, ?> check = new StepCheck<>(CALLS, new StepCheck.Specification(module(answer)), false);
        check.simulated(new Schedule(2, FaultPlan.NONE, "eager", 1, 10), 2);
        return check.result();
    }

    @Test
    void theAuditComparesStepsOrSaysWhyNot() throws IOException {
        StepCheck.Result same = comparedSteps(PLAIN);

        assertThat(same.unsupported()).isEmpty();
        assertThat(same.notCompared()).isEmpty();
        assertThat(same.difference()).isEmpty();
        assertThat(comparedSteps(WRONG).difference()).anyMatch(line -> line.contains("a different effect"));
        assertThat(comparedSteps(OPAQUE).unsupported()).get().asString().contains("[calls, answers]");
    }

    @ParameterizedTest
    @ValueSource(strings = {PLAIN, OPAQUE})
    void theStepperTakesTheStepsOfTheCode(String answer) throws IOException {
        module(answer);
        Session session = new Session(new StepTarget.Algorithm(ensemble, new StepTarget.Options(null, null, null,
                new SpecFolders(List.of(folder)), List.of(), List.of(), null, Map.of(), null)));
        ObjectMapper json = Json.MAPPER;
        for (String action : List.of("Call", "Answer")) {
            JsonNode choices = session.execute(json.valueToTree(Map.of("command", "view", "filter", action)))
                    .at("/view/choices");
            session.execute(json.valueToTree(
                    Map.of("command", "take", "list", choices.get("list"), "index", choices.at("/items/0/index"))));
        }
        JsonNode result = session.execute(json.valueToTree(
                Map.of("command", "evaluate", "text", "<<{m.type : m \\in calls}, {m.type : m \\in answers}>>")));

        assertThat(result.path("value").asString()).as("%s", result).isEqualTo("<<{\"Calling\"}, {\"Answered\"}>>");
    }

    @Test
    void theGraderEvaluatesFormulasOnEachVariable() throws IOException {
        List<String> formulas = List.of("\\A m \\in answers : Message(\"Calling\", m.from) \\in calls", "answers = {}");
        ObservedSpec spec = new ObservedSpec(ModuleSource.of(module(PLAIN), List.of()), ensemble, formulas);
        List<Claim> claims = spec.claims(formulas);
        RunStates states = new RunStates(spec, ensemble, claims);
        List<StepEvent<?>> events = new ArrayList<>();
        Simulation.of(CALLS).nodes(2).seed(1).steps(10).record(events::add);

        assertThat(claims).allMatch(claim -> states.unobserved(claim).isEmpty());
        assertThat(new SafetyGoal(states, claims).after(SimulatedMoves.of(ensemble, events, true)))
                .contains("answers = {}");

        ObservedSpec opaque = new ObservedSpec(ModuleSource.of(module(OPAQUE), List.of()), ensemble, formulas);
        List<Claim> unseen = opaque.claims(formulas);
        assertThat(new RunStates(opaque, ensemble, unseen).unobserved(unseen.get(1))).contains("answers");
    }
}
