package dev.synod.course.submission;

import dev.synod.course.refinement.Comparison;
import dev.synod.course.refinement.Conjuncts;
import dev.synod.course.refinement.Example;
import dev.synod.course.refinement.OwnRun;
import dev.synod.course.sandbox.MachineHost;
import dev.synod.course.sandbox.Wire;
import dev.synod.engine.model.ModuleSource;
import dev.synod.prove.induction.result.InductionResult;
import dev.synod.replay.BoundedSpec;
import dev.synod.replay.Replayer;
import dev.synod.replay.report.TraceText;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecBounds;
import dev.synod.replay.source.SpecConfiguration;
import dev.synod.replay.source.SpecFolders;
import dev.synod.replay.stepping.Stepper;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.text.UnsupportedByToolException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.TraceReader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.IntBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The process in which specifications of submissions are evaluated. TLA+ can neither touch files nor start programs, since
 * {@link AllowedModules} refuses modules that could; but it can compute for ever, and without end. So this process has limits.
 */
public final class SpecificationHost {

    /** Replay traces. */
    static final int REPLAY = 0;
    /** Find all states. */
    static final int GRAPH = 1;
    /** Prove what a proof module states. */
    static final int PROVE = 2;
    /** Find which of some theorems a module proves. */
    static final int CLAIMS = 3;
    /** Compare two specifications through their mappings. */
    static final int COMPARE = 4;
    /** Name the conjuncts of a specification that no run can test. */
    static final int UNGRADED = 5;
    /** Check a model. */
    static final int CHECK = 6;
    /** Say how a submitted module changes the given one that extends it. */
    static final int CHANGES = 7;

    private final Map<Path, ModuleSource> sources = new LinkedHashMap<>();

    private SpecificationHost() {
    }

    /** Answers until its input ends. */
    public static void main(String[] arguments) throws IOException {
        PrintStream out = System.out;
        // A specification may print.
        System.setOut(new PrintStream(OutputStream.nullOutputStream()));
        SpecificationHost host = new SpecificationHost();
        Wire.answer(System.in, out, host::answer);
    }

    private byte[] answer(byte[] question) {
        try (DataInputStream in = Wire.open(question)) {
            return switch (in.readUnsignedByte()) {
                case REPLAY -> replayed(in);
                case GRAPH -> explored(in);
                case CLAIMS -> claimed(in);
                case COMPARE -> compared(in);
                case UNGRADED -> ungraded(in);
                case CHECK -> checked(in);
                case CHANGES -> changes(in);
                default -> proved(in);
            };
        } catch (OutOfMemoryError e) {
            Runtime.getRuntime().halt(MachineHost.OUT_OF_MEMORY);
            throw e;
        } catch (Exception | StackOverflowError e) {
            String why = e instanceof StackOverflowError ? "a recursive definition does not terminate" : String.valueOf(e.getMessage());
            return Wire.frame(out -> {
                out.writeBoolean(false);
                out.writeBoolean(e instanceof UnsupportedByToolException);
                Wire.text(out, why);
            });
        }
    }

    private byte[] replayed(DataInputStream in) throws IOException {
        Path folder = Path.of(Wire.text(in));
        SpecConfiguration configuration = SpecConfiguration.read(Path.of(Wire.text(in)));
        List<ReplayResult> results = new ArrayList<>();
        SpecFolders specs = new SpecFolders(List.of(folder));
        Set<String> checked = new HashSet<>();
        try (Replayer replayer = Replayer.of(specs).withConfiguration(configuration)) {
            for (int left = in.readInt(); left > 0; left--) {
                Path trace = Path.of(Wire.text(in));
                try (TraceReader reader = TraceReader.of(trace)) {
                    if (checked.add(reader.header().spec())) {
                        AllowedModules.check(specs.module(reader.header().spec()), false);
                    }
                }
                results.add(replayer.replay(trace));
            }
        }
        return Wire.frame(out -> {
            out.writeBoolean(true);
            for (ReplayResult result : results) {
                Wire.text(out, result.verdict().word());
                out.writeLong(result.verdict() instanceof Verdict.Diverged diverged ? diverged.divergence().event().n() : 0);
                write(out, TraceText.of(result, "", false));
            }
        });
    }

