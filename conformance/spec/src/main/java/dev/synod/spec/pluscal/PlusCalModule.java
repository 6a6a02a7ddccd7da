package dev.synod.spec.pluscal;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import java.net.URL;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The text of a module with the marks of a PlusCal algorithm or translation. It is translated once, when that is first needed. */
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
    private final boolean untranslated;
    private @Nullable SourceMap map;
    private @Nullable UnwrittenTranslation unwritten;

    private PlusCalModule(String text, AsciiText ascii, int start, URL tools) {
        this.text = text;
        this.ascii = ascii;
        this.start = start;
        this.tools = tools;
        source = new PlusCalSource(ascii.text);
        translation = source.translation();
        tokens = translation.map(part -> Token.in(ascii, part)).orElse(List.of());
        untranslated = tokens.isEmpty() && translation.isPresent() == source.begin().isPresent() && !source.hasOwnDefinitions();
    }

    /** Reads a module's text; empty if it has neither an algorithm nor a translation. */
    public static Optional<PlusCalModule> of(String text) {
        return PlusCalSource.hasMarks(text) ? of(text, Translator.BUNDLED) : Optional.empty();
    }

    /** Does the same for the translator in a jar. */
    public static Optional<PlusCalModule> of(String text, URL tools) {
        if (!PlusCalSource.hasMarks(text)) {
            return Optional.empty();
        }
        if (KNOWN.size() > MOST_KNOWN) {
            KNOWN.clear();
        }
        return KNOWN.computeIfAbsent(List.of(text, tools.toString()), key -> {
            AsciiText ascii = new AsciiText(text);
            PlusCalSource source = new PlusCalSource(ascii.text);
            return source.start().or(() -> source.translationMark().map(MatchResult::start))
                    .map(start -> new PlusCalModule(text, ascii, start, tools));
        });
    }

    /**
     * Returns what the parser is to read of a module: with a translation, if the algorithm has none. Lines keep their numbers.
     *
     * @param written the user's text
     * @param readable the same, or a copy with the same lines
     */
    public static String completed(String written, String readable) {
        return of(written).flatMap(PlusCalModule::unwritten).map(added -> added.addedTo(readable)).orElse(readable);
    }

    /** Returns whether the file has no translation, and room for one. */
    public boolean isUntranslated() {
        return untranslated;
    }

    private synchronized Optional<UnwrittenTranslation> unwritten() {
        if (unwritten == null && untranslated && result() instanceof Translator.Translated fresh) {
            unwritten = new UnwrittenTranslation(text, translation.isPresent() ? fresh.line() : fresh.line() - 1, fresh.text());
        }
        return Optional.ofNullable(unwritten);
    }

    synchronized Translator.Result result() {
        if (result == null) {
            result = Translator.translate(ascii, start, tools);
        }
        return result;
    }

    synchronized Optional<SourceMap> map() {
        if (map == null && (untranslated || translation.isPresent()) && result() instanceof Translator.Translated fresh) {
            map = fresh.details().map(details -> untranslated ? new SourceMap(ascii, fresh.text(), fresh.tokens(), fresh, details)
                    : new SourceMap(ascii, ascii, tokens, fresh, details)).orElse(null);
        }
        return Optional.ofNullable(map);
    }

    /** Asks the map about a place, if that is in the translation. */
    private <T> Optional<T> ask(Place place, BiFunction<SourceMap, Place, Optional<T>> question) {
        Optional<Place> inside = untranslated ? unwritten().flatMap(added -> added.inFresh(place))
                : Optional.of(place).filter(at -> isTranslation(at.line()));
        return inside.flatMap(at -> map().flatMap(known -> question.apply(known, at)));
    }

    /** Returns whether a line has a part of the translation. */
    public boolean isTranslation(int line) {
        return untranslated ? unwritten().filter(added -> added.covers(line)).isPresent()
                : translation.filter(part -> part.contains(ascii.offset(line - 1, 0))).isPresent();
    }

    /** Returns a place of this module with its source in the algorithm, if it is in the translation and the source is certain. */
    public Place mapped(Place place) {
        return ask(place, SourceMap::of).map(found -> place.from(found.place())).orElseGet(() -> withoutSource(place));
    }

    /** What is in no file and has no source is shown at the start of the algorithm. */
    private Place withoutSource(Place place) {
        return unwritten().flatMap(added -> added.inFresh(place)).isPresent() ? new Place(place.file(), firstLine(), 0) : place;
    }

    /** Does the same for a line and a column as the parser counts it. */
    public Place mapped(String file, int line, int column) {
        return mapped(new Place(file, line, unwritten().filter(added -> added.covers(line)).map(added -> added.writtenColumn(column))
                .orElseGet(() -> ascii.column(ascii.offset(line - 1, column - 1)))));
    }

    /** Does the same for a finding of the parser or of TLC. The lines that a parser's error refers to are mapped too. */
    Finding mapped(Finding found) {
        Place at = found.place();
        if (found.kind() != FindingKind.SYNTAX_ERROR && found.kind() != FindingKind.SEMANTIC_ERROR) {
            return new Finding(found.kind(), found.severity(), mapped(at), found.message(), found.remedy(), found.names());
        }
        Place place = found.kind() == FindingKind.SEMANTIC_ERROR ? mapped(at)
                : ask(at, SourceMap::ofSyntaxError).map(at::from).orElseGet(() -> withoutSource(at));
        return new Finding(found.kind(), found.severity(), place, withWrittenLines(found.message()), withWrittenLines(found.remedy()));
    }

    private String withWrittenLines(String sentence) {
        return LINE.matcher(sentence)
                .replaceAll(line -> String.valueOf(mapped(new Place("", Integer.parseInt(line.group()), 0)).written().line()));
    }

    /** Returns the statement or expression that is translated to exactly a place, on one line. */
    public Optional<String> quote(Place place) {
        return ask(place, SourceMap::of).flatMap(SourceMap.Source::text);
    }

    /** Returns the label in whose action a place begins. */
    public Optional<Label> label(Place place) {
        return ask(place, SourceMap::label);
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

    /** Returns the names of the processes in order; none if the translation needs no variable pc. */
    public List<String> processesWithPc() {
        return map().filter(known -> known.generates("pc")).map(known -> known.outline.processNames()).orElse(List.of());
    }

    String fingerprint() {
        return Fingerprint.of(text);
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
