package dev.synod.spec.index;

import dev.synod.spec.index.Declaration.Kind;
import dev.synod.spec.index.Declaration.Span;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The declarations and imports of one file. They are read from its tokens, because SANY gives no tree for a text with an error. A scope
 * may end later than it does for SANY. TLA+ has no shadowing, so the nearest declaration is still the right one.
 */
@NullMarked
public final class ModuleIndex {
    /** A module after EXTENDS or INSTANCE. A named instance brings no names into scope. */
    public record Import(String module, int token, boolean instance, boolean named, boolean exported) { }

    static final String[] THEOREMS = {"THEOREM", "LEMMA", "PROPOSITION", "COROLLARY"};
    private static final String[] ASSUMPTIONS = {"ASSUME", "ASSUMPTION", "AXIOM"};
    private static final String[] PARAMETERS = {"CONSTANT", "CONSTANTS", "VARIABLE", "VARIABLES"};
    private static final String[] BINDERS = {"\\A", "\\E", "\\AA", "\\EE", "\\forall", "\\exists", "CHOOSE", "LAMBDA", "PICK", "TAKE"};

    private final Tokens tokens;
    private final List<Import> imports = new ArrayList<>();
    private final Path file;
    private final String text;
    private final boolean plusCal;
    private final List<Declaration> declarations = new ArrayList<>();
    private final List<DefinitionText> definitions = new ArrayList<>();
    /** For the first token of each definition, its {@code ==}. */
    private final Map<Integer, Integer> heads = new HashMap<>();
    /** The first tokens of the module's units. */
    private final BitSet units = new BitSet();
    private boolean hasReadUnits;

    /** Indexes the text of a file. */
    public ModuleIndex(Path file, String text) {
        this(file, text, false);
    }

    private ModuleIndex(Path file, String text, boolean plusCal) {
        this.plusCal = plusCal;
        this.file = file;
        this.text = text;
        tokens = new Tokens(text);
        if (!isConfiguration()) {
            IntStream.range(0, tokens.size()).forEach(this::readImports);
        }
    }

    /** Indexes a module, or a part of one, whose file does not matter. */
    public static ModuleIndex of(String text) {
        return new ModuleIndex(Path.of(""), text);
    }

    /** Indexes a PlusCal algorithm, given without the comment around it. */
    public static ModuleIndex ofAlgorithm(Path file, String algorithm) {
        return new ModuleIndex(file, algorithm, true);
    }

    private boolean isConfiguration() {
        return file.toString().endsWith(".cfg");
    }

    /** Most callers want only the imports, so the rest is read when it is first asked for. */
    synchronized void readUnits() {
        if (hasReadUnits) {
            return;
        }
        hasReadUnits = true;
        IntStream.range(1, tokens.size()).filter(i -> tokens.is(i, "==")).forEach(this::findHead);
        findUnits();
        if (!isConfiguration()) {
            IntStream.range(0, tokens.size()).forEach(this::read);
        }
    }

    private void readImports(int i) {
        if (tokens.is(i, "EXTENDS")) {
            for (int name = i + 1; tokens.isName(name) && (name == i + 1 || tokens.is(name - 1, ",")); name += 2) {
                imports.add(new Import(tokens.text(name), name, false, false, true));
            }
        } else if (tokens.is(i, "INSTANCE") && tokens.isName(i + 1)) {
            imports.add(new Import(tokens.text(i + 1), i + 1, true, tokens.is(i - 1, "=="), !tokens.is(i - 1, "LOCAL")));
        }
    }

    public Path file() {
        return file;
    }

    public Tokens tokens() {
        return tokens;
    }

    /** Returns each module after EXTENDS or INSTANCE, in the order of the text. */
    public List<Import> imports() {
        return Collections.unmodifiableList(imports);
    }

    /** Returns the names of the modules after EXTENDS. */
    public List<String> extended() {
        return imports.stream().filter(each -> !each.instance()).map(Import::module).toList();
    }

    /** Returns the definitions of operators and functions, with those inside others, in the order of the text. */
    public List<DefinitionText> definitions() {
        readUnits();
        return Collections.unmodifiableList(definitions);
    }

    /** Returns the module's own definition of a name. One in a LET or a proof does not count. */
    public Optional<DefinitionText> definition(String name) {
        return definitions().stream().filter(each -> each.topLevel() && each.name().equals(name)).findFirst();
    }

    /** Returns the names of the module's declarations of one kind, without those in a LET or a proof. */
    public List<String> names(Kind kind) {
        return declarations().stream().filter(each -> each.kind() == kind && each.scope() == null).map(Declaration::name).toList();
    }

    /** Returns the names of the modules that the file declares or imports. */
    public Stream<String> modules() {
        return Stream.concat(declarations().stream().filter(each -> each.kind() == Kind.MODULE).map(Declaration::name),
                imports.stream().map(Import::module));
    }

    public String text() {
        return text;
    }

    /** Returns a part of the text. */
    public String text(Span span) {
        return text.substring(span.start(), span.end());
    }

