package tlc2.tool.liveness;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import tlc2.TLCGlobals;
import tlc2.tool.Action;
import tlc2.tool.ITool;
import tlc2.tool.ModelChecker;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.coverage.CostModel;

/**
 * Searches the states that TLC has explored for one behavior that satisfies the specification's temporal conjuncts.
 *
 * <p>This is Couvreur's on-the-fly emptiness check: a depth-first search merges strongly connected components and stops as soon as one
 * satisfies the conditions. If the specification is machine closed, the first terminal component does, so the search is usually short.
 */
@NullMarked
final class FairBehaviors {
    private static final int FINISHED = -1;

    private final ITool tool;
    private final OrderOfSolution conditions;
    /** The action checks that every step of a cycle must pass. */
    private final int[] required;
    /** A step's bits are its action checks, then the state checks of its source, then the tableau's promises. */
    private final int stateBits;
    private final int promiseBits;
    private final Map<Key, Integer> numbers = new HashMap<>();
    private final Deque<Node> starts = new ArrayDeque<>();
    private final Deque<Frame> path = new ArrayDeque<>();
    private final Deque<Key> open = new ArrayDeque<>();
    private final Deque<Component> components = new ArrayDeque<>();

    private record Key(long state, int tableauIndex) {
    }

    private record Node(TLCState state, Key key) {
    }

    private record Frame(Node node, int number, BitSet own, Deque<Node> successors) {
    }

    /** A strongly connected set of nodes: its first node, the step into it, and the checks that some and all steps inside pass. */
    private record Component(int root, BitSet entry, BitSet some, BitSet all) {
        void add(BitSet passedBySome, BitSet passedByAll) {
            some.or(passedBySome);
            all.and(passedByAll);
        }
    }

    private FairBehaviors(ITool tool, OrderOfSolution conditions, int[] required) {
        this.tool = tool;
        this.conditions = conditions;
        this.required = required;
        this.stateBits = conditions.getCheckAction().length;
        this.promiseBits = stateBits + conditions.getCheckState().length;
    }

    /** Returns whether some behavior of the explored model satisfies the specification. */
    static boolean exist(ITool tool) throws IOException {
        if (tool.getTemporals().length == 0) {
            return true;
        }
        // The steps of this search must not be counted in the model's coverage.
        IdentityHashMap<Action, CostModel> costs = new IdentityHashMap<>();
        Arrays.stream(tool.getActions()).forEach(action -> costs.put(action, action.cm));
        for (int at = 0; at < tool.getInitStateSpec().size(); at++) {
            Action init = tool.getInitStateSpec().elementAt(at);
            costs.put(init, init.cm);
        }
        costs.keySet().forEach(action -> action.cm = CostModel.DO_NOT_RECORD);
        try {
            return anyIsFair(tool);
        } finally {
            costs.forEach((action, model) -> action.cm = model);
        }
    }

