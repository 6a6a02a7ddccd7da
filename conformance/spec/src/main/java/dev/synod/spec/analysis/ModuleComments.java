package dev.synod.spec.analysis;

import dev.synod.spec.finding.PlusCalPlace;
import dev.synod.spec.index.ModuleIndex;
import dev.synod.spec.pluscal.PlusCalModule;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Symbol;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The comments of a module. Those that follow each other in the same column are one. */
@NullMarked
public final class ModuleComments {

    private static final Pattern TOKEN = Pattern.compile("\"(?:[^\"\\\\\\n]|\\\\.)*+\"|\\\\\\*[^\\n]*|\\(\\*");
    private static final Pattern MARK = Pattern.compile("(?i)\\W*(?:BEGIN|END) *TRANSLATION");
    private static final Pattern BRACKET = Pattern.compile("\\(\\*|\\*\\)");
    private static final Pattern HEADER = Pattern.compile("-{4,}\\s*MODULE\\s+\\w+\\s*-{4,}");

    private final ResolvedSpec spec;
    private final String text;
    private final int body;
    private final List<Span> spans = new ArrayList<>();

    private record Span(int from, int to) { }

    /** Reads one module of a specification. */
    public ModuleComments(ResolvedSpec spec, String module) {
        this.spec = spec;
        text = String.join("\n", spec.sources().getOrDefault(module, List.of()));
        body = HEADER.matcher(text).results().findFirst().map(MatchResult::end).orElse(0);
        scan(body, text.length());
    }

    private void scan(int from, int to) {
        Matcher token = TOKEN.matcher(text);
        int at = from;
        while (token.find(at) && token.start() < to) {
            at = token.group().equals("(*") ? closed(token.end()) : token.end();
            if (!token.group().startsWith("\"") && !MARK.matcher(text).region(token.start(), at).lookingAt()) {
                add(token.start(), at);
            }
        }
    }

    /** Returns the comments above a declaration or definition, behind its {@code ==} and behind its end, as one line. */
    public static String of(ResolvedSpec spec, Position at) {
        ModuleComments comments = new ModuleComments(spec, at.module());
        return comments.spans.stream().filter(span -> comments.isAbove(span, at) || comments.isBehind(span, at))
                .flatMap(comments::lines).collect(Collectors.joining(" ")).strip().replaceAll("\\s+", " ");
    }

    /** Returns the comments of a symbol, or else those at its label or declaration in the module's PlusCal algorithm. */
    public static String of(ResolvedSpec spec, Symbol symbol) {
        Position at = symbol.position();
        // The comments in a translation are the translator's own.
        return at.place().pluscal() == null ? of(spec, at) : new ModuleComments(spec, at.module()).inAlgorithm(at);
    }

    /** Returns the comment of a definition as one line, or else that of the definition that it only renames; empty if there is none. */
    public static String ofDefinition(ResolvedSpec spec, String name) {
        return spec.definition(name).map(definition -> ownOrRenamed(spec, definition)).orElse("");
    }

    private static String ownOrRenamed(ResolvedSpec spec, Definition definition) {
        String own = of(spec, definition);
        if (own.isEmpty() && definition.kind() == Definition.Kind.OPERATOR && definition.body() instanceof Expr.Call call
                && call.arguments().isEmpty() && call.symbol() instanceof Definition renamed) {
            return ownOrRenamed(spec, renamed);
        }
        return own;
    }

    /** The translator drops comments. Those of a label reach from the lines above it to the last line of its step before the next label. */
    private String inAlgorithm(Position translated) {
        PlusCalModule module = translated.algorithm();
        PlusCalPlace source = translated.place().pluscal();
        if (module == null || source == null) {
            return "";
        }
        spans.clear();
        scan(text.indexOf("--", lineStart(module.firstLine())), lineStart(module.lastLine() + 1));
        StringBuilder code = new StringBuilder(text);
        spans.forEach(span -> code.replace(span.from(), span.to(), text.substring(span.from(), span.to()).replaceAll("\\S", " ")));
        int nextLabel = module.labels().stream().mapToInt(label -> label.place().line()).filter(line -> line > source.line()).min()
                .orElse(Integer.MAX_VALUE);
        int lastLine = translated.plusCalLabel().stream().flatMap(label -> label.lines().stream()).filter(line -> line < nextLabel)
                .reduce(source.line(), Math::max);
        int from = afterCode(code, lineStart(source.line()));
        int to = lineStart(lastLine + 1);
        return spans.stream().filter(span -> from <= span.from() && span.from() < to)
                .map(span -> lines(span).collect(Collectors.joining(" ")).strip()).filter(comment -> !comment.matches("end \\w+"))
                .collect(Collectors.joining("; ")).replaceAll("\\s+", " ");
    }

