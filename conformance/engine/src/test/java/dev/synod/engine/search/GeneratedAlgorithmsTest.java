package dev.synod.engine.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.engine.model.ModelLoader;
import dev.synod.engine.search.SearchResult.Verdict;
import dev.synod.spec.config.Configuration;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.pluscal.PlusCalModule;
import dev.synod.spec.pluscal.TranslationCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A PlusCal algorithm is refused, or its translation behaves as an interpreter in Java says. */
@Tag("sweep")
class GeneratedAlgorithmsTest {
    private static final int ALGORITHMS = 60;
    private static final int PROCEDURES = 3;
    private static final int DEPTH = 2;
    private static final int PROCESSES = 2;
    private static final int VARIABLES = 3;

    private final long seed = Long.getLong("synod.seed", 1);
    private final Random random = new Random(seed);

    @TempDir
    Path folder;

    private enum Ending { RETURN, TAIL_CALL, LABELLED_RETURN }

    /** Calls one procedure, logs its parameter, and may call another before it returns. At depth 0 it makes only the last call. */
    private record Procedure(int first, boolean jumps, Ending ending, int last) {
    }

    /** Is equal to a bound, or is drawn from the numbers up to that bound. The bound is 1, self, or an earlier variable. */
    private record Variable(boolean isDrawn, int bound) {
        static final int ONE = -2;
        static final int SELF = -1;
    }

    @Test
    void proceduresLogTheirOwnParameters() throws Exception {
        int refused = 0;
        for (int count = 0; count < ALGORITHMS; count++) {
            List<Procedure> procedures = IntStream.range(0, PROCEDURES).mapToObj(_ -> new Procedure(random.nextInt(PROCEDURES + 1),
                    random.nextInt(4) == 0, Ending.values()[random.nextInt(Ending.values().length)], random.nextInt(PROCEDURES + 1)))
                    .toList();
            List<Integer> log = new ArrayList<>();
            interpret(procedures, 0, DEPTH, log);
            String declarations = IntStream.range(0, PROCEDURES).mapToObj(index -> text(procedures.get(index), index))
                    .collect(Collectors.joining());
            String module = """
                    ---- MODULE M ----
                    EXTENDS Integers, Sequences
                    (* --algorithm M {
                    variable log = <<>>;
                    %s
                    procedure P%d(unused = 0) { Leaf: return }
                    { Start: call P0(%d) }
                    } *)
                    Right == pc = "Done" => log = <<%s>>
                    ====
                    """.formatted(declarations, PROCEDURES, DEPTH, log.stream().map(String::valueOf).collect(Collectors.joining(", ")));
            if (isRefused(module)) {
                refused++;
            } else {
                assertThat(search(module, "INVARIANT Right").verdict()).as("seed %d%n%s", seed, module).isEqualTo(Verdict.SAFE);
            }
        }
        assertThat(refused).as("refused with seed %d", seed).isBetween(1, ALGORITHMS - 1);
    }

    private String text(Procedure procedure, int index) {
        // Two procedures may share the name of a label, which the translator then renames.
        String label = random.nextInt(3) == 0 ? "Log" : "Log" + index;
        String jump = procedure.jumps() ? "; goto " + label : "";
        String last = "call P%d(n%d - 1); ".formatted(procedure.last(), index);
        String ending = switch (procedure.ending()) {
            case RETURN -> "return";
            case TAIL_CALL -> last + "return";
            case LABELLED_RETURN -> last + "Back" + index + ": return";
        };
        return """
                procedure P%1$d(n%1$d = 0) {
                  Down%1$d: if (n%1$d < 0) { return } else if (n%1$d > 0) { call P%2$d(n%1$d - 1)%3$s };
                  %4$s: log := Append(log, n%1$d); %5$s
                }
                """.formatted(index, procedure.first(), jump, label, ending);
    }

    private static void interpret(List<Procedure> procedures, int index, int depth, List<Integer> log) {
        if (index == PROCEDURES || depth < 0) {
            return;
        }
        Procedure procedure = procedures.get(index);
        if (depth > 0) {
            interpret(procedures, procedure.first(), depth - 1, log);
        }
        log.add(depth);
        if (procedure.ending() != Ending.RETURN) {
            interpret(procedures, procedure.last(), depth - 1, log);
        }
    }

    @Test
    void eachProcessDrawsFromItsOwnRanges() throws Exception {
        int refused = 0;
        for (int count = 0; count < ALGORITHMS; count++) {
            List<Variable> variables = IntStream.range(0, VARIABLES).mapToObj(this::variable).toList();
            String declarations = IntStream.range(0, VARIABLES).mapToObj(index -> text(variables.get(index), index))
                    .collect(Collectors.joining(", "));
            String module = """
                    ---- MODULE M ----
                    EXTENDS Integers
                    (* --algorithm M { process (Worker \\in 1..%d) variables %s; { Wait: await FALSE } } *)
                    ====
                    """.formatted(PROCESSES, declarations);
            long initialStates = IntStream.rangeClosed(1, PROCESSES).mapToLong(self -> valuations(variables, self, List.of()))
                    .reduce(1, Math::multiplyExact);
            if (isRefused(module)) {
                refused++;
            } else {
                assertThat(search(module, "CHECK_DEADLOCK FALSE").distinct()).as("seed %d%n%s", seed, module).isEqualTo(initialStates);
            }
        }
        assertThat(refused).as("refused with seed %d", seed).isBetween(1, ALGORITHMS - 1);
    }

    /** The translator does not define self in a range, so the parser refuses that. */
    private Variable variable(int index) {
        int bound = random.nextInt(Variable.ONE, index);
        return new Variable(bound != Variable.SELF && random.nextBoolean(), bound);
    }

    private static String text(Variable variable, int index) {
        String bound = switch (variable.bound()) {
            case Variable.ONE -> "1";
            case Variable.SELF -> "self";
            default -> "v" + variable.bound();
        };
        return "v" + index + (variable.isDrawn() ? " \\in 0.." : " = ") + bound;
    }

    private static long valuations(List<Variable> variables, int self, List<Integer> values) {
        if (values.size() == variables.size()) {
            return 1;
        }
        Variable variable = variables.get(values.size());
        int bound = switch (variable.bound()) {
            case Variable.ONE -> 1;
            case Variable.SELF -> self;
            default -> values.get(variable.bound());
        };
        long count = 0;
        for (int value = variable.isDrawn() ? 0 : bound; value <= bound; value++) {
            List<Integer> longer = new ArrayList<>(values);
            longer.add(value);
            count += valuations(variables, self, longer);
        }
        return count;
    }

    private static boolean isRefused(String module) {
        List<Finding> findings = new TranslationCheck("M.tla", PlusCalModule.of(module).orElseThrow()).findings(false);
        return findings.stream().anyMatch(finding -> finding.kind() == FindingKind.WRONG_TRANSLATION);
    }

    private SearchResult search(String module, String statements) throws IOException, InterruptedException {
        Path file = Files.writeString(Files.createTempDirectory(folder, "model").resolve("M.tla"), module);
        Configuration configuration = Configuration.parse("M.cfg", "SPECIFICATION Spec " + statements);
        return ModelSearch.run(ModelLoader.load(file, configuration, List.of()), 1, null, _ -> { });
    }
}