    private static boolean anyIsFair(ITool tool) throws IOException {
        ITool withoutProperties = (ITool) Proxy.newProxyInstance(ITool.class.getClassLoader(), new Class<?>[] {ITool.class},
                (proxy, method, arguments) -> method.getName().equals("getImpliedTemporals") ? new Action[0]
                        : method.invoke(tool, arguments));
        for (OrderOfSolution conditions : Liveness.processLiveness(withoutProperties)) {
            if (new FairBehaviors(tool, conditions, new int[0]).search()) {
                return true;
            }
            // Under strong fairness a part of a component may be fair although the whole is not.
            for (PossibleErrorModel disjunct : conditions.getPems()) {
                if (disjunct.EAAction.length > 0 && new FairBehaviors(tool, conditions, disjunct.EAAction).search()) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean search() throws IOException {
        StateVec initial = tool.getInitStates();
        for (int at = 0; at < initial.size(); at++) {
            TLCState state = initial.elementAt(at);
            if (isExplored(state)) {
                pair(state, -1, starts);
            }
            while (!starts.isEmpty()) {
                Node start = starts.pop();
                if (!numbers.containsKey(start.key()) && searchFrom(start)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean searchFrom(Node start) throws IOException {
        enter(start, new BitSet());
        while (!path.isEmpty()) {
            Frame frame = path.element();
            Node next = frame.successors().poll();
            if (next == null) {
                leave();
                continue;
            }
            Integer number = numbers.get(next.key());
            if (number != null && number == FINISHED) {
                continue;
            }
            BitSet step = (BitSet) frame.own().clone();
            set(step, 0, conditions.checkAction(tool, frame.node().state(), next.state()));
            if (!has(step, 0, required)) {
                starts.add(next);
            } else if (number == null) {
                enter(next, step);
            } else if (isFair(merge(number, step))) {
                return true;
            }
        }
        return false;
    }

    private void enter(Node node, BitSet step) throws IOException {
        int number = numbers.size();
        numbers.put(node.key(), number);
        open.push(node.key());
        BitSet all = new BitSet();
        all.set(0, stateBits);
        components.push(new Component(number, step, new BitSet(), all));
        BitSet own = new BitSet();
        set(own, stateBits, conditions.checkState(tool, node.state()));
        LNEven[] promises = conditions.getPromises();
        for (int at = 0; at < promises.length; at++) {
            own.set(promiseBits + at, conditions.getTableau().getNode(node.key().tableauIndex()).getPar().isFulfilling(promises[at]));
        }
        path.push(new Frame(node, number, own, successors(node, number)));
    }

    private void leave() {
        Frame frame = path.pop();
        if (components.element().root() == frame.number()) {
            components.pop();
            Key key;
            do {
                key = open.pop();
                numbers.put(key, FINISHED);
            } while (!key.equals(frame.node().key()));
        }
    }

    /** Merges the components on the cycle that a step back to an open node closes. */
    private Component merge(int target, BitSet step) {
        while (components.element().root() > target) {
            Component inner = components.pop();
            components.element().add(inner.some(), inner.all());
            components.element().add(inner.entry(), inner.entry());
        }
        components.element().add(step, step);
        return components.element();
    }

    /** Returns whether a behavior that takes every step of the component infinitely often satisfies the conditions. */
    private boolean isFair(Component component) {
        return component.some().nextClearBit(promiseBits) >= promiseBits + conditions.getPromises().length
                && Arrays.stream(conditions.getPems()).anyMatch(disjunct -> has(component.all(), 0, disjunct.EAAction)
                        && has(component.some(), 0, disjunct.AEAction) && has(component.some(), stateBits, disjunct.AEState));
    }

    /** Returns the stuttering step and then the others, rotated so that the search does not always favor the same action. */
    private Deque<Node> successors(Node node, int rotation) throws IOException {
        List<TLCState> states = new ArrayList<>();
        for (Action action : tool.getActions()) {
            StateVec found = tool.getNextStates(action, node.state());
            for (int at = 0; at < found.size(); at++) {
                TLCState state = found.elementAt(at);
                if (isExplored(state) && tool.isInActions(node.state(), state)) {
                    states.add(state);
                }
            }
        }
        Collections.rotate(states, rotation);
        Deque<Node> nodes = new ArrayDeque<>();
        pair(node.state(), node.key().tableauIndex(), nodes);
        states.forEach(state -> pair(state, node.key().tableauIndex(), nodes));
        return nodes;
    }

    /** Asks TLC's set of fingerprints instead of the constraints, which may depend on the depth of TLC's own search. */
    private static boolean isExplored(TLCState state) throws IOException {
        return ((ModelChecker) TLCGlobals.mainChecker).theFPSet.contains(state.fingerPrint());
    }

    /** Pairs a state with each consistent successor of a tableau node; a negative index stands for the tableau's start. */
    private void pair(TLCState state, int from, Deque<Node> nodes) {
        if (!conditions.hasTableau()) {
            nodes.add(new Node(state, new Key(state.fingerPrint(), 0)));
            return;
        }
        TBGraph tableau = conditions.getTableau();
        int count = from < 0 ? tableau.getInitCnt() : tableau.getNode(from).nextSize();
        for (int at = 0; at < count; at++) {
            TBGraphNode next = from < 0 ? tableau.getNode(at) : tableau.getNode(from).nextAt(at);
            if (next.isConsistent(state, tool)) {
                nodes.add(new Node(state, new Key(state.fingerPrint(), next.getIndex())));
            }
        }
    }

    private static void set(BitSet bits, int offset, boolean[] values) {
        for (int at = 0; at < values.length; at++) {
            bits.set(offset + at, values[at]);
        }
    }

    private static boolean has(BitSet bits, int offset, int[] indexes) {
        return Arrays.stream(indexes).allMatch(index -> bits.get(offset + index));
    }
}
