package dev.synod.spec.sany;

import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Symbol;
import dev.synod.spec.resolved.Symbol.Bound;
import dev.synod.spec.resolved.Symbol.Declared;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SymbolNode;

/** One instantiation of a module, within the instantiations around it. */
@NullMarked
final class Instance {
    /** The instance around this one; null for the root module. */
    final @Nullable Instance outer;
    final @Nullable ModuleNode module;
    /** The prefix of the names of its definitions, such as {@code I!}. */
    final String prefix;
    /** What replaces each declaration: an expression without free bound symbols, or one of the parameters. */
    final Map<OpDeclNode, Expr> substitution = new LinkedHashMap<>();
    /** The leading parameters of its definitions. They stand for the substituted expressions that have free bound symbols. */
    final List<Bound> parameters = new ArrayList<>();
    /** The indices of those substitutions. */
    final BitSet open = new BitSet();
    /** The substituted variables that the module can mention, which ENABLED binds. */
    final List<OpDeclNode> variables = new ArrayList<>();
    /** The variables that an inner module shares with the modules around it, and that nothing replaces. */
    final Set<Symbol> shared = new HashSet<>();
    final IdentityHashMap<Subst[], Instance> inner = new IdentityHashMap<>();
    final IdentityHashMap<SymbolNode, Definition> definitions = new IdentityHashMap<>();
    private @Nullable Instance uninstantiated;

    Instance(@Nullable Instance outer, @Nullable ModuleNode module, String prefix) {
        this.outer = outer;
        this.module = module;
        this.prefix = prefix;
        if (outer != null) {
            substitution.putAll(outer.substitution);
            parameters.addAll(outer.parameters);
        }
    }

    /** Returns whether the variables are replaced by distinct variables, so that substitution commutes with ENABLED. */
    boolean onlyRenames() {
        Set<Symbol> targets = new HashSet<>(shared);
        for (OpDeclNode variable : variables) {
            if (!(substitution.get(variable) instanceof Expr.Call call && call.symbol() instanceof Declared declared
                    && declared.isVariable() && targets.add(declared))) {
                return false;
            }
        }
        return true;
    }

    /** Returns the same instance with new variables in the place of the substituted ones. */
    Instance withOwnVariables() {
        if (uninstantiated == null) {
            uninstantiated = new Instance(this, module, prefix);
            for (OpDeclNode variable : variables) {
                Declared own = new Declared(prefix + variable.getName(), 0, Level.STATE, true, Nodes.position(variable));
                uninstantiated.substitution.put(variable, Exprs.name(own));
                uninstantiated.variables.add(variable);
            }
        }
        return uninstantiated;
    }
}
