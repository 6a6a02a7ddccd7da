package dev.synod.replay;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tlc2.tool.Action;
import tlc2.tool.EvalControl;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.impl.TupleValue;
import util.SimpleFilenameToStream;
import util.ToolIO;
import util.UniqueString;

/**
 * Asks TLC for the values and successors of definitions in the module Differential. It needs a class loader of its own because TLC's order
 * of strings, and so its CHOOSE, depends on everything that it has parsed.
 */
public final class TlcAnswers {
    private final Tool tool;
    private final List<String> variables;

    private TlcAnswers(Path folder, List<String> variables) {
        this.tool = new FastTool("Differential", "Differential", new SimpleFilenameToStream(folder.toString()));
        this.variables = variables;
    }

    /** Returns the printed answer for each name that TLC can evaluate. */
    public static Map<String, String> of(Path folder, List<String> variables, Set<String> names) {
        ToolIO.out = new PrintStream(OutputStream.nullOutputStream());
        TlcAnswers tlc = new TlcAnswers(folder, variables);
        Map<String, String> answers = new LinkedHashMap<>();
        for (String name : names) {
            try {
                answers.put(name, name.startsWith("A") ? tlc.successors(name) : tlc.value(name));
            } catch (RuntimeException | StackOverflowError e) {
                // The test bounds the number of unanswered questions.
            }
        }
        return answers;
    }

    private IValue evaluated(String name, TLCState now, TLCState next) {
        IValue value = tool.eval(tool.getRootModule().getOpDef(name).getBody(), Context.Empty, now, next, EvalControl.Clear);
        value.deepNormalize();
        return value;
    }

    private TLCState state(String name) {
        TupleValue values = (TupleValue) evaluated(name, TLCState.Empty, TLCState.Empty);
        TLCState state = TLCState.Empty.createEmpty();
        int i = 0;
        for (String variable : variables) {
            state = state.bind(UniqueString.uniqueStringOf(variable), values.elems[i++]);
        }
        return state;
    }

    private String value(String name) {
        return evaluated(name, state("Before" + name), state("After" + name)).toString();
    }

    private String successors(String name) {
        Action action = new Action(tool.getRootModule().getOpDef(name).getBody(), Context.Empty);
        StateVec found = tool.getNextStates(action, state("Before" + name));
        return IntStream.range(0, found.size()).mapToObj(i -> evaluated("All", found.elementAt(i), TLCState.Empty).toString())
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