    private static byte[] proved(DataInputStream in) throws IOException {
        Duration limit = Duration.ofSeconds(in.readInt());
        Path module = Path.of(Wire.text(in));
        String submitted = ModuleSource.name(Path.of(Wire.text(in)));
        SubmittedProofs.admit(AllowedModules.check(module, true), submitted);
        InductionResult result = SubmittedProofs.whole(module, submitted, limit);
        List<String> story = result.obligations().stream().flatMap(obligation -> obligation.story().stream()).toList();
        return Wire.frame(out -> {
            out.writeBoolean(true);
            Wire.text(out, result.verdict().name());
            write(out, story);
        });
    }

    private static byte[] claimed(DataInputStream in) throws IOException {
        Path module = Path.of(Wire.text(in));
        ResolvedSpec spec = AllowedModules.check(module, true);
        SubmittedProofs.admit(spec, spec.name());
        GradedModule.Claims claims = SubmittedProofs.claims(spec, module, Wire.text(in), texts(in), Duration.ofSeconds(in.readInt()),
                in.readBoolean());
        return Wire.frame(out -> {
            out.writeBoolean(true);
            write(out, List.copyOf(claims.properties()));
            out.writeBoolean(claims.undecided());
            write(out, claims.story());
        });
    }

    private byte[] compared(DataInputStream in) throws IOException {
        ModuleSource submitted = source(Wire.text(in));
        String reference = Wire.text(in);
        Comparison comparison = new Comparison(submitted, Example.read(Path.of(Wire.text(in))));
        Map<Comparison.Check, Comparison.Outcome> outcomes = reference.isEmpty() ? Map.of(Comparison.Check.EXAMPLES, comparison.example())
                : in.readBoolean() ? comparison.along(source(reference), texts(in), in.readInt(), in.readLong())
                : comparison.with(source(reference), texts(in), texts(in), in.readInt(), in.readLong());
        return Wire.frame(out -> {
            out.writeBoolean(true);
            for (Map.Entry<Comparison.Check, Comparison.Outcome> one : outcomes.entrySet()) {
                Wire.text(out, one.getKey().name());
                out.writeBoolean(one.getValue().right());
                out.writeBoolean(one.getValue().decided());
                write(out, one.getValue().story());
                Optional<OwnRun> run = one.getValue().run();
                out.writeBoolean(run.isPresent());
                if (run.isPresent()) {
                    Wire.text(out, run.get().trace());
                    Wire.text(out, run.get().module());
                    Wire.text(out, run.get().configuration());
                }
                Wire.text(out, one.getValue().caveat().name());
                write(out, one.getValue().limits());
            }
        });
    }

    private static byte[] checked(DataInputStream in) throws IOException, InterruptedException {
        SubmittedModel model = SubmittedModel.check(Path.of(Wire.text(in)), Path.of(Wire.text(in)));
        return Wire.frame(out -> {
            out.writeBoolean(true);
            Wire.text(out, model.standing().name());
            Wire.text(out, model.property());
            write(out, model.diagnostic());
            Wire.text(out, model.trace());
        });
    }

    private static byte[] changes(DataInputStream in) throws IOException {
        CompletingModule submitted = new CompletingModule(Path.of(Wire.text(in)), Wire.text(in));
        List<String> changes = submitted.changesTo(Path.of(Wire.text(in)), in.readBoolean());
        return Wire.frame(out -> {
            out.writeBoolean(true);
            write(out, changes);
        });
    }

