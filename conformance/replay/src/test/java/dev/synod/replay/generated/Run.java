package dev.synod.replay.generated;

import dev.synod.replay.generated.GeneratedSpec.Action;
import dev.synod.trace.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** A run of a generated specification, line by line. A faulty program may have taken one of its steps. */
@NullMarked
final class Run {
    /** What is wrong with one line. */
    enum Fault {
        NONE,
        /** A variable keeps its value. */
        STALE,
        /** A variable changes as for another argument. */
        VALUE,
        /** The action is not enabled. */
        GUARD,
        /** The argument is -1, which a pattern for digits does not match. */
        NEGATIVE,
        /** The argument has the fraction .5. */
        FRACTION,
        /** The line begins with an action that is not part of Next. */
        SPARE
    }

    /** Which steps a line stands for besides its action. */
    enum Form { PLAIN, LOCKED, ADOPTING, SPARE }

    /** One step of a line, with the state after it. */
    record Step(Action action, Map<Var, Value> after) {}

    /** One line; {@code argument} is as it is logged. */
    record Line(Form form, Action action, Value node, BigDecimal argument, Map<Var, Value> before, List<Step> steps) {
        Map<Var, Value> after() {
            return steps.get(steps.size() - 1).after();
        }

        /** Returns the variables that the line reads or writes. */
        Set<Var> touched() {
            Set<Var> touched = EnumSet.copyOf(action.touched());
            if (form != Form.PLAIN) {
                touched.add(form == Form.LOCKED ? Var.HELD : Var.TERM);
            }
            return touched;
        }

        String name() {
            return form == Form.PLAIN ? action.name() : form.name().toLowerCase(Locale.ROOT) + action.name();
        }
    }

    final GeneratedSpec spec;
    final Map<Var, Value> initial;
    final boolean midRun;
    final boolean severalSteps;
    final List<Line> lines = new ArrayList<>();
    final Fault fault;
    /** The variables that the log must give for the fault to show. */
    final Set<Var> evidence = EnumSet.noneOf(Var.class);
    private final Random random;
    private final String pick;

    Run(GeneratedSpec spec, Random random) {
        this.spec = spec;
        this.random = random;
        pick = random.nextBoolean() ? "ack" : "req";
        fault = random.nextInt(5) < 2 ? Fault.NONE : Fault.values()[1 + random.nextInt(Fault.values().length - 1)];
        severalSteps = fault == Fault.SPARE || random.nextBoolean();
        midRun = random.nextInt(3) == 0;
        Map<Var, Value> state = spec.initial();
        for (int i = midRun ? 4 : 0; i > 0; i--) {
            state = line(state, Fault.NONE).after();
        }
        initial = state;
        int length = 1 + random.nextInt(10);
        int faulty = random.nextBoolean() ? length - 1 : random.nextInt(length);
        for (int i = 0; i < length; i++) {
            lines.add(line(state, i == faulty ? fault : Fault.NONE));
            state = lines.get(i).after();
        }
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private Line line(Map<Var, Value> state, Fault wrong) {
        long u = 1 + random.nextInt(GeneratedSpec.MOST_U);
        List<Map.Entry<Action, Value>> all = spec.actions.stream()
                .flatMap(action -> spec.nodes.stream().map(node -> Map.entry(action, node)))
                .filter(e -> !e.getKey().touched().contains(Var.OWN) || spec.servers.contains(e.getValue())).toList();
        List<Map.Entry<Action, Value>> fitting = all.stream()
                .filter(e -> spec.isEnabled(e.getKey(), e.getValue(), u, state) != (wrong == Fault.GUARD)).toList();
        Map.Entry<Action, Value> chosen = any(fitting.isEmpty() ? all : fitting);
        Action action = chosen.getKey();
        Value node = chosen.getValue();
        Form form = severalSteps ? any(List.of(Form.PLAIN, Form.LOCKED, Form.ADOPTING)) : Form.PLAIN;
        form = wrong == Fault.SPARE ? Form.SPARE : form;
        List<Step> steps = new ArrayList<>();
        Map<Var, Value> now = state;
        for (Action each : actions(form, action, spec.isEnabled(GeneratedSpec.ADOPT, node, u, state))) {
            now = spec.after(each, node, u, pick, now);
            steps.add(new Step(each, now));
        }
        BigDecimal argument = switch (wrong) {
            case NEGATIVE -> BigDecimal.valueOf(-1);
            case FRACTION -> new BigDecimal(u + ".5");
            default -> BigDecimal.valueOf(u);
        };
        Line line = new Line(form, action, node, argument, state, steps);
        Var variable = wrong == Fault.SPARE ? Var.TERM : any(List.copyOf(line.touched()));
        if (variable != Var.PICK && (wrong == Fault.STALE || wrong == Fault.VALUE || wrong == Fault.SPARE)) {
            Map<Var, Value> tampered = new EnumMap<>(now);
            tampered.put(variable, (wrong == Fault.VALUE ? spec.after(action, node, u + 1, pick, state) : state).get(variable));
            steps.set(steps.size() - 1, new Step(steps.get(steps.size() - 1).action(), tampered));
            evidence.add(variable);
        }
        return line;
    }

    private static List<Action> actions(Form form, Action action, boolean mayAdopt) {
        return switch (form) {
            case PLAIN -> List.of(action);
            case LOCKED -> List.of(GeneratedSpec.LOCK, action, GeneratedSpec.UNLOCK);
            case ADOPTING -> mayAdopt ? List.of(GeneratedSpec.ADOPT, action) : List.of(action);
            case SPARE -> List.of(GeneratedSpec.SPARE, action);
        };
    }
}
