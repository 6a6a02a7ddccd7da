package dev.synod.spec.pluscal;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.finding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Finds PlusCal that the translator passes over without a word. */
@NullMarked
record IgnoredText(String file, PlusCalModule module) {
    /**
     * Prose may follow an algorithm in its comment. It has neither the head of a process or procedure, nor a complete
     * assignment at its start, nor a statement before a closing brace or "end".
     */
    private static final Pattern CODE = Pattern.compile(
            "(?m:^|[;}])\\s*(?:fair\\s*\\+?\\s*)?process\\s*\\(?\\s*\\w+\\s*(?:=|\\\\in\\b)"
            + "|\\A[\\s;}]*(?:\\w+\\s*:\\s*)?[\\w.\\[\\]]+\\s*:=[^\\n]*;"
            + "|(?m:^|[;}])\\s*\\b(?:procedure|macro)\\s+\\w+\\s*\\([^()]*\\)\\s*(?:\\{|begin\\b|variables?\\b)"
            + "|\\A[\\s;}]*(?:\\w+\\s*:(?=(?s:.*)(?::=|;|\\b(?:skip|assert|await|goto|call)\\b))"
            + "|\\w+[^\\n]*:=|(?:assert|await|when|call|goto|if|else|either|or|while|with)\\b)"
            + "(?s:.*)(?:}|\\bend\\s+algorithm)[\\s;*]*\\z");
    private static final Pattern ALGORITHM = Pattern.compile("--(?:fair\\s+)?algorithm\\s+\\w+\\s*"
            + "(?:\\{|(?:variables?|define|macro|procedure|fair|process|begin)\\b)");
    private static final Pattern OPTIONS = Pattern.compile("(?i)PlusCal\\s*options\\s*\\(([^)]*)");
    private static final Pattern TERMINATION = Pattern.compile("\\btermination\\b");

    /** Returns the findings, given the offset at which the translator has stopped reading the algorithm. */
    List<Finding> findings(int end) {
        List<Finding> found = new ArrayList<>();
        String algorithm = module.source.algorithm();
        String rest = algorithm.substring(Math.min(end - module.start, algorithm.length()));
        Matcher code = CODE.matcher(ALGORITHM.split(rest, 2)[0]);
        if (code.find()) {
            int skipped = code.group().length() - code.group().stripLeading().length();
            found.add(Finding.of(FindingKind.IGNORED_TEXT, at(end + code.start() + skipped),
                    "this PlusCal is not translated, because the algorithm ends in line " + module.ascii.line(end - 1),
                    "Check the braces or \"end\"s before it; if it is not meant to run, put it into a comment"));
        }
        String text = module.ascii.text;
        ALGORITHM.matcher(text).region(end, text.length()).results().forEach(other -> found.add(warning(other.start(),
                "this algorithm is not checked, because only the first one, in line " + module.firstLine()
                        + ", is translated", "Move it to a module of its own")));
        boolean read = false;
        for (MatchResult options : OPTIONS.matcher(text).results().toList()) {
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
                .map(options -> warning(options.start(), "termination is not checked: the option -termination only adds"
                        + " fairness", "Add PROPERTY Termination to the configuration")).toList();
    }

    private Finding warning(int offset, String message, String remedy) {
        return Finding.of(FindingKind.IGNORED_TEXT, at(offset), message, remedy).as(Severity.WARNING);
    }

    private Place at(int offset) {
        return new Place(file, module.ascii.line(offset), 0);
    }
}
