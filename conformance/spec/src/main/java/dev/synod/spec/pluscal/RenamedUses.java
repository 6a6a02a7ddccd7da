package dev.synod.spec.pluscal;

import dev.synod.spec.finding.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the uses of one renamed name that may be about a process which has lost it. Constants have no values here, so
 * identifiers are compared as text. A use is harmless only if the text shows that; any other could hide a violation.
 *
 * @param keeping the identifiers, or sets of them, of the processes whose declaration has kept the name
 * @param renamed those of the processes that have a renamed one
 * @param knowing whether a formula has one of the new names
 */
@NullMarked
record RenamedUses(String name, List<String> keeping, List<String> renamed, Predicate<String> knowing,
        WrittenText algorithm, List<WrittenText> modules) {
    /** An index with at most one more inside, as in {@code [next[p]]}. Its group is the content. */
    private static final String INDEX = "\\[((?:[^\\[\\]]|\\[[^\\[\\]]*])*+)]";
    private static final String PC = "\\bpc\\b'?\\s*(?:" + INDEX + ")?'?";
    private static final String COMPARED = "\\s*(?:=|#|/=|\\\\in\\b|\\\\notin\\b)\\s*+";
    /** As in {@code pc[p] = label}, through which any string may reach pc. */
    private static final String PC_AND_NAME = "\\bpc'?\\s*" + INDEX + "'?" + COMPARED + "(?!pc\\b)[A-Za-z]";
    /** Any use of pc but one such as {@code pc[p] = "Done"}. */
    private static final String PC_AND_NO_STRING = "(?>" + PC + ")(?!\\s*(?:=|#|/=)\\s*\")";
    private static final String LITERAL = "\\d+|\"[^\"]*\"";
    private static final Pattern RANGE = Pattern.compile("([\\w+*-]+)\\.\\.([\\w+*-]+)");
    /** As in {@code S \ {p}}. Its group is the whole set. */
    private static final Pattern SUBSET = Pattern.compile("([^\\\\]+)\\\\\\{[^{}]*}");
    /** How many definitions or calls are followed, since they may be recursive. */
    private static final int DEPTH = 5;

    /** Returns the ambiguous uses of a label as a string, given whether the algorithm also has that string as data. */
    List<Place> asString(boolean isData) {
        String string = '"' + name + '"';
        String comparison = PC + COMPARED + "(?:\\{[^{}]*)?" + string + "|" + string + "\\s*[=#]\\s*" + PC;
        boolean readsRenamedPc = texts()
                .anyMatch(text -> text.find(PC_AND_NO_STRING).anyMatch(use -> !isKept(text, use)));
        boolean comparesWithName = modules.stream().anyMatch(text -> text.find(PC_AND_NAME).findAny().isPresent());
        List<Place> uses = new ArrayList<>();
        for (WrittenText text : texts().toList()) {
            // Outside of a comparison, data such as a message's type needs a name through which it can reach pc.
            boolean mayReachPc = readsRenamedPc && (!isData || (comparesWithName && !text.equals(algorithm)));
            // As an index, the string is a process.
            String regex = mayReachPc ? comparison + "|(?<!\\[)" + string : comparison;
            text.find(regex).filter(use -> !isKept(text, use) && !knowing.test(text.formulaAround(use.start())))
                    .forEach(use -> uses.add(text.place(use.end() - 1)));
        }
        return uses;
    }

    /** Returns the ambiguous uses of a variable or an action. One that names no process may mean either. */
    List<Place> asName() {
        String applied = WrittenText.word(name) + "'?(?:" + INDEX + "|\\(([^()]*)\\))";
        return modules.stream().flatMap(text -> text.usesOf(name)
                .filter(use -> !knowing.test(text.formulaAround(use.start())))
                .filter(use -> text.find(applied).noneMatch(each -> each.start() == use.start() && isKept(text, each)))
                .map(use -> text.place(use.start()))).toList();
    }

    /** Returns whether one of the groups of a use has a process, and that has kept the name. */
    private boolean isKept(WrittenText text, MatchResult use) {
        return IntStream.rangeClosed(1, use.groupCount()).mapToObj(use::group)
                .anyMatch(process -> process != null && isKept(text, process, use.start(), DEPTH));
    }

    /** A bound name is judged by its set, and a parameter by the arguments of all calls. */
    private boolean isKept(WrittenText text, String process, int offset, int depth) {
        WrittenText.Binder binder = text.bindingOf(process, offset).orElse(null);
        if (!(binder instanceof WrittenText.Parameter parameter)) {
            return allKept(binder instanceof WrittenText.Quantifier quantifier ? quantifier.set() : process, DEPTH);
        }
        String earlierArguments = "[^,(){<\\[]+,".repeat(parameter.position());
        String call = WrittenText.word(parameter.operator()) + "(?:\\s*\\(" + earlierArguments + "([^,()]+)[,)])?";
        List<Boolean> calls = texts().flatMap(caller -> caller.find(call).filter(each -> !caller.definesAt(each.start()))
                .map(each -> depth > 0 && each.group(1) != null
                        && isKept(caller, each.group(1), each.start(), depth - 1))).toList();
        return !calls.isEmpty() && !calls.contains(false);
    }

    private boolean allKept(String processes, int depth) {
        List<String> kept = keeping.stream().flatMap(set -> parts(set, DEPTH)).toList();
        List<String> lost = renamed.stream().flatMap(set -> parts(set, DEPTH)).toList();
        boolean lostAreKnown = !kept.isEmpty() && lost.stream().allMatch(part -> part.matches(LITERAL));
        return parts(processes, DEPTH).allMatch(part -> {
            Matcher subset = SUBSET.matcher(part);
            return kept.contains(part) || (lostAreKnown && part.matches(LITERAL) && !lost.contains(part))
                    || (depth > 0 && subset.matches() && allKept(subset.group(1), depth - 1));
        });
    }

    /** Returns elements and subsets that together make up a set, as far as its text shows them; or else the text. */
    private Stream<String> parts(String set, int depth) {
        String bare = set.replaceAll("[\\s;()]", "");
        List<String> definitions = texts().flatMap(text -> text.definitionsOf(bare)).toList();
        if (depth > 0 && definitions.size() == 1) {
            return parts(definitions.get(0), depth - 1);
        }
        if (bare.matches("\\{[\\w\",+*-]+}|[^\\\\]+(?:\\\\(?:cup|union)[^\\\\]+)+")) {
            return Stream.of(bare.split(bare.contains("\\") ? "\\\\(?:cup|union)" : "[{,}]"))
                    .filter(part -> !part.isEmpty()).flatMap(part -> parts(part, depth));
        }
        Matcher range = RANGE.matcher(bare);
        if (!range.matches()) {
            return Stream.of(bare);
        }
        if (bare.matches("\\d{1,3}\\.\\.\\d{1,3}")) {
            return IntStream.rangeClosed(Integer.parseInt(range.group(1)), Integer.parseInt(range.group(2)))
                    .mapToObj(String::valueOf);
        }
        return Stream.of(bare, range.group(1), range.group(2));
    }

    private Stream<WrittenText> texts() {
        return Stream.concat(Stream.of(algorithm), modules.stream());
    }
}
