package dev.synod.spec.pluscal;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The text of a module that has a PlusCal algorithm. The algorithm is translated once, when that is first needed. */
@NullMarked
public final class PlusCalModule {
    private static final int MOST_KNOWN = 32;
    /** A module is loaded with many choices of constants, and translating takes longer than the rest of that. */
    private static final Map<List<String>, Optional<PlusCalModule>> KNOWN = new ConcurrentHashMap<>();
    private static final Pattern LINE = Pattern.compile("(?<=\\bline )\\d{1,9}\\b(?!, col)");

    final String text;
    final AsciiText ascii;
    final PlusCalSource source;
    final int start;
    final Optional<Span> translation;
    final List<Token> tokens;
    private final URL tools;
    private Translator.@Nullable Result result;
    private @Nullable SourceMap map;

    private PlusCalModule(String text, AsciiText ascii, int start, URL tools) {
        this.text = text;
        this.ascii = ascii;
        this.start = start;
        this.tools = tools;
        source = new PlusCalSource(ascii.text);
        translation = source.translation();
        tokens = translation.map(part -> Token.in(ascii, part)).orElse(List.of());
    }

    /** Reads a module's text; empty if it has no algorithm. */
    public static Optional<PlusCalModule> of(String text) {
        return mayHaveAlgorithm(text) ? of(text, Translator.BUNDLED) : Optional.empty();
    }

    /** Does the same for the translator in a jar. */
    public static Optional<PlusCalModule> of(String text, URL tools) {
        if (!mayHaveAlgorithm(text)) {
            return Optional.empty();
        }
        if (KNOWN.size() > MOST_KNOWN) {
            KNOWN.clear();
        }
        return KNOWN.computeIfAbsent(List.of(text, tools.toString()), key -> {
            AsciiText ascii = new AsciiText(text);
            return new PlusCalSource(ascii.text).start().map(start -> new PlusCalModule(text, ascii, start, tools));
        });
    }

    private static boolean mayHaveAlgorithm(String text) {
        return text.contains("--algorithm") || text.contains("--fair");
    }

    synchronized Translator.Result result() {
        if (result == null) {
            result = Translator.translate(ascii, start, tools);
        }
        return result;
    }

    synchronized Optional<SourceMap> map() {
        if (map == null && translation.isPresent() && result() instanceof Translator.Translated fresh) {
            map = fresh.details().map(details -> new SourceMap(ascii, tokens, fresh, details)).orElse(null);
        }
        return Optional.ofNullable(map);
    }

    private Optional<SourceMap> mapAt(Place place) {
        return isTranslation(place.line()) ? map() : Optional.empty();
    }

    /** Returns whether a line stands between the marks of the translation. */
    public boolean isTranslation(int line) {
        return translation.filter(part -> part.contains(ascii.offset(line - 1, 0))).isPresent();
    }

    /** Returns a place of this module with its source in the algorithm, if it is in the translation and the source is certain. */
    public Place mapped(Place place) {
        return mapAt(place).flatMap(known -> known.of(place)).map(found -> place.from(found.place())).orElse(place);
    }

    /** Does the same for a line and a column as the parser counts it. */
    public Place mapped(String file, int line, int column) {
        return mapped(new Place(file, line, ascii.column(ascii.offset(line - 1, column - 1))));
    }

    /** Does the same for a finding of the parser or of TLC. The lines that a parser's error refers to are mapped too. */
    Finding mapped(Finding found) {
        Place at = found.place();
        if (found.kind() != FindingKind.SYNTAX_ERROR && found.kind() != FindingKind.SEMANTIC_ERROR) {
            return new Finding(found.kind(), found.severity(), mapped(at), found.message(), found.remedy());
        }
        Place place = found.kind() == FindingKind.SEMANTIC_ERROR ? mapped(at)
                : mapAt(at).flatMap(known -> known.ofSyntaxError(at)).map(at::from).orElse(at);
        return new Finding(found.kind(), found.severity(), place, withWrittenLines(found.message()), withWrittenLines(found.remedy()));
    }

    private String withWrittenLines(String sentence) {
        return LINE.matcher(sentence)
                .replaceAll(line -> String.valueOf(mapped(new Place("", Integer.parseInt(line.group()), 0)).written().line()));
    }

    /** Returns the statement or expression that is translated to exactly a place, on one line. */
    public Optional<String> quote(Place place) {
        return mapAt(place).flatMap(known -> known.of(place)).flatMap(SourceMap.Source::text);
    }

    /** Returns the label in whose action a place begins. */
    public Optional<Label> label(Place place) {
        return mapAt(place).flatMap(known -> known.label(place));
    }

    /** Returns all labels. */
    public List<Label> labels() {
        return map().map(known -> List.copyOf(known.outline.labels.values())).orElse(List.of());
    }

    /** Returns the processes that take a label's step, each with whether it is fair; none in an algorithm without processes. */
    public Map<String, Boolean> processes(Label label) {
        Map<String, Boolean> fair = new LinkedHashMap<>();
        map().orElseThrow().outline.processes(label.place().process(), label.place().procedure())
                .forEach(each -> fair.put(each.text("name"), !each.text("fairness").equals("0")));
        return fair;
    }

    /** Returns a hash of the algorithm. Comments, line ends and the translator's version do not affect it. Users store it. */
    String fingerprint() {
        List<Token> code = Token.in(ascii, new Span(start, start + source.algorithm().length()));
        StringBuilder words = new StringBuilder();
        code.forEach(token -> words.append(token.word()).append(' '));
        JunctionLists.roles(ascii, code, at -> true).forEach(role -> words.append(role.depth()).append(role.bullet() ? '*' : ' '));
        CRC32 hash = new CRC32();
        hash.update(words.toString().getBytes(StandardCharsets.UTF_8));
        return "%08x".formatted(hash.getValue());
    }

    /** Returns the line in which the algorithm begins. */
    public int firstLine() {
        return ascii.line(start);
    }

    /** Returns the line in which the comment with the algorithm ends. */
    public int lastLine() {
        return ascii.line(start + source.algorithm().length());
    }
}
