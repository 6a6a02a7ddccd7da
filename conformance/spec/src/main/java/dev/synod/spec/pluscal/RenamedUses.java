package dev.synod.spec.pluscal;

import dev.synod.spec.finding.Place;
import dev.synod.spec.finding.Severity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the uses of one renamed name, and judges each by the process that it is about. Constants have no values here,
 * so identifiers are compared as text. Only an exact match makes a use harmless.
 *
 * @param keeping the identifiers, or sets of them, of the processes whose declaration has kept the name
 * @param renamed those of the processes that have a renamed one
 */
@NullMarked
record RenamedUses(String name, List<String> keeping, List<String> renamed, WrittenText algorithm,
        List<WrittenText> modules) {
    /** An index with at most one more inside, as in {@code [next[p]]}. Its group is the content. */
    private static final String INDEX = "\\[((?:[^\\[\\]]|\\[[^\\[\\]]*])*+)]";
    private static final String PC = "\\bpc\\b'?\\s*(?:" + INDEX + ")?'?";
    private static final String COMPARED = "\\s*(?:=|#|/=|\\\\in\\b|\\\\notin\\b)\\s*+";
    /** As in {@code pc[p] = label}, through which any string may reach pc. */
    private static final String PC_AND_NAME = "\\bpc'?\\s*" + INDEX + "'?" + COMPARED + "(?!pc\\b)[A-Za-z]";
    /** A string, a name, a number, or the dots of a range. */
    private static final Pattern WORD = Pattern.compile(PlainStrings.STRING + "|(?<![\\w\\\\])\\w+|\\.\\.");
    /** These cover processes without naming them. */
    private static final Set<String> SEVERAL = Set.of("ProcSet", "DOMAIN", "..");

    /** A use: a note if it is about a process that kept the name, an error if about another, else a warning. */
    record Use(Place place, Severity severity) {
    }

    /** Returns the uses of a label as a string, given whether the algorithm also has that string as data. */
    List<Use> asString(boolean isData) {
        String string = '"' + name + '"';
        String comparison = PC + COMPARED + "(?:\\{[^{}]*)?" + string + "|" + string + "\\s*[=#]\\s*" + PC;
        boolean readsPc = texts().anyMatch(text -> text.find(PC).findAny().isPresent());
        boolean comparesWithName = modules.stream().anyMatch(text -> text.find(PC_AND_NAME).findAny().isPresent());
        List<Use> uses = new ArrayList<>();
        for (WrittenText text : texts().toList()) {
            // Outside of a comparison, data such as a message's type needs a name through which it can reach pc.
            boolean mayReachPc = isData ? comparesWithName && !text.equals(algorithm) : readsPc;
            // As an index, the string is a process.
            String regex = mayReachPc ? comparison + "|(?<!\\[)" + string : comparison;
            text.find(regex).forEach(use -> uses.add(new Use(text.place(use.end() - 1),
                    process(text, use).map(this::ofDirectUse).orElseGet(this::ofIndirectUse))));
        }
        return uses;
    }

    /** Returns the uses of a variable or an action. One that names no process, unlike {@code n[p]}, may mean either. */
    List<Use> asName() {
        String applied = WrittenText.word(name) + "'?(?:" + INDEX + "|\\(([^()]*)\\))";
        return modules.stream().flatMap(text -> text.usesOf(name).map(use -> {
            Optional<MatchResult> indexed = text.find(applied).filter(each -> each.start() == use.start()).findAny();
            Severity severity = indexed.isEmpty() ? Severity.ERROR
                    : process(text, indexed.get()).map(this::ofDirectUse).orElseGet(this::ofIndirectUse);
            return new Use(text.place(use.start()), severity);
        })).toList();
    }

    /** Returns the process or the set of processes in one of the two groups of a use. */
    private static Optional<String> process(WrittenText text, MatchResult use) {
        return Optional.ofNullable(use.group(use.group(1) != null ? 1 : 2))
                .flatMap(index -> text.rangeOf(index, use.start()));
    }

    private Severity ofDirectUse(String process) {
        if (keeping.stream().map(RenamedUses::bare).anyMatch(bare(process)::equals)) {
            return Severity.NOTE;
        }
        // An index that depends on the state, such as the owner of a lock, is any process that the algorithm assigns.
        boolean varies = words(List.of(process)).stream().anyMatch(word -> word.equals("self")
                || algorithm.find(WrittenText.word(word) + "\\s*(?:" + INDEX + ")?\\s*:=").findAny().isPresent());
        return varies || coversRenamed(words(List.of(process))) ? Severity.ERROR : Severity.WARNING;
    }

    /** A use such as {@code At(p, "cs")} is about every process, unless the formulas name only one that kept it. */
    private Severity ofIndirectUse() {
        Set<String> named = words(modules.stream().map(text -> text.text().substring(text.namesFrom())).toList());
        return coversRenamed(named) || Collections.disjoint(named, words(keeping)) ? Severity.ERROR : Severity.WARNING;
    }

    private boolean coversRenamed(Set<String> words) {
        return keeping.isEmpty() || !Collections.disjoint(words, SEVERAL)
                || !Collections.disjoint(words, words(renamed));
    }

    /** Returns the words of some expressions, and of the definitions that they use. */
    private Set<String> words(List<String> expressions) {
        Set<String> found = new HashSet<>();
        List<String> queue = new ArrayList<>(expressions);
        for (int next = 0; next < queue.size(); next++) {
            WORD.matcher(queue.get(next)).results().map(MatchResult::group).filter(found::add)
                    .forEach(word -> texts().flatMap(text -> text.definitionsOf(word)).forEach(queue::add));
        }
        return found;
    }

    private Stream<WrittenText> texts() {
        return Stream.concat(Stream.of(algorithm), modules.stream());
    }

    private static String bare(String expression) {
        return expression.replaceAll("[\\s;(){}]", "");
    }
}
