package dev.synod.spec.sany;

import static tla2sany.st.SyntaxTreeConstants.N_AssertStep;
import static tla2sany.st.SyntaxTreeConstants.N_AssumeProve;
import static tla2sany.st.SyntaxTreeConstants.N_Body;
import static tla2sany.st.SyntaxTreeConstants.N_BoundQuant;
import static tla2sany.st.SyntaxTreeConstants.N_ExceptComponent;
import static tla2sany.st.SyntaxTreeConstants.N_FcnConst;
import static tla2sany.st.SyntaxTreeConstants.N_FieldSet;
import static tla2sany.st.SyntaxTreeConstants.N_FieldVal;
import static tla2sany.st.SyntaxTreeConstants.N_FunctionDefinition;
import static tla2sany.st.SyntaxTreeConstants.N_GeneralId;
import static tla2sany.st.SyntaxTreeConstants.N_IdPrefix;
import static tla2sany.st.SyntaxTreeConstants.N_IdentDecl;
import static tla2sany.st.SyntaxTreeConstants.N_IdentifierTuple;
import static tla2sany.st.SyntaxTreeConstants.N_InfixLHS;
import static tla2sany.st.SyntaxTreeConstants.N_InnerProof;
import static tla2sany.st.SyntaxTreeConstants.N_Label;
import static tla2sany.st.SyntaxTreeConstants.N_Lambda;
import static tla2sany.st.SyntaxTreeConstants.N_LetIn;
import static tla2sany.st.SyntaxTreeConstants.N_MaybeBound;
import static tla2sany.st.SyntaxTreeConstants.N_Module;
import static tla2sany.st.SyntaxTreeConstants.N_NewSymb;
import static tla2sany.st.SyntaxTreeConstants.N_NonLocalInstance;
import static tla2sany.st.SyntaxTreeConstants.N_OpApplication;
import static tla2sany.st.SyntaxTreeConstants.N_OperatorDefinition;
import static tla2sany.st.SyntaxTreeConstants.N_PickStep;
import static tla2sany.st.SyntaxTreeConstants.N_PostfixLHS;
import static tla2sany.st.SyntaxTreeConstants.N_Proof;
import static tla2sany.st.SyntaxTreeConstants.N_ProofStep;
import static tla2sany.st.SyntaxTreeConstants.N_QuantBound;
import static tla2sany.st.SyntaxTreeConstants.N_RecordComponent;
import static tla2sany.st.SyntaxTreeConstants.N_SetOfAll;
import static tla2sany.st.SyntaxTreeConstants.N_SubsetOf;
import static tla2sany.st.SyntaxTreeConstants.N_TakeStep;
import static tla2sany.st.SyntaxTreeConstants.N_Theorem;
import static tla2sany.st.SyntaxTreeConstants.N_UnboundOrBoundChoose;
import static tla2sany.st.SyntaxTreeConstants.N_UnboundQuant;

import dev.synod.spec.resolved.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import tla2sany.parser.SyntaxTreeNode;
import tla2sany.parser.TLAplusParserConstants;
import tla2sany.st.TreeNode;
import util.UniqueString;

/**
 * Renames, in SANY's syntax trees, each local name that hides another. As in tlapm, a use means the innermost declaration, and the
 * sets of a binder are outside the scope of all its names. A scope is a map from written names to new ones.
 */
@NullMarked
final class HiddenNames {
    private final Set<Clash> clashes;
    private final Map<Position, String> warnings;
    private final Set<String> taken = new HashSet<>();
    /** The old and new names of what was renamed. */
    private final Set<String> touched = new HashSet<>();
    private final List<String> doubts = new ArrayList<>();
    private final List<Position> theorems = new ArrayList<>();

    /** SANY's report that a name is declared again at a position. If it is not fatal, SANY ignores that declaration. */
    record Clash(String name, Position position, boolean fatal) {
    }

    /** Renames, and adds a warning for each declaration. */
    HiddenNames(List<TreeNode> modules, Set<Clash> clashes, Map<Position, String> warnings) {
        this.clashes = clashes;
        this.warnings = warnings;
        modules.stream().flatMap(Nodes::tokens).map(TreeNode::getImage).forEach(taken::add);
        modules.forEach(this::unit);
    }

