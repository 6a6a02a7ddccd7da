package tlc2.tool.impl;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.EvalControl;
import tlc2.tool.TLCState;
import tlc2.tool.coverage.CostModel;
import tlc2.util.Context;
import tlc2.value.impl.Value;

/**
 * The constant definitions that TLC would evaluate while it loads a module, used or not. Here each is evaluated only when an expression
 * that the replay needs refers to it.
 */
@NullMarked
final class DeferredConstants {
    /** The bodies that are not evaluated yet, in TLC's order, which has a definition before its uses. */
    private final List<SemanticNode> bodies = new ArrayList<>();
    private final Set<SemanticNode> deferred = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<SemanticNode> visited = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Notes the body of a definition that TLC wants to evaluate. */
    void defer(SemanticNode body) {
        if (deferred.add(body)) {
            bodies.add(body);
        }
    }

    boolean contains(SemanticNode body) {
        return deferred.contains(body);
    }

    /** Evaluates the definitions that some expressions or definitions reach, and stores their values where TLC looks them up. */
    synchronized void evaluate(Tool tool, int toolId, List<? extends SemanticNode> roots) {
        IdentityHashMap<SemanticNode, List<OpDefNode>> reached = reached(tool, roots);
        for (SemanticNode body : reached.isEmpty() ? List.<SemanticNode>of() : bodies) {
            List<OpDefNode> definitions = reached.get(body);
            if (definitions != null) {
                try {
                    Value value = tool.eval(body, Context.Empty, TLCState.Empty, TLCState.Empty, EvalControl.Clear,
                            CostModel.DO_NOT_RECORD);
                    value.deepNormalize();
                    definitions.forEach(definition -> definition.setToolObject(toolId, value));
                } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
                    // As in TLC: the definition stays as it is, and fails where its value is needed.
                }
            }
        }
    }

    private IdentityHashMap<SemanticNode, List<OpDefNode>> reached(Tool tool, List<? extends SemanticNode> roots) {
        IdentityHashMap<SemanticNode, List<OpDefNode>> reached = new IdentityHashMap<>();
        Deque<SemanticNode> open = new ArrayDeque<>(roots);
        while (!open.isEmpty()) {
            SemanticNode node = open.pop();
            if (!visited.add(node)) {
                continue;
            }
            if (node instanceof OpDefNode definition && deferred.contains(definition.getBody())) {
                reached.computeIfAbsent(definition.getBody(), body -> new ArrayList<>()).add(definition);
            }
            SymbolNode used = node instanceof OpApplNode application ? application.getOperator()
                    : node instanceof OpArgNode argument ? argument.getOp() : null;
            if (used != null && tool.lookup(used, Context.Empty, false) instanceof OpDefNode definition) {
                open.push(definition);
            }
            SemanticNode[] children = node.getChildren();
            for (int i = 0; children != null && i < children.length; i++) {
                if (children[i] != null) {
                    open.push(children[i]);
                }
            }
        }
        return reached;
    }
}
