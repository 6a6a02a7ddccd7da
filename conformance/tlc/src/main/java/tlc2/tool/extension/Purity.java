package tlc2.tool.extension;

import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tla2sany.semantic.ThmOrAssumpDefNode;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.impl.MethodValue;
import tlc2.value.impl.OpRcdValue;
import tlc2.value.impl.OpValue;

/** Decides whether each evaluation of a constant definition gives the same value, and has no effect. In doubt, it does not. */
@NullMarked
final class Purity {
    private static final String STANDARD = "tlc2.module.";
    private static final Set<String> EFFECTS = Set.of("Print", "PrintT", "JavaTime", "TLCGet", "TLCSet");

    private final Tool tool;
    /** The constants to which an instance may give another value. TLC evaluates a substitution with the bindings of its use. */
    private final Set<SymbolNode> parameters = new HashSet<>();
    /** Whether the value of a definition is kept, so that its effects are over. */
    private final Predicate<SymbolNode> isKept;

    Purity(Tool tool, ModuleNode[] modules, Predicate<SymbolNode> isKept) {
        this.tool = tool;
        this.isKept = isKept;
        addParameters(modules);
    }

    private void addParameters(ModuleNode[] modules) {
        for (ModuleNode module : modules) {
            if (module.isInstantiated()) {
                parameters.addAll(List.of(module.getConstantDecls()));
            }
            addParameters(module.getInnerModules());
        }
    }

    /** Returns the value, Java operator or definition that a name stands for; null for an operator of the language. */
    @Nullable Object meaning(SymbolNode name) {
        return name instanceof OpDefNode definition && definition.getBody() == null ? null : tool.lookup(name, Context.Empty, false);
    }

    /** Returns the names in the body of a definition. */
    static Set<SymbolNode> names(OpDefNode definition) {
        Set<SymbolNode> names = new LinkedHashSet<>();
        Deque<SemanticNode> pending = new ArrayDeque<>(List.of(definition));
        while (!pending.isEmpty()) {
            SemanticNode node = pending.removeFirst();
            if (node instanceof OpApplNode application) {
                names.add(application.getOperator());
            } else if (node instanceof OpArgNode argument) {
                names.add(argument.getOp());
            }
            SemanticNode[] parts = node.getChildren();
            for (int index = 0; parts != null && index < parts.length; index++) {
                if (parts[index] != null) {
                    pending.add(parts[index]);
                }
            }
        }
        return names;
    }

    boolean isPure(OpDefNode definition) {
        // A kept value may be a lazy function or set, which goes on drawing. So randomness counts behind it, too.
        return reached(definition, true).stream().noneMatch(name -> isRandom(meaning(name)))
                && reached(definition, false).stream().noneMatch(name -> parameters.contains(name) || name instanceof ThmOrAssumpDefNode
                        || hasEffect(meaning(name)));
    }

    /** Returns whether a definition depends on a variable. TLC's own bound of the level overlooks operators that are arguments. */
    boolean readsVariable(OpDefNode definition) {
        return reached(definition, false).stream().anyMatch(name -> name.getKind() == ASTConstants.VariableDeclKind);
    }

    private Set<SymbolNode> reached(OpDefNode start, boolean throughValues) {
        Set<SymbolNode> reached = new HashSet<>();
        Deque<SymbolNode> pending = new ArrayDeque<>(names(start));
        while (!pending.isEmpty()) {
            SymbolNode name = pending.removeFirst();
            if (!reached.add(name)) {
                continue;
            }
            if (throughValues && isKept.test(name)) {
                pending.addAll(names((OpDefNode) name));
            } else if (meaning(name) instanceof OpDefNode meant) {
                pending.addAll(names(meant));
            }
        }
        return reached;
    }

    private static boolean isRandom(@Nullable Object meaning) {
        return meaning instanceof MethodValue java && method(java).getName().startsWith("Random");
    }

    /** A user's Java operator may do anything. */
    private static boolean hasEffect(@Nullable Object meaning) {
        if (meaning instanceof MethodValue java) {
            Method method = method(java);
            return !method.getDeclaringClass().getName().startsWith(STANDARD) || EFFECTS.contains(method.getName());
        }
        return meaning instanceof OpValue operator && !(operator instanceof OpRcdValue) && !Overrides.isPure(operator);
    }

    private static Method method(MethodValue operator) {
        return (Method) Members.get(MethodValue.class, "md", operator);
    }
}
