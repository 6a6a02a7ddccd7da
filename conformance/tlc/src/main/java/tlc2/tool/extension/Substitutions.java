package tlc2.tool.extension;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.Defns;
import tlc2.tool.impl.SpecProcessor;
import tlc2.tool.impl.Tool;
import tlc2.tool.impl.WorkerValue;
import tlc2.util.Context;
import tlc2.value.IValue;

/**
 * Evaluates each constant substitution {@code C <- Def} once, where {@link Purity} allows it. TLC keeps the value of a constant
 * definition, but evaluates the body of {@code Def} again at each use of {@code C}.
 */
@NullMarked
public final class Substitutions {
    private static final Set<Object> VALUES = Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));

    private final SpecProcessor specification;
    private final Tool tool;
    private final int toolId;
    /** The definitions whose value TLC keeps, if they are constant. */
    private final Set<SymbolNode> keepable = new HashSet<>();
    private final Set<SymbolNode> visited = new HashSet<>();
    private final Set<SymbolNode> kept = new HashSet<>();
    private final Purity purity;

    private Substitutions(SpecProcessor specification) {
        this.specification = specification;
        tool = (Tool) Members.get(SpecProcessor.class, "symbolNodeValueLookupProvider", specification);
        toolId = (Integer) Members.get(SpecProcessor.class, "toolId", specification);
        purity = new Purity(tool, specification.getModuleTbl().getModuleNodes(), kept::contains);
    }

    /** Gives the substituted names their values. Returns null, so that TLC then evaluates the other constant definitions. */
    public static @Nullable Object evaluate(SpecProcessor specification) {
        new Substitutions(specification).evaluateAll();
        return null;
    }

    /** Prepares a constant's value, unless it is that of a substitution. That may be a set which cannot be enumerated. */
    public static IValue initialize(IValue value) {
        return VALUES.contains(value) ? value : Overrides.initialize(value);
    }

    private void evaluateAll() {
        List<SymbolNode> names = new ArrayList<>();
        for (ModuleNode module : specification.getModuleTbl().getModuleNodes()) {
            names.addAll(List.of(module.getConstantDecls()));
            for (OpDefNode definition : module.getOpDefs()) {
                names.add(definition);
                if (hasOneMeaning(module) && hasOneMeaning(definition.getOriginallyDefinedInModuleNode())) {
                    keepable.add(definition);
                }
            }
        }
        for (SymbolNode name : names) {
            if (name.getArity() == 0 && purity.meaning(name) instanceof OpDefNode meant && !meant.equals(name)) {
                visit(name);
            }
        }
    }

    /** An instance may give the parameters of a module other values. */
    private static boolean hasOneMeaning(@Nullable ModuleNode module) {
        return module == null || !module.isInstantiated() || module.getConstantDecls().length + module.getVariableDecls().length == 0;
    }

    /** Evaluates what a name depends on before the name. In TLC's order, a log would be read again for each of its entries. */
    private void visit(SymbolNode name) {
        if (!visited.add(name) || !(purity.meaning(name) instanceof OpDefNode meant)) {
            return;
        }
        Purity.names(meant).forEach(this::visit);
        if (meant.equals(name)) {
            keep(meant);
        } else if (name.getArity() == 0 && purity.isPure(meant)) {
            visit(meant);
            if (kept.contains(meant)) {
                Object value = meant.getToolObject(toolId);
                VALUES.add(value);
                name.setToolObject(toolId, value);
            }
        }
    }

    /** Keeps the value of a definition, on the conditions on which TLC would do so later. */
    private void keep(OpDefNode definition) {
        if (definition.getArity() != 0 || !keepable.contains(definition)
                || definition.getName().toString().equals(System.getProperty(SpecProcessor.LAZY_CONSTANT_OPERATORS))
                || tool.getLevelBound(definition.getBody(), Context.Empty, toolId) != LevelConstants.ConstantLevel
                || purity.readsVariable(definition)) {
            return;
        }
        Object value;
        try {
            value = WorkerValue.demux(tool, definition);
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            // TLC evaluates it again, and reports the error where the value is needed.
            return;
        }
        kept.add(definition);
        definition.setToolObject(toolId, value);
        Defns byName = (Defns) Members.get(SpecProcessor.class, "defns", specification);
        if (definition.equals(byName.get(definition.getName()))) {
            byName.put(definition.getName(), value);
        }
    }
}
