package dev.synod.course.answers;

import dev.synod.course.lab.Criterion;
import dev.synod.course.lab.Lab;
import dev.synod.trace.Printable;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the entries of an answer in any ordinary notation, given some sample entries. An entry consists of words in any
 * order, of which those that an arrow joins count as one. Other punctuation only separates them, unless a sample has
 * it: then it may carry meaning, and is part of a word.
 */
@NullMarked
public final class AnswerNotation {
    /** The setting of a criterion with samples that students may see. */
    public static final String LIKE = "like";
    /** The setting with the words, besides numbers, that the question has. Students may see them. */
    public static final String NAMES = "names";
    private static final String ARROW = ">";
    private static final Pattern FORWARD = Pattern.compile("[-=\u2013\u2014]*>|[\u2192\u21d2\u27f6\u21a6]");
    private static final Pattern BACKWARD = Pattern.compile("<[-=\u2013\u2014]*|[\u2190\u21d0\u27f5]");
    private static final String ENCLOSING = "[()\\[\\]{}\u27e8\u27e9\"'`]";
    /** Only these separate words without relating them. Another sign could be an arrow, or a negation. */
    private static final Pattern SEPARATOR = Pattern.compile(
            ">*(?:[\\s,;:=|/&.\\-\\u2013\\u2014\\u2016\\u2225\\u2194]*|<[-=]+>)<*");
    private static final Pattern LIST_NUMBER = Pattern.compile("^\\d+[.)]\\s*(?=\\D)");
    private static final Pattern BRACKETED = Pattern.compile("[(\\[{<\u27e8]([^()\\[\\]{}<>\u27e8\u27e9]+)[)\\]}>\u27e9]");

    /**
     * What a file says.
     *
     * @param entries    each entry as its sorted words, with the text that the student wrote
     * @param unreadable a sentence for each line that is like no sample
     */
    public record Reading(List<Map.Entry<List<String>, String>> entries, List<String> unreadable) {
    }

    private final List<String> shown;
    private final Pattern word;
    private final List<List<String>> samples;
    private final boolean isStrict;
    private final List<String> names;

    /**
     * Creates the notation of a question.
     *
     * @param like  the samples that students may see. If there is none, an entry may have any form
     * @param names the words that an entry may have besides numbers; none for any
     * @param right the correct entries, if they are known
     */
    public AnswerNotation(List<String> like, List<String> names, List<String> right) {
        shown = List.copyOf(like);
        isStrict = !like.isEmpty();
        List<String> texts = isStrict ? like : right;
        String symbols = String.join(" ", texts).replaceAll("[-=]*>|[\\p{L}\\p{N}_\\s,:;|]|" + ENCLOSING, "");
        String letters = "\\p{L}\\p{N}_" + (symbols.isEmpty() ? "" : Pattern.quote(symbols));
        // A sign or a decimal point changes a number.
        word = Pattern.compile("(?:(?<![\\p{L}\\p{N}-])-(?=\\d))?(?:\\d+\\.\\d+|[" + letters + "]+)");
        samples = texts.stream().map(this::words).toList();
        this.names = names.stream().flatMap(name -> words(name).stream()).toList();
    }

    /** Returns a sentence for each line of a project's answers that the grader could not read. */
    public static List<String> unreadable(Lab lab, Map<String, String> files) {
        List<String> sentences = new ArrayList<>();
        for (Criterion criterion : lab.criteria()) {
            if (criterion.kind().equals("answer")) {
                String file = criterion.settings().text("file", "");
                AnswerNotation notation = new AnswerNotation(criterion.settings().texts(LIKE, List.of()),
                        criterion.settings().texts(NAMES, List.of()), List.of());
                sentences.addAll(notation.read(file, files.getOrDefault(file, "")).unreadable());
            }
        }
        return sentences;
    }