    public List<Declaration> declarations() {
        readUnits();
        return Collections.unmodifiableList(declarations);
    }

    public boolean hasTheorems() {
        readUnits();
        return units.stream().anyMatch(i -> tokens.is(i, THEOREMS));
    }

    private void findHead(int sign) {
        int last = sign - 1;
        int first = tokens.is(last, ")", "]") ? tokens.partner(last) - 1 : last;
        boolean infix = first == last && tokens.isName(last - 2) && !tokens.startsLine(last) && tokens.text(last - 1).matches("[^\\w'].*")
                && (tokens.startsLine(last - 2) || tokens.is(last - 3, "LET", "LOCAL"));
        if (tokens.is(last, Tokens.POSTFIX) && tokens.isName(last - 1) || tokens.is(last - 1, "-.") && !tokens.startsLine(last)) {
            heads.put(last - 1, sign);
        } else if (tokens.isName(first)) {
            heads.put(infix ? last - 2 : first, sign);
        }
    }

    private boolean startsStep(int i) {
        return tokens.isLabel(i) && (tokens.is(i + 1, ".") || tokens.startsLine(i) && !tokens.is(i - 1, "BY", "ONLY", "USE", "HIDE", ","));
    }

    private void findUnits() {
        boolean defining = false;
        for (int i = 0; i < tokens.size(); i = tokens.is(i, "LET") ? tokens.after(i) : i + 1) {
            boolean stated = tokens.is(i - 1, THEOREMS) || tokens.is(i - 1, ASSUMPTIONS);
            boolean inner = stated || tokens.is(i - 1, "==", ",", ".", "NEW", "SUFFICES", "LOCAL") || startsStep(i - 1);
            if (startsStep(i)) {
                int first = tokens.is(i + 1, ".") ? i + 2 : i + 1;
                defining = tokens.is(first, "DEFINE") || heads.containsKey(first);
            } else if (heads.containsKey(i) && !defining && !stated && !tokens.is(i - 1, "LOCAL")
                    || tokens.is(i, THEOREMS) || tokens.text(i).startsWith("----") || tokens.text(i).startsWith("====")
                    || !inner && (tokens.is(i, PARAMETERS) || tokens.is(i, ASSUMPTIONS)
                            || tokens.is(i, "EXTENDS", "INSTANCE", "LOCAL", "RECURSIVE", "USE", "HIDE"))) {
                units.set(i);
                defining = false;
            }
        }
        units.set(tokens.size());
    }

    private void read(int i) {
        Integer sign = heads.get(i);
        if (sign != null) {
            define(i, sign);
        } else if (tokens.is(i, "MODULE") && tokens.text(i - 1).startsWith("----") && tokens.isName(i + 1)) {
            declare(i + 1, Kind.MODULE, i + 1, null);
        } else if (tokens.is(i, PARAMETERS) && units.get(i)) {
            Kind kind = tokens.text(i).startsWith("C") ? Kind.CONSTANT : Kind.VARIABLE;
            listed(i + 1).forEach(name -> declare(name, kind, tokens.is(name + 1, "(") ? tokens.partner(name + 1) : name, null));
        } else if (tokens.is(i, "NEW", "CONSTANT", "VARIABLE", "STATE", "ACTION", "TEMPORAL") && tokens.isName(i + 1)) {
            declare(i + 1, Kind.BOUND, i + 1, scope(i));
        } else if (tokens.is(i, BINDERS)) {
            bind(i + 1, scope(i));
        } else if (plusCal && tokens.is(i, "macro") && tokens.isName(i + 1) && tokens.is(i + 2, "(")) {
            macro(i + 1);
        } else if (plusCal && tokens.is(i, "with") && !tokens.is(i - 1, "end")) {
            with(i);
        } else if (tokens.is(i, "[") || tokens.is(i, "{") && !isBlock(i)) {
            constructor(i);
        } else if (startsStep(i) && !tokens.text(i).endsWith(">")) {
            declare(i, Kind.STEP, next(i + 1, this::startsStep) - 1, scope(i));
        }
    }

    private void define(int first, int sign) {
        boolean infix = sign == first + 3 && tokens.isName(first + 2);
        boolean stated = tokens.is(first - 1, THEOREMS) || tokens.is(first - 1, ASSUMPTIONS);
        boolean local = tokens.is(first - 1, "LOCAL");
        boolean postfix = tokens.is(first + 1, Tokens.POSTFIX);
        int name = infix || postfix ? first + 1 : first;
        int end = next(sign + 1, i -> !stated && (heads.containsKey(i) || startsStep(i)) || plusCal && tokens.is(i, "end"));
        String instantiated = tokens.is(sign + 1, "INSTANCE") ? tokens.text(sign + 2) : "";
        if (!stated) {
            definitions.add(new DefinitionText(tokens.text(name), parameters(first, name, sign), span(name, name), span(first, sign),
                    new Span(tokens.end(sign), tokens.end(end - 1)), local || units.get(first), instantiated));
        }
        // The translation declares an algorithm's operators for the whole module.
        if (!plusCal || !units.get(first)) {
            declarations.add(new Declaration(file, tokens.text(name), stated ? Kind.THEOREM : Kind.OPERATOR, span(name, name),
                    span(first, end - 1), stated || local || units.get(first) ? null : scope(announced(first)), !local, instantiated));
        }
        Span body = new Span(tokens.start(first), tokens.start(end));
        if (infix || sign == first + 2) {
            IntStream.range(first, sign).filter(tokens::isName).forEach(operand -> declare(operand, Kind.BOUND, operand, body));
        } else if (sign > first + 1) {
            bind(first + 2, body);
        }
    }

