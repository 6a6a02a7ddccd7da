package dev.synod.spec.sany;

import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.Symbol.Bound;
import dev.synod.spec.resolved.Symbol.Declared;
import java.lang.reflect.Field;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.APSubstInNode;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.AtNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.InstanceNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.NonLeafProofNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tla2sany.semantic.ThmOrAssumpDefNode;
import tla2sany.st.Location;
import tla2sany.st.TreeNode;

/** Reads single nodes of the parser's semantic tree. */
@NullMarked
final class Nodes {
    static final String RECURSIVE_FUNCTION = "$RecursiveFcnSpec";
    private static final Set<String> BINDING_PRIMES = Set.of("ENABLED", "\\cdot", "$WF", "$SF");

    private Nodes() {
    }

    static Position position(SemanticNode node) {
        return node.getTreeNode() == null ? Position.NONE : position(node.getTreeNode());
    }

    static Position position(TreeNode syntax) {
        Location at = syntax.getLocation();
        return new Position(at.source(), at.beginLine(), at.beginColumn(), at.endLine(), at.endColumn());
    }

    /** Returns where the arguments of an application that are {@code @} are written. */
    static List<Position> oldValues(OpApplNode node) {
        if (node.getTreeNode() == null || Arrays.stream(node.getArgs()).noneMatch(AtNode.class::isInstance)) {
            return List.of();
        }
        List<Position> others = Arrays.stream(node.getArgs()).filter(argument -> !(argument instanceof AtNode)).map(Nodes::position)
                .toList();
        return tokens(node.getTreeNode()).filter(token -> token.getImage().equals("@")).map(Nodes::position)
                .filter(mark -> others.stream().noneMatch(other -> other.contains(mark))).toList();
    }

    static Stream<TreeNode> tokens(TreeNode node) {
        return node.heirs().length == 0 ? Stream.of(node) : Arrays.stream(node.heirs()).flatMap(Nodes::tokens);
    }

    static Bound bound(SymbolNode parameter) {
        return new Bound(parameter.getName().toString(), parameter.getArity(), position(parameter));
    }

    static Declared declared(OpDeclNode node, Position at) {
        boolean variable = node.getKind() == ASTConstants.VariableDeclKind || node.getKind() == ASTConstants.NewVariableKind;
        Level level = switch (node.getKind()) {
            case ASTConstants.NewStateKind -> Level.STATE;
            case ASTConstants.NewActionKind -> Level.ACTION;
            case ASTConstants.NewTemporalKind -> Level.TEMPORAL;
            default -> variable ? Level.STATE : Level.CONSTANT;
        };
        return new Declared(node.getName().toString(), node.getArity(), level, variable, at);
    }

    /** Returns the name of the operator that a node applies; empty if it is no application. */
    static String operator(@Nullable SemanticNode node) {
        return node instanceof OpApplNode application ? application.getOperator().getName().toString() : "";
    }

    /** Returns the body of an operator or of a named theorem. */
    static LevelNode body(SymbolNode definition) {
        return definition instanceof OpDefNode operator ? operator.getBody() : ((ThmOrAssumpDefNode) definition).getBody();
    }

    static FormalParamNode[] parameters(SymbolNode definition) {
        FormalParamNode[] all = definition instanceof OpDefNode operator ? operator.getParams()
                : ((ThmOrAssumpDefNode) definition).getParams();
        return all == null ? new FormalParamNode[0] : all;
    }

    /** Returns the definition as it is written, of which this one may be an instantiated copy. */
    static SymbolNode source(SymbolNode definition) {
        return definition instanceof OpDefNode operator ? operator.getSource() : ((ThmOrAssumpDefNode) definition).getSource();
    }

    static Definition.Kind kind(SymbolNode definition) {
        if (definition instanceof ThmOrAssumpDefNode statement) {
            return statement.isTheorem() ? Definition.Kind.THEOREM : Definition.Kind.ASSUMPTION;
        }
        return operator(body(definition)).equals(RECURSIVE_FUNCTION) ? Definition.Kind.RECURSIVE_FUNCTION
                : ((OpDefNode) definition).getInRecursive() ? Definition.Kind.RECURSIVE : Definition.Kind.OPERATOR;
    }