    /** Reads a file. What follows {@code #} in a line is a comment. */
    public Reading read(String file, String text) {
        List<Map.Entry<List<String>, String>> entries = new ArrayList<>();
        List<String> unreadable = new ArrayList<>();
        List<String> lines = text.lines().map(line -> line.replaceFirst("#.*", "").strip()).toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (words(line).isEmpty()) {
                continue;
            }
            // The line as one entry comes first, so that no other reading can hide an entry that the samples allow.
            Optional<List<String>> parts = splittings(line).filter(each -> each.stream().allMatch(this::fits)).findFirst();
            String refusal = file + ":" + (i + 1) + ": cannot read \"" + line + "\". ";
            if (parts.isEmpty() && isStrict) {
                unreadable.add(Printable.line(refusal + "Write a line like \""
                        + String.join("\" or \"", shown) + "\", or begin a comment with #."));
                continue;
            }
            for (String part : parts.orElse(List.of(line))) {
                entry(part).stream().filter(this::isForeign).findFirst().ifPresentOrElse(
                        name -> unreadable.add(Printable.line(refusal + "The question has no " + name + ". Use "
                                + String.join(", ", names) + ".")),
                        () -> entries.add(Map.entry(entry(part), part.strip())));
            }
        }
        return new Reading(entries, unreadable);
    }

    private boolean isForeign(String name) {
        return !names.isEmpty() && !names.contains(name) && !form(name).equals("0");
    }

    /** Returns the ways in which a line may consist of entries. */
    private Stream<List<String>> splittings(String line) {
        String unnumbered = LIST_NUMBER.matcher(line).replaceFirst("");
        List<String> bracketed = BRACKETED.matcher(unnumbered).results().map(found -> found.group(1)).toList();
        boolean isAllBracketed = words(BRACKETED.matcher(unnumbered).replaceAll(" ")).isEmpty();
        return Stream.of(List.of(line), List.of(unnumbered), isAllBracketed ? bracketed : List.of(line),
                List.of(unnumbered.split(";")), List.of(unnumbered.split(","))).filter(parts -> !parts.isEmpty());
    }

    private boolean fits(String text) {
        List<String> shape = shape(entry(text));
        return samples.stream().anyMatch(sample -> shape(sample).equals(shape));
    }

    /** Returns the sorted words of an entry. A sample with arrows lends them to the same words in the same order. */
    private List<String> entry(String text) {
        List<String> words = words(text);
        List<String> forms = words.stream().map(AnswerNotation::form).toList();
        boolean isPlainSample = samples.stream().anyMatch(sample -> shape(sample).equals(shape(words)));
        for (List<String> sample : isPlainSample ? List.<List<String>>of() : samples) {
            if (sample.stream().flatMap(each -> Stream.of(form(each).split(ARROW))).toList().equals(forms)) {
                return joinedLike(sample, words).stream().sorted().toList();
            }
        }
        return words.stream().sorted().toList();
    }

    private static List<String> joinedLike(List<String> sample, List<String> words) {
        List<String> joined = new ArrayList<>();
        int next = 0;
        for (String model : sample) {
            int length = model.split(ARROW).length;
            joined.add(String.join(ARROW, words.subList(next, next + length)));
            next += length;
        }
        return joined;
    }

    /** Returns the words in their order, in lower case. Those that an arrow joins are one, with the source first. */
    private List<String> words(String text) {
        String plain = Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT)
                .replace('\u2212', '-').replaceAll("(?<=\\S)\\s+to\\s+(?=\\S)", ARROW)
                .replaceAll("(?<=\\S)\\s+and\\s+(?=\\S)|^from\\s+", " ");
        List<String> words = new ArrayList<>();
        Matcher matcher = word.matcher(plain);
        int end = 0;
        for (MatchResult found : matcher.results().toList()) {
            String gap = words.isEmpty() ? "" : plain.substring(end, found.start()).replaceAll(ENCLOSING, "").strip();
            if (FORWARD.matcher(gap).matches()) {
                words.add(words.remove(words.size() - 1) + ARROW + found.group());
            } else if (BACKWARD.matcher(gap).matches()) {
                words.add(found.group() + ARROW + words.remove(words.size() - 1));
            } else {
                boolean isSeparator = SEPARATOR.matcher(gap).matches() && !gap.matches(">-+|-+<");
                words.addAll(isSeparator ? List.of(found.group()) : List.of(gap, found.group()));
            }
            end = found.end();
        }
        return words;
    }

    private static List<String> shape(List<String> words) {
        return words.stream().map(AnswerNotation::form).sorted().toList();
    }

    /** Tells single letters, longer names and numbers apart, but says nothing of which are right. */
    private static String form(String word) {
        return Stream.of(word.split(ARROW)).map(part -> part.replaceAll("\\p{L}{2,}", "ww").replaceAll("\\p{L}", "w")
                .replaceAll("^-(?=\\d)", "").replaceAll("\\d+(\\.\\d+)?", "0")).collect(Collectors.joining(ARROW));
    }
}