    private List<String> parameters(int first, int name, int sign) {
        if (tokens.is(name + 1, "[")) {
            return List.of();
        }
        return IntStream.range(first, sign).filter(i -> i != name && tokens.isName(i)).mapToObj(tokens::text).toList();
    }

    private void macro(int name) {
        int body = tokens.after(name + 1);
        int last = tokens.is(body, "{") ? tokens.partner(body) : next(body, i -> tokens.is(i, "macro"));
        declare(name, Kind.OPERATOR, last, span(name, tokens.size()));
        bind(name + 2, span(name, last));
    }

    private void with(int keyword) {
        int first = keyword + (tokens.is(keyword + 1, "(") ? 2 : 1);
        int end = next(first, i -> tokens.is(i, "do"));
        for (int i = first; i < end; i = tokens.after(i)) {
            if (tokens.isName(i) && (i == first || tokens.is(i - 1, ",", ";"))) {
                declare(i, Kind.BOUND, i, scope(keyword));
            }
        }
    }

    /** Returns whether a brace holds statements of PlusCal, and no set. */
    private boolean isBlock(int open) {
        return plusCal && (tokens.is(open - 1, ")", ";", "}") || tokens.isName(open - 1)
                || tokens.is(next(open + 1, i -> tokens.is(i, ";", ":=")), ";", ":="));
    }

    /** Returns the RECURSIVE that announces a definition in a LET, or else the definition's first token. */
    private int announced(int first) {
        return IntStream.range(units.previousSetBit(first) + 1, first).filter(i -> tokens.is(i, "RECURSIVE")
                && next(i, any -> false) > first && listed(i + 1).stream().anyMatch(name -> tokens.is(name, tokens.text(first))))
                .findFirst().orElse(first);
    }

    /** Reads the names that a function or a set comprehension binds. */
    private void constructor(int open) {
        int separator = next(open + 1, i -> tokens.is(i, ":", "|->") && !endsBinder(open, i));
        boolean bindsFirst = tokens.is(tokens.after(open + 1), "\\in", ",");
        if (tokens.is(open, "[") ? bindsFirst && tokens.is(separator, "|->") : tokens.is(separator, ":")) {
            bind(bindsFirst ? open + 1 : separator + 1, new Span(tokens.start(open), tokens.start(next(open + 1, i -> false))));
        }
    }

    private boolean endsBinder(int open, int colon) {
        int waiting = 0;
        for (int i = open + 1; i < colon; i = tokens.after(i)) {
            waiting += tokens.is(i, BINDERS) ? 1 : tokens.is(i, ":") ? -1 : 0;
        }
        return waiting > 0;
    }

    /** Declares the names of a list such as {@code x, y \in S, <<a, b>> \in T}. */
    private void bind(int first, Span scope) {
        int end = next(first, i -> tokens.is(i, ":", "|->") || startsStep(i));
        for (int i = first; i < end; i = tokens.after(i)) {
            if (i == first || tokens.is(i - 1, ",")) {
                IntStream.range(i, tokens.after(i)).filter(tokens::isName).forEach(name -> declare(name, Kind.BOUND, name, scope));
            }
        }
    }

    private List<Integer> listed(int first) {
        int end = next(first, i -> tokens.is(i, PARAMETERS));
        return IntStream.range(first, end).filter(i -> tokens.isName(i) && (i == first || tokens.is(i - 1, ","))).boxed().toList();
    }

    /** Returns the first token outside of further brackets that passes a test, closes a bracket, or starts a unit. */
    int next(int from, Predicate<Integer> test) {
        int end = units.nextSetBit(from);
        int i = from;
        while (i < end && tokens.partner(i) >= i && !test.test(i)) {
            i = tokens.after(i);
        }
        return Math.min(i, end);
    }

    private Span scope(int first) {
        int end = next(first + 1, i -> false);
        while (tokens.is(end, "IN")) {
            end = next(end + 1, i -> false);
        }
        return new Span(tokens.start(first), tokens.start(end) - (units.get(end) ? 1 : 0));
    }

    private void declare(int name, Kind kind, int last, @Nullable Span scope) {
        declarations.add(new Declaration(file, tokens.text(name), kind, span(name, name), span(name, last), scope, true, ""));
    }

    public Span span(int first, int last) {
        return new Span(tokens.start(first), tokens.end(last));
    }
}
