package dev.synod.spec.pluscal;

import dev.synod.tlc.TlaSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the PlusCal algorithm and its translation in a module. Both are marked in comments, where prose may use the same words. */
@NullMarked
public record PlusCalSource(String text) {
    private static final Pattern ALGORITHM = Pattern.compile("--(?:fair(?:\\s|\\(\\*(?s:.*?)\\*\\)|\\\\\\*.*)++)?algorithm\\b");
    private static final Pattern HEAD = Pattern.compile(
            "--(?:fair\\s+)?algorithm\\s+\\w+\\s*(?:\\{|(?:variables?|define|macro|procedure|fair|process|begin)\\b)");
    private static final Pattern ADDED_LABEL = Pattern.compile("\\bLbl_\\d+(?:\\(self\\))?\\s*==|\\blabelRoot\\b");
    private static final Pattern OPTIONS = Pattern.compile("PlusCal\\s*options[^)]*");
    /** With these options the translator writes files and starts TLC. */
    private static final Pattern RUNS_TLC = Pattern.compile("-?\\b(?:my)?spec\\b[\\s,]*[^\\s,]*");
    private static final Pattern NEXT = Pattern.compile("\\bNext\\s*==");
    /** All that the translator takes for a mark. It uses the first of each kind. */
    private static final Pattern MARK = Pattern.compile("--fair|--algorithm|(?:BEGIN|END) +TRANSLATION");

    /**
     * Returns the offset at which the algorithm begins: the last mark with code before the translation, since earlier ones are old
     * versions in comments. Without such a mark it is the first with code, or else the first.
     */
    public Optional<Integer> start() {
        List<Integer> all = ALGORITHM.matcher(text).results().map(MatchResult::start).filter(start -> !isInLineComment(start)).toList();
        List<Integer> withCode = all.stream().filter(start -> HEAD.matcher(TlaSource.withoutComments(text.substring(start))).lookingAt())
                .toList();
        int translation = begin().map(MatchResult::start).orElse(0);
        return withCode.stream().filter(start -> start < translation).reduce((earlier, later) -> later)
                .or(() -> Stream.concat(withCode.stream(), all.stream()).findFirst());
    }

    /** Returns whether there is an algorithm, and neither a translation nor a next-state relation that was written by hand. */
    boolean isUntranslated() {
        return start().filter(start -> HEAD.matcher(TlaSource.withoutComments(text.substring(start))).lookingAt()).isPresent()
                && begin().isEmpty() && !NEXT.matcher(TlaSource.ofModule(text)).find();
    }

    /** Only a line comment ends at a line break. */
    private boolean isInLineComment(int offset) {
        String before = text.substring(0, offset);
        return TlaSource.ofModule(before + "x").endsWith(" ") && TlaSource.ofModule(before + "\nx").endsWith("x");
    }

    /** Returns the algorithm without its comments; empty if there is none. */
    public String algorithm() {
        return start().map(start -> TlaSource.withoutComments(text.substring(start)))
                .map(rest -> rest.substring(0, Math.max(0, rest.indexOf("*)")))).orElse("");
    }

    /** Returns the line that begins the translation. */
    Optional<MatchResult> begin() {
        return line("BEGIN", 0);
    }

    private Optional<MatchResult> end() {
        return begin().flatMap(begin -> line("END", begin.end()));
    }

    /** Prefers a line that has only the mark and a checksum, and then one that has no words before the mark. */
    private Optional<MatchResult> line(String word, int from) {
        String mark = word + " +TRANSLATION";
        return Stream.of("[^\\w\\n]*" + mark + "[^\\w\\n]*(?:(?:chksum|the hash).*)?", "[^\\w\\n]*" + mark + ".*", ".*\\b" + mark + ".*")
                .flatMap(line -> Pattern.compile("(?m)^" + line + "$").matcher(text).region(from, text.length()).results()).findFirst();
    }

    /** Returns the lines between the marks of the translation. */
    Optional<Span> translation() {
        return begin().flatMap(begin -> end().map(end -> new Span(begin.end() + 1, end.start())));
    }

    /** Returns whether the translation may have been made with the option {@code -label}. */
    boolean hasAddedLabels() {
        return ADDED_LABEL.matcher(text).find();
    }

    /** Returns the text without marks in prose, so that the translator finds the algorithm at an offset. It keeps its lines. */
    String forTranslator(int start) {
        List<MatchResult> lines = Stream.of(begin(), end()).flatMap(Optional::stream).toList();
        StringBuilder input = new StringBuilder(MARK.matcher(text).replaceAll(mark -> mark.start() == start
                || lines.stream().anyMatch(line -> line.start() <= mark.start() && mark.end() <= line.end()) ? mark.group()
                        : blanks(mark)));
        if (lines.size() == 2) {
            // The translator counts lines after it has removed those between the marks.
            String lineBreaks = text.substring(lines.get(0).end() + 1, lines.get(1).start()).replaceAll("[^\\n]+", "");
            input.replace(lines.get(0).end() + 1, lines.get(1).end(), lines.get(1).group() + lineBreaks);
        }
        return OPTIONS.matcher(input)
                .replaceAll(options -> Matcher.quoteReplacement(RUNS_TLC.matcher(options.group()).replaceAll(PlusCalSource::blanks)));
    }

    private static String blanks(MatchResult match) {
        return match.group().replaceAll("\\S", " ");
    }

    /** Returns whether the translator would take prose for the algorithm. */
    boolean misleadsTranslator() {
        return MARK.matcher(text).region(0, start().orElse(0)).results().anyMatch(mark -> mark.group().startsWith("--"));
    }

    /** Returns the text with its translation no longer marked as one, so that it may be edited. Every position stays. */
    public String unmarked() {
        return begin().isEmpty() ? text : MARK.matcher(text).replaceAll(mark -> mark.group().toLowerCase(Locale.ROOT));
    }
}
