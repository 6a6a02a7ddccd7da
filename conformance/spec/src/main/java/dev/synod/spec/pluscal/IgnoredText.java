package dev.synod.spec.pluscal;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.finding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Finds PlusCal that the translator passes over without a word. */
@NullMarked
record IgnoredText(String file, PlusCalModule module) {
    private static final String KEYWORD = "assert|await|begin|call|define|do|either|else|elsif|end|fair|goto|if|macro|or"
            + "|print|procedure|process|return|skip|then|variables?|when|while|with"
            + "|CASE|CHOOSE|DOMAIN|ELSE|ENABLED|EXCEPT|IF|IN|LET|SUBSET|THEN|UNCHANGED|UNION";
    /** A name or a number: a word that is neither a keyword nor an operator such as {@code \in}. */
    private static final String OPERAND = "(?<![\\w\\\\])(?!(?:" + KEYWORD + ")\\b)\\w+";
    /** Code has an operator between any two operands, unlike "is one step", and has no "or," or final full stop. */
    private static final Pattern PROSE =
            Pattern.compile(OPERAND + "\\s+" + OPERAND + "|\\b(?:" + KEYWORD + "),|(?<!\\.)\\.\\s*$");
    private static final String PROCESS = "process\\s*\\(?\\s*\\w+\\s*(?:=|\\\\in\\b)[^\\n]+?";
    private static final String PROCEDURE = "(?:procedure|macro)\\s+\\w+\\s*\\([^()]*\\)";
    /** The head of a process, procedure or macro, and the start of its body. */
    private static final Pattern DECLARATION =
            Pattern.compile("\\b(?:" + PROCESS + "|" + PROCEDURE + ")\\s*(?:(?<=\\))\\s*\\{|begin\\b|variables?\\b)");
    /** After at most one label, code begins with a keyword, an assignment or the call of a macro. */
    private static final Pattern START = Pattern.compile(
            "[\\s;{}]*(?:\\w+\\s*:[+-]?[\\s{]*)?(?:(?:" + KEYWORD + ")\\b|\\w+\\s*(?::=|[\\[(]|\\.\\w))");
    private static final Pattern STATEMENT = Pattern.compile(":=|\\b(?:skip|assert|await|when|goto|call|print)\\b");
    /** What completes a statement: a semicolon at the end of a line or a block, or an "end". */
    private static final Pattern TERMINATOR = Pattern.compile("(?m)[^\\s;] *;[ }]*$|\\bend\\s+(?:algorithm|process)\\b");
    private static final Pattern ALGORITHM = Pattern.compile("--(?:fair\\s+)?algorithm\\s+\\w+\\s*"
            + "(?:\\{|(?:variables?|define|macro|procedure|fair|process|begin)\\b)");
    private static final Pattern OPTIONS = Pattern.compile("(?i)PlusCal\\s*options?\\s*\\(([^)]*)");
    private static final Pattern TERMINATION = Pattern.compile("\\btermination\\b");

    /** Returns the findings, given the offset at which the translator has stopped reading the algorithm. */
    List<Finding> findings(int end) {
        List<Finding> found = new ArrayList<>();
        codeAfter(end).ifPresent(found::add);
        String text = module.ascii.text;
        ALGORITHM.matcher(text).region(end, text.length()).results().forEach(other -> found.add(warning(other.start(),
                "this algorithm is not checked, because only the first one, in line " + module.firstLine()
                        + ", is translated", "Move it to a module of its own")));
        found.addAll(ofOptions());
        return found;
    }

    /**
     * Looks at the rest of the algorithm's comment. Code that follows the algorithm directly was cut off by a brace or
     * an "end" too many, which is an error. After a line of prose it may be a quotation, and gets a warning.
     * So may a statement before prose, as in "Example: x := 2;".
     */
    private Optional<Finding> codeAfter(int end) {
        String comment = module.source.algorithm();
        String rest = ALGORITHM.split(comment.substring(Math.min(end - module.start, comment.length())), 2)[0];
        List<String> lines = PlainStrings.STRING.matcher(rest).replaceAll("0").lines().toList();
        Predicate<String> mayBeCode = PROSE.asPredicate().negate();
        String leading = lines.stream().takeWhile(mayBeCode).collect(Collectors.joining("\n"));
        boolean mayBeQuoted = !lines.stream().allMatch(mayBeCode) && WrittenText.balance(leading) == 0
                && !WrittenText.word("end").matcher(leading).find() && !DECLARATION.matcher(leading).find();
        boolean certain = START.matcher(rest).lookingAt() && isCode(leading) && !mayBeQuoted;
        String code = lines.stream().map(line -> mayBeCode.test(line) ? line : "").collect(Collectors.joining("\n"));
        if (!certain && !isCode(code) && !code.contains(":=")) {
            return Optional.empty();
        }
        int last = module.ascii.line(end - 1);
        int first = last + (int) code.lines().takeWhile(line -> line.matches("\\W*")).count();
        return Optional.of(new Finding(FindingKind.IGNORED_TEXT, certain ? Severity.ERROR : Severity.WARNING,
                new Place(file, first, 0), "this PlusCal is not translated, because the algorithm ends in line " + last,
                "Check the braces or \"end\"s before it; if it is not meant to run, give it a comment of its own"));
    }

    private static boolean isCode(String text) {
        boolean closesABlock = WrittenText.balance(text) < 0;
        boolean hasStatement = STATEMENT.matcher(text).find() && (closesABlock || TERMINATOR.matcher(text).find());
        return hasStatement || DECLARATION.matcher(text).find();
    }

    private List<Finding> ofOptions() {
        List<Finding> found = new ArrayList<>();
        boolean read = false;
        for (MatchResult options : OPTIONS.matcher(module.ascii.text).results().toList()) {
            if (read || !options.group().matches("(?s)PlusCal\\s*options.*")) {
                found.add(warning(options.start(), "these options have no effect",
                        "The translator reads only the first \"PlusCal options\", in this spelling"));
                continue;
            }
            read = true;
            PlusCalSource.RUNS_TLC.matcher(options.group(1)).results().forEach(option -> found.add(warning(
                    options.start(), "the option " + option.group().strip() + " has no effect", "Remove it")));
        }
        return found;
    }

    /** The option adds a property to the configuration that the translator writes, which no model of Synod's has. */
    List<Finding> ofTermination() {
        return OPTIONS.matcher(module.ascii.text).results().limit(1)
                .filter(options -> TERMINATION.matcher(options.group(1)).find())
                .map(options -> Finding.of(FindingKind.UNCHECKED_TERMINATION, at(options.start()),
                        "termination is not checked: the option -termination only adds fairness",
                        "Add PROPERTY Termination to the configuration")).toList();
    }

    private Finding warning(int offset, String message, String remedy) {
        return Finding.of(FindingKind.IGNORED_TEXT, at(offset), message, remedy).as(Severity.WARNING);
    }

    private Place at(int offset) {
        return new Place(file, module.ascii.line(offset), 0);
    }
}