    private int lineStart(int line) {
        return text.lines().limit(line - 1L).mapToInt(before -> before.length() + 1).sum();
    }

    /** Returns the end of the last line with code before an offset. */
    private static int afterCode(StringBuilder code, int offset) {
        return code.indexOf("\n", code.substring(0, offset).stripTrailing().length());
    }

    /** Returns the lines of the comments before the first declaration. */
    public List<String> description() {
        List<String> lines = new ArrayList<>();
        int at = body;
        for (Span span : spans) {
            String between = text.substring(at, span.from());
            if (!mayPrecedeDescription(between) || (!lines.isEmpty() && !between.isBlank())) {
                break;
            }
            lines.add("");
            lines(span).forEach(lines::add);
            at = span.to();
        }
        return String.join("\n", lines).strip().lines().toList();
    }

    /** Returns whether some code has nothing but lines of dashes and an EXTENDS. */
    private static boolean mayPrecedeDescription(String code) {
        ModuleIndex index = ModuleIndex.of(code.replace('-', ' '));
        // Each name comes after the keyword or a comma.
        return index.tokens().size() == 2 * index.extended().size();
    }

    /** Returns the line on which the comment above a position begins, or else that of the position. */
    public int firstLine(Position at) {
        return spans.stream().filter(span -> isAbove(span, at)).findFirst()
                .map(span -> (int) text.substring(0, span.from() + 1).lines().count()).orElse(at.line());
    }

    private int closed(int from) {
        Matcher bracket = BRACKET.matcher(text).region(from, text.length());
        for (int depth = 1; bracket.find();) {
            depth += bracket.group().equals("(*") ? 1 : -1;
            if (depth == 0) {
                return bracket.end();
            }
        }
        return text.length();
    }

    private void add(int from, int to) {
        int last = spans.size() - 1;
        if (last >= 0 && between(spans.get(last).to(), from, "\\h*\\n\\h*") && column(spans.get(last).from()) == column(from)) {
            spans.set(last, new Span(spans.get(last).from(), to));
        } else {
            spans.add(new Span(from, to));
        }
    }

    private boolean isAbove(Span span, Position at) {
        int start = start(at);
        return column(span.from()) <= column(start) && between(span.from() - column(span.from()), span.from(), "\\h*")
                && between(span.to(), start, "\\h*\\n?\\h*((VARIABLE|CONSTANT|LOCAL)\\h+)?");
    }

    private boolean isBehind(Span span, Position at) {
        int start = start(at);
        int end = start + spec.text(at).length();
        return between(end, span.from(), column(span.from()) > column(start) ? "[\\h,]*\\n?\\h*" : "[\\h,]*")
                || (span.from() < end && between(start, span.from(), "[^=]*==\\s*"));
    }

    private int start(Position at) {
        return spec.text(new Position(at.module(), 1, 1, at.line(), at.column() - 1)).length();
    }

    private int column(int offset) {
        return offset - text.lastIndexOf('\n', offset - 1) - 1;
    }

    private boolean between(int from, int to, String pattern) {
        return from <= to && text.substring(from, to).matches(pattern);
    }

    /** Returns the lines without the brackets and the borders of a box. */
    private Stream<String> lines(Span span) {
        return text.substring(span.from(), span.to()).lines().filter(line -> !line.matches("\\s*[(\\\\]?\\*{3,}\\)?\\s*"))
                .map(line -> line.replaceFirst("\\*+\\)\\s*$", "").replaceFirst("^\\s*([(\\\\]?\\*+ ?)?", "").stripTrailing());
    }
}
