package dev.synod.prove.inference;

import dev.synod.spec.Builtin;
import dev.synod.spec.ModulePrinter;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Symbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Writes an expression on one line for the root module, with new names for its bound variables. */
@NullMarked
final class ExprText {
    private static final Map<String, String> SPELLINGS = Map.of("\\land", "/\\", "\\lor", "\\/", "/=", "#", "\\union", "\\cup",
            "\\intersect", "\\cap", "\\leq", "<=", "\\geq", ">=", "$CartesianProd", "\\X", "\\lnot", "~", "-.", "-");
    private static final Set<String> RELATIONS = Set.of("=", "#", "<", ">", "<=", ">=", "\\in", "\\notin", "\\subseteq");
    private static final Set<String> CONNECTIVES = Set.of("/\\", "\\/", "=>", "\\equiv");
    private static final Set<String> OPERATIONS = Set.of("+", "-", "*", "%", "\\div", "..", "\\cup", "\\cap", "\\");

    private final ResolvedSpec spec;
    private final String stem;
    private final Map<Symbol, String> names;
    private int bound;
    private boolean writable = true;

    /** How tightly an expression binds. Operators of one class are always separated by parentheses. */
    private enum Binding { OPEN, CONNECTIVE, RELATION, OPERATION, CLOSED }

    private record Written(String text, Binding binding) {
    }

    /** Takes the stem of new names, and the texts of the free names. */
    ExprText(ResolvedSpec spec, String stem, Map<Symbol, String> free) {
        this.spec = spec;
        this.stem = stem;
        names = new HashMap<>(free);
    }

    /** Returns a text that can be the operand of any operator; empty if a construct is not supported or a name is not visible. */
    Optional<String> operand(Expr expr) {
        // An implication keeps its parentheses even at the end of a clause, because => is not associative.
        String text = expr.is(Builtin.IMPLIES) ? "(" + above(Binding.OPERATION, expr) + ")" : above(Binding.OPERATION, expr);
        return writable ? Optional.of(text) : Optional.empty();
    }

    private String above(Binding outer, Expr expr) {
        Written inner = written(expr);
        return inner.binding.compareTo(outer) > 0 ? inner.text : "(" + inner.text + ")";
    }

    private String list(List<Expr> all) {
        return all.stream().map(each -> above(Binding.OPEN, each)).collect(Collectors.joining(", "));
    }

    private static Written closed(String text) {
        return new Written(text, Binding.CLOSED);
    }

    private Written unsupported() {
        writable = false;
        return closed("");
    }

    private Written written(Expr expr) {
        if (expr instanceof Expr.Literal literal) {
            return closed(literal.value() instanceof String text ? ModulePrinter.quoted(text) : literal.value().toString());
        } else if (expr instanceof Expr.Call call) {
            return call(call);
        } else if (expr instanceof Expr.Op op) {
            return builtIn(op);
        } else if (expr instanceof Expr.Index index) {
            String function = above(Binding.OPERATION, index.function());
            return closed(index.argument() instanceof Expr.Literal key && key.value() instanceof String field && field.matches("[a-z]\\w*")
                    ? function + "." + field : function + "[" + list(List.of(index.argument())) + "]");
        } else if (expr instanceof Expr.Fields fields) {
            return closed(IntStream.range(0, fields.names().size())
                    .mapToObj(i -> fields.names().get(i) + (fields.set() ? " : " : " |-> ") + above(Binding.OPEN, fields.values().get(i)))
                    .collect(Collectors.joining(", ", "[", "]")));
        }
        return expr instanceof Expr.Bind bind ? binder(bind) : unsupported();
    }

    private Written call(Expr.Call call) {
        String name = call.symbol().name();
        if (names.containsKey(call.symbol())) {
            return closed(names.get(call.symbol()));
        } else if (!call.symbol().equals(spec.names().get(name))) {
            return unsupported();
        } else if (name.matches("[\\w!]+")) {
            return closed(call.arguments().isEmpty() ? name : name + "(" + list(call.arguments()) + ")");
        }
        return operator(name, call.arguments());
    }

    private Written builtIn(Expr.Op op) {
        List<Expr> parts = op.operands();
        return switch (op.operator()) {
            case TRUE, FALSE, BOOLEAN, STRING -> closed(op.operator().symbol());
            case SET -> closed("{" + list(parts) + "}");
            case TUPLE -> closed("<<" + list(parts) + ">>");
            case IF -> new Written("IF " + written(parts.get(0)).text + " THEN " + written(parts.get(1)).text + " ELSE "
                    + written(parts.get(2)).text, Binding.OPEN);
            case AND, OR -> parts.size() == 1 ? written(parts.get(0)) : operator(op.operator().symbol(), parts);
            case NOT, IMPLIES, EQUIVALENT, EQUAL, UNEQUAL, IN, NOT_IN, SUBSET_OF, CUP, CAP, DIFFERENCE, SUBSETS, UNION, DOMAIN, PRODUCT ->
                    operator(op.operator().symbol(), parts);
            default -> unsupported();
        };
    }

    private Written operator(String name, List<Expr> operands) {
        String symbol = SPELLINGS.getOrDefault(name, name);
        if (operands.size() == 1) {
            String text = symbol + (symbol.length() > 1 ? " " : "") + above(Binding.OPERATION, operands.get(0));
            return new Written(text, symbol.equals("~") ? Binding.RELATION : Binding.OPERATION);
        }
        Binding binding = Binding.OPERATION;
        if (CONNECTIVES.contains(symbol)) {
            binding = Binding.CONNECTIVE;
        } else if (RELATIONS.contains(symbol)) {
            binding = Binding.RELATION;
        }
        List<String> texts = new ArrayList<>();
        for (Expr operand : symbol.equals("/\\") ? operands.stream().flatMap(each -> Exprs.conjuncts(each).stream()).toList() : operands) {
            texts.add(above(binding, operand));
        }
        boolean unknown = binding == Binding.OPERATION && !OPERATIONS.contains(symbol);
        return new Written(String.join(" " + symbol + " ", texts), unknown ? Binding.OPEN : binding);
    }

    private Written binder(Expr.Bind bind) {
        List<String> ranges = new ArrayList<>();
        for (Expr.Range range : bind.ranges()) {
            if (range.set() == null || range.tuple()) {
                return unsupported();
            }
            String set = above(Binding.RELATION, range.set());
            range.symbols().forEach(symbol -> names.put(symbol, stem + ++bound));
            ranges.add(range.symbols().stream().map(names::get).collect(Collectors.joining(", ")) + " \\in " + set);
        }
        String bounds = String.join(", ", ranges);
        return switch (bind.binder()) {
            case FOR_ALL -> new Written("\\A " + bounds + " : " + written(bind.body()).text, Binding.OPEN);
            case EXISTS -> new Written("\\E " + bounds + " : " + written(bind.body()).text, Binding.OPEN);
            case FILTER -> closed("{" + bounds + " : " + written(bind.body()).text + "}");
            case IMAGE -> closed("{" + above(Binding.RELATION, bind.body()) + " : " + bounds + "}");
            default -> unsupported();
        };
    }
}