    private static byte[] ungraded(DataInputStream in) throws IOException {
        ResolvedSpec spec = AllowedModules.check(Path.of(Wire.text(in)), false);
        String name = SpecConfiguration.read(Path.of(Wire.text(in))).specification();
        return Wire.frame(out -> {
            out.writeBoolean(true);
            write(out, Conjuncts.ungraded(spec, name == null ? "Spec" : name));
        });
    }

    /** Returns a module, which is parsed once for all instances. */
    private ModuleSource source(String file) {
        if (sources.size() > 2 && !sources.containsKey(Path.of(file))) {
            sources.clear();
        }
        return sources.computeIfAbsent(Path.of(file), AllowedModules::source);
    }

    private static List<String> texts(DataInputStream in) throws IOException {
        List<String> texts = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            texts.add(Wire.text(in));
        }
        return texts;
    }

    static void write(DataOutputStream out, List<String> story) throws IOException {
        out.writeInt(story.size());
        for (String line : story) {
            Wire.text(out, line);
        }
    }

    private byte[] explored(DataInputStream in) throws IOException {
        Path module = Path.of(Wire.text(in));
        SpecConfiguration configuration = SpecConfiguration.read(Path.of(Wire.text(in)));
        int most = in.readInt();
        boolean steps = in.readBoolean();
        AllowedModules.check(module, false);
        TraceHeader header = TraceHeader.of("").withConstants(configuration.constants());
        try (BoundedSpec spec = BoundedSpec.configured(module, List.of(), header, bounds(configuration), configuration)) {
            Stepper stepper = spec.stepper();
            Map<IntBuffer, Integer> numbers = new LinkedHashMap<>();
            List<int[]> states = new ArrayList<>();
            stepper.initial().stream().filter(stepper::inModel).forEach(state -> add(state, numbers, states));
            int initial = states.size();
            List<int[]> edges = new ArrayList<>();
            for (int from = 0; from < states.size() && states.size() <= most; from++) {
                Set<Integer> next = new LinkedHashSet<>();
                stepper.successors(states.get(from), state -> {
                    if (stepper.inModel(state)) {
                        next.add(add(state, numbers, states));
                    }
                });
                next.remove(from);
                for (int to : next) {
                    edges.add(new int[] {from, to});
                }
            }
            return Wire.frame(out -> {
                out.writeBoolean(true);
                out.writeBoolean(states.size() <= most);
                out.writeInt(states.size());
                if (steps) {
                    write(out, stepper, states, initial, edges);
                }
            });
        }
    }

    private static SpecBounds bounds(SpecConfiguration configuration) {
        if (!configuration.actionConstraints().isEmpty()) {
            throw new IllegalArgumentException("the states of a model with an ACTION_CONSTRAINT are not counted; use a CONSTRAINT");
        }
        return new SpecBounds(Map.of(), List.of(), Map.of(),
                configuration.constraints().isEmpty() ? null : String.join(" /\\ ", configuration.constraints()), List.of());
    }

    private static int add(int[] state, Map<IntBuffer, Integer> numbers, List<int[]> states) {
        return numbers.computeIfAbsent(IntBuffer.wrap(state), key -> {
            states.add(state);
            return states.size() - 1;
        });
    }

    private static void write(DataOutputStream out, Stepper stepper, List<int[]> states, int initial, List<int[]> edges)
            throws IOException {
        List<String> variables = stepper.variables();
        for (int[] state : states) {
            Map<String, Value> values = new LinkedHashMap<>();
            for (int i = 0; i < variables.size(); i++) {
                values.put(variables.get(i), stepper.value(state[i]));
            }
            Wire.value(out, new Value.Rec(values));
        }
        out.writeInt(initial);
        out.writeInt(edges.size());
        for (int[] edge : edges) {
            Stepper.Taken taken = stepper.taken(states.get(edge[0]), states.get(edge[1])).orElseThrow();
            out.writeInt(edge[0]);
            out.writeInt(edge[1]);
            Wire.text(out, taken.action());
            Wire.value(out, new Value.Rec(taken.arguments()));
        }
    }
}