    /** Returns a number from its text, since the parser's node cannot hold large ones. */
    static BigInteger number(String image) {
        if (image.charAt(0) != '\\') {
            return new BigInteger(image);
        }
        char base = Character.toLowerCase(image.charAt(1));
        return new BigInteger(image.substring(2), base == 'b' ? 2 : base == 'o' ? 8 : 16);
    }

    static @Nullable Builtin builtin(String name) {
        return name.equals("$ConjList") ? Builtin.AND : name.equals("$DisjList") ? Builtin.OR : Symbols.BUILTINS.get(name);
    }

    static @Nullable Binder binder(String name) {
        return switch (name) {
            case "$BoundedForall", "$UnboundedForall" -> Binder.FOR_ALL;
            case "$BoundedExists", "$UnboundedExists" -> Binder.EXISTS;
            case "$TemporalForall" -> Binder.TEMPORAL_FOR_ALL;
            case "$TemporalExists" -> Binder.TEMPORAL_EXISTS;
            case "$BoundedChoose", "$UnboundedChoose" -> Binder.CHOOSE;
            case "$SubsetOf" -> Binder.FILTER;
            case "$SetOfAll" -> Binder.IMAGE;
            case "$FcnConstructor", "$NonRecursiveFcnSpec", RECURSIVE_FUNCTION -> Binder.FUNCTION;
            default -> null;
        };
    }

    /** Returns whether an expression must be kept whole under a substitution, because something in it binds primed variables. */
    static boolean bindsPrimes(SemanticNode node) {
        if (BINDING_PRIMES.contains(operator(node)) || substitutesBinder(node)) {
            return true;
        }
        boolean passesState = node instanceof OpApplNode call && call.getOperator().getKind() != ASTConstants.BuiltInKind
                && Arrays.stream(call.getArgs()).anyMatch(argument -> argument.getLevel() > 0);
        // Like a definition of a LET, the @ of an EXCEPT can carry a variable into the scope of ENABLED.
        boolean namesState = node instanceof LetInNode || operator(node).equals("$Except");
        return (passesState || namesState) && mentionsBinder(node, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    /** Returns whether a selected subexpression lies in an instance, and may bind the primed variables of an argument. */
    static boolean selectsBinderOfInstance(SemanticNode selected) {
        boolean inInstance = selected instanceof SubstInNode || selected instanceof APSubstInNode;
        return inInstance && mentionsBinder(selected, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    /** Returns whether an expression belongs to an instance that replaces an operator by one that may bind primes. */
    private static boolean substitutesBinder(@Nullable SemanticNode node) {
        if (node instanceof OpApplNode call && call.getOperator() instanceof OpDefNode definition) {
            return definition.getBody() instanceof SubstInNode layer && substitutesBinder(layer);
        }
        return node instanceof SubstInNode layer && Arrays.stream(layer.getSubsts())
                .anyMatch(each -> each.getExpr() instanceof OpArgNode operator
                        && mentionsBinder(operator, Collections.newSetFromMap(new IdentityHashMap<>())));
    }

    private static boolean mentionsBinder(@Nullable SemanticNode node, Set<SemanticNode> seen) {
        if (node == null || !seen.add(node)) {
            return false;
        }
        SymbolNode symbol = node instanceof OpApplNode call ? call.getOperator() : node instanceof OpArgNode named ? named.getOp() : null;
        if (symbol != null && (BINDING_PRIMES.contains(symbol.getName().toString())
                || symbol instanceof OpDefNode definition && mentionsBinder(definition.getBody(), seen))) {
            return true;
        }
        SemanticNode[] children = node.getChildren();
        return children != null && Arrays.stream(children).anyMatch(child -> mentionsBinder(child, seen));
    }

    private static final class Symbols {
        static final Map<String, Builtin> BUILTINS = Arrays.stream(Builtin.values())
                .collect(Collectors.toUnmodifiableMap(Builtin::symbol, builtin -> builtin));
    }

    /** Returns the named instances that the steps of a proof define. SANY has no accessor for them. */
    static List<InstanceNode> instances(NonLeafProofNode proof) {
        try {
            Field field = NonLeafProofNode.class.getDeclaredField("insts");
            field.setAccessible(true);
            return List.of((InstanceNode[]) field.get(proof));
        } catch (ReflectiveOperationException e) {
            // The reader then reports the step.
            return List.of();
        }
    }
}