    /** Returns why the renamed modules may not mean what tlapm reads, given the clashes that SANY still reports. */
    Optional<String> doubt(List<Clash> remaining) {
        return Stream.concat(doubts.stream(), remaining.stream().filter(clash -> touched.contains(clash.name()) || isInTheorem(clash))
                .map(clash -> ambiguous(clash.position(), clash.name(), "it is defined again here"))).findFirst();
    }

    /** Instances and operator symbols are not renamed. SANY would ignore the inner one, and the theorem would be about the outer. */
    private boolean isInTheorem(Clash clash) {
        return theorems.stream().anyMatch(theorem -> theorem.contains(clash.position()));
    }

    private static String ambiguous(Position at, String name, String why) {
        return at + ": the reused name " + name + " is ambiguous, because " + why;
    }

    /** A definition that SANY accepts keeps the meaning that it has for model checking and trace validation. */
    private void unit(TreeNode node) {
        if (node.isKind(N_Theorem)) {
            theorems.add(Nodes.position(node));
        }
        if (node.isKind(N_Module) || node.isKind(N_Body)) {
            heirs(node).forEach(this::unit);
        } else if (clashes.stream().anyMatch(clash -> Nodes.position(node).contains(clash.position())
                && (clash.fatal() || node.isKind(N_Theorem)))) {
            if (node.isKind(N_OperatorDefinition) || node.isKind(N_FunctionDefinition)) {
                definition(node, new HashMap<>(), false);
            } else {
                visit(node, new HashMap<>());
            }
        }
    }

    private void visit(TreeNode node, Map<String, String> scope) {
        List<TreeNode> parts = heirs(node);
        switch (node.getKind()) {
            case N_BoundQuant, N_UnboundQuant, N_UnboundOrBoundChoose, N_FcnConst, N_SetOfAll, N_Lambda ->
                    bind(parts, new HashMap<>(scope));
            case N_TakeStep, N_PickStep -> bind(parts, scope);
            case N_SubsetOf -> {
                visit(parts.get(3), scope);
                Map<String, String> inner = new HashMap<>(scope);
                declare(parts.get(1), inner);
                visit(parts.get(5), inner);
            }
            case N_NewSymb -> {
                parts.stream().filter(part -> !isDeclaration(part)).forEach(part -> visit(part, scope));
                parts.stream().filter(HiddenNames::isDeclaration).forEach(part -> declare(part, scope));
            }
            case N_OperatorDefinition, N_FunctionDefinition -> definition(node, scope, true);
            case N_LetIn, N_AssumeProve, N_Proof, N_InnerProof -> visitAll(parts, new HashMap<>(scope));
            case N_Theorem, N_AssertStep -> parts.forEach(part ->
                    visitAll(part.isKind(N_AssumeProve) ? heirs(part) : List.of(part), scope));
            case N_ProofStep -> step(parts.get(1), parts.subList(2, parts.size()), scope);
            case N_RecordComponent -> visit(parts.get(0), scope);
            case N_FieldVal, N_FieldSet -> visit(parts.get(2), scope);
            case N_ExceptComponent -> visitAll(parts.get(0).getImage().equals(".") ? List.of() : parts, scope);
            case N_GeneralId -> name(node, scope);
            case N_Label -> {
                visitAll(parts.get(0).isKind(N_OpApplication) ? List.of(parts.get(0).heirs()[1]) : List.of(), scope);
                visitAll(parts.subList(1, parts.size()), scope);
            }
            case N_NonLocalInstance -> {
                scope.keySet().forEach(name -> doubts.add(ambiguous(Nodes.position(node), name, "an INSTANCE may substitute it")));
                visitAll(parts, scope);
            }
            default -> {
                rename(node, scope);
                visitAll(parts, scope);
            }
        }
    }

    private void visitAll(List<TreeNode> nodes, Map<String, String> scope) {
        nodes.forEach(node -> visit(node, scope));
    }

    /** In {@code I(a)!Op}, only the first name and the arguments are looked up in this scope. */
    private void name(TreeNode node, Map<String, String> scope) {
        List<TreeNode> parts = heirs(node).stream().flatMap(part -> part.isKind(N_IdPrefix)
                ? heirs(part).stream().flatMap(element -> heirs(element).stream()) : Stream.of(part)).toList();
        for (int i = 0; i < parts.size(); i++) {
            if (i == 0 || !isIdentifier(parts.get(i))) {
                visit(parts.get(i), scope);
            }
        }
    }

    /** The names of ASSUME are visible in the step's proof; those of SUFFICES, PICK, TAKE and DEFINE in the later steps instead. */
    private void step(TreeNode statement, List<TreeNode> proof, Map<String, String> scope) {
        Map<String, String> inProof = new HashMap<>(scope);
        boolean asserted = statement.isKind(N_AssertStep) && !statement.heirs()[0].getImage().equals("SUFFICES");
        visit(statement, asserted ? inProof : scope);
        visitAll(proof, inProof);
    }

    private void bind(List<TreeNode> parts, Map<String, String> scope) {
        List<TreeNode> names = new ArrayList<>();
        List<TreeNode> body = new ArrayList<>();
        for (TreeNode part : parts) {
            if (part.isKind(N_QuantBound)) {
                List<TreeNode> bound = heirs(part);
                names.addAll(bound.subList(0, bound.size() - 1));
                visit(bound.get(bound.size() - 1), scope);
            } else if (part.isKind(N_MaybeBound)) {
                visit(part, scope);
            } else {
                (isDeclaration(part) ? names : body).add(part);
            }
        }
        names.forEach(name -> declare(name, scope));
        visitAll(body, scope);
    }

    private void definition(TreeNode node, Map<String, String> scope, boolean local) {
        List<TreeNode> parts = new ArrayList<>(List.of(node.one()));
        TreeNode head = parts.get(0);
        if (node.isKind(N_OperatorDefinition)) {
            parts.remove(0);
            parts.addAll(0, heirs(head));
        }
        TreeNode name = parts.remove(head.isKind(N_InfixLHS) || head.isKind(N_PostfixLHS) ? 1 : 0);
        // Whether tlapm reads such a definition as recursive depends on the form of its body.
        if (local && hides(name) && parts.stream().flatMap(Nodes::tokens).anyMatch(token -> token.getImage().equals(name.getImage()))) {
            doubts.add(ambiguous(Nodes.position(name), name.getImage(), "it occurs in its own definition"));
        }
        bind(parts, new HashMap<>(scope));
        if (local) {
            declare(name, scope);
        }
    }

    private boolean hides(TreeNode token) {
        return clashes.stream().anyMatch(clash -> clash.name().equals(token.getImage())
                && clash.position().contains(Nodes.position(token)));
    }

    private void declare(TreeNode names, Map<String, String> scope) {
        for (TreeNode token : Nodes.tokens(names).filter(HiddenNames::isIdentifier).toList()) {
            String name = token.getImage();
            if (hides(token) || scope.containsKey(name)) {
                String fresh = IntStream.iterate(2, i -> i + 1).mapToObj(i -> name + "_" + i).filter(taken::add).findFirst().orElseThrow();
                scope.put(name, fresh);
                touched.addAll(List.of(name, fresh));
                warnings.put(Nodes.position(token), name + " hides an earlier " + name + ", as in TLAPS; messages call it " + fresh
                        + ". SANY and TLC need another name");
                rename(token, scope);
            }
        }
    }

    private static void rename(TreeNode token, Map<String, String> scope) {
        if (isIdentifier(token) && scope.containsKey(token.getImage())) {
            ((SyntaxTreeNode) token).image = UniqueString.uniqueStringOf(scope.get(token.getImage()));
        }
    }

    private static boolean isDeclaration(TreeNode node) {
        return isIdentifier(node) || node.isKind(N_IdentDecl) || node.isKind(N_IdentifierTuple);
    }

    private static boolean isIdentifier(TreeNode node) {
        return node.isKind(TLAplusParserConstants.IDENTIFIER);
    }

    private static List<TreeNode> heirs(TreeNode node) {
        return List.of(node.heirs());
    }
}
