package dev.synod.spec.pluscal;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.index.ModuleIndex;
import dev.synod.spec.text.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds a translation that does not match its algorithm. It compares the parsed translation with a fresh one, in their
 * {@link NormalForm}. The checksums cannot tell: many modules have none, and versions compute them differently.
 *
 * @param file the module's file as messages name it
 */
@NullMarked
public record TranslationCheck(String file, PlusCalModule module) {
    private static final String FIRST_MARK = "The translator takes the first --algorithm or --fair, and the first BEGIN TRANSLATION"
            + " and END TRANSLATION, even in prose or in an old copy";

    /** Returns the findings, given whether the translation's fairness conditions matter. */
    public List<Finding> findings(boolean fairness) {
        return findings(fairness, List.of());
    }

    /** Does the same, given the acceptances in a configuration. */
    public List<Finding> findings(boolean fairness, List<TranslationAcceptance> configured) {
        return findings(fairness, configured, Map.of());
    }

    /** Does the same, given also the texts of a model's modules by their files. They may use the translation's names. */
    public List<Finding> findings(boolean fairness, List<TranslationAcceptance> configured, Map<String, String> modules) {
        if (module.isUntranslated()) {
            return error().map(error -> List.of(Finding.of(FindingKind.UNTRANSLATED_ALGORITHM, algorithm(), untranslatable(error),
                    "Correct it" + otherMarks()))).orElseGet(() -> faults(fairness, modules));
        } else if (module.source.begin().isEmpty()) {
            return unmarked().stream().toList();
        }
        Optional<Finding> stale = stale(fairness);
        if (stale.isEmpty()) {
            return faults(fairness, modules);
        }
        // An algorithm with an error is accepted only by its fingerprint. It may be meant for another translator.
        Optional<Finding> judged = acceptance(configured).filter(each -> error().isEmpty() || !each.fingerprint().isEmpty())
                .map(each -> each.judge(algorithm(), module.fingerprint()));
        return List.of(judged.orElse(stale.get()));
    }

    /** Returns the finding about an algorithm beside definitions that are not marked as its translation. */
    private Optional<Finding> unmarked() {
        if (module.source.lacksBegin()) {
            return outOfDate("its first line is missing", "Put the line \\* BEGIN TRANSLATION before it");
        }
        return Optional.of(Finding.of(FindingKind.UNTRANSLATED_ALGORITHM, algorithm(),
                "the PlusCal algorithm is not checked, because the module has its own variables, Init, Next, Spec or vars",
                "If that is its translation, put it between the lines \\* BEGIN TRANSLATION and \\* END TRANSLATION"))
                .filter(warning -> module.result() instanceof Translator.Translated);
    }

    /** Returns the acceptance that is meant for this translation, even if it has expired. One with a fingerprint is preferred. */
    public Optional<TranslationAcceptance> acceptance(List<TranslationAcceptance> configured) {
        List<TranslationAcceptance> all = Stream.concat(TranslationAcceptance.in(file, module.text).stream(), configured.stream())
                .filter(each -> each.covers(file) && !module.tokens.isEmpty()).toList();
        return all.stream().filter(each -> each.fingerprint().equals(module.fingerprint())).findFirst()
                .or(() -> all.stream().max(Comparator.comparing(each -> !each.fingerprint().isEmpty())));
    }

    /** Returns whether there is a translation, and it differs from a fresh one. */
    public boolean differs() {
        return !module.tokens.isEmpty() && stale(true).isPresent();
    }

    /** Returns the warning for a model that does not list Termination, if the module's options ask for that property. */
    public List<Finding> uncheckedTermination() {
        return new IgnoredText(file, module).ofTermination();
    }

    private List<Finding> faults(boolean fairness, Map<String, String> modules) {
        if (!(module.result() instanceof Translator.Translated fresh)) {
            return List.of();
        }
        List<Finding> found = new ArrayList<>();
        List<String> warnings = new ArrayList<>(fresh.warnings());
        fresh.details().ifPresent(details -> {
            PlusCalTree tree = details.tree();
            found.addAll(PlusCalFaults.capturedVariable(tree, algorithm()).map(List::of)
                    .orElseGet(() -> fairness ? PlusCalFaults.lostFairness(tree, algorithm()) : List.of()));
            PlusCalFaults.ownStack(details.renamed(), algorithm()).ifPresent(found::add);
            found.addAll(WrongCalls.in(details, algorithm()));
            found.addAll(WrongRanges.in(details.renamed(), fresh.tokens(), algorithm()));
            if (tree.end(module.ascii) > module.start) {
                found.addAll(new IgnoredText(file, module).findings(tree.end(module.ascii)));
            }
            // This warning of the translator does not say which names.
            if (warnings.removeIf(warning -> warning.contains("symbols were renamed"))) {
                found.addAll(new NameClashes(file, module, details, extending(modules)).findings());
            }
        });
        warnings.forEach(warning -> found.add(
                Finding.of(FindingKind.TRANSLATOR_WARNING, algorithm(), "the PlusCal translator warns: " + warning, "")));
        return Collections.unmodifiableList(found);
    }

    /** Returns the modules that extend or instantiate this one, directly or not. One with its own algorithm means its own labels. */
    private Map<String, String> extending(Map<String, String> modules) {
        Map<String, String> found = new LinkedHashMap<>();
        List<String> files = new ArrayList<>(List.of(file));
        for (int next = 0; next < files.size(); next++) {
            String name = files.get(next).replaceAll(".*[/\\\\]|\\.tla$", "");
            modules.forEach((other, text) -> {
                boolean hasAlgorithm = text.matches("(?s).*--(fair\\s+)?algorithm\\b.*");
                boolean usesIt = ModuleIndex.of(text).imports().stream()
                        .anyMatch(used -> used.module().equals(name) && !(used.instance() && hasAlgorithm));
                if (usesIt && found.put(other, text) == null) {
                    files.add(other);
                }
            });
        }
        return found;
    }

    private Optional<Finding> stale(boolean fairness) {
        if (module.source.hasAlgorithmBetweenMarks()) {
            long line = module.source.text().substring(0, module.source.begin().orElseThrow().end()).lines().count();
            return outOfDate("BEGIN TRANSLATION in line " + line + " stands before the algorithm",
                    FIRST_MARK + ". Reword the comment in line " + line);
        } else if (module.source.start().isEmpty()) {
            return outOfDate("the module has no algorithm",
                    "Begin it with --algorithm or --fair algorithm. If the module is plain TLA+ now, delete the two marks");
        }
        if (!(module.result() instanceof Translator.Translated fresh)) {
            return outOfDate(untranslatable(error().orElseThrow()), "Correct it, then run: " + command() + otherMarks());
        }
        AsciiText stored = new AsciiText(module.translation.map(module.ascii::of).orElse(""));
        if (stored.text.equals(fresh.text().text)) {
            return Optional.empty();
        }
        Optional<ParsedNode> storedTree = ParsedNode.parse(stored);
        Optional<ParsedNode> freshTree = ParsedNode.parse(fresh.text());
        Predicate<Boolean> areAlike = fair -> storedTree.map(tree -> NormalForm.of(tree, fair))
                .equals(freshTree.map(tree -> NormalForm.of(tree, fair)));
        boolean sameTokens = words(module.tokens).equals(words(fresh.tokens()));
        // If neither parses, the parser's error is all that needs to be said, unless the algorithm has changed since.
        if (freshTree.isPresent() ? areAlike.test(fairness) : storedTree.isEmpty() && sameTokens) {
            return Optional.empty();
        }
        String orAccept = ". If you edited the translation on purpose, add this comment instead: " + TranslationAcceptance.template(module);
        if (sameTokens) {
            return outOfDate("a list of conjuncts or disjuncts is indented otherwise in the algorithm", "Run: " + command() + orAccept);
        } else if (freshTree.isPresent() && areAlike.test(false)) {
            return outOfDate("it does not match the algorithm's fairness", "If it was made with an option such as -wf, add"
                    + " \"PlusCal options (-wf)\" in a comment; otherwise run: " + command() + orAccept);
        }
        String run = module.source.hasSeveralMarks() ? FIRST_MARK + ". Reword those that are not meant, then run: " : "Run: ";
        return outOfDate("it does not match the algorithm", run + command() + orAccept);
    }

    private static List<String> words(List<Token> tokens) {
        return tokens.stream().map(Token::word).toList();
    }

    private static String untranslatable(Finding error) {
        return "the algorithm cannot be translated (line " + error.place().line() + ": " + error.message() + ")";
    }

    private String otherMarks() {
        return module.source.hasSeveralMarks() ? ". " + FIRST_MARK : "";
    }

    private Optional<Finding> outOfDate(String why, String remedy) {
        String message = "the PlusCal translation is out of date: " + why;
        return Optional.of(Finding.of(FindingKind.STALE_TRANSLATION, algorithm(), message, remedy));
    }

    private Place algorithm() {
        return new Place(file, module.firstLine(), 0);
    }

    private String command() {
        return "synod translate " + Words.shell(file);
    }

    /** Returns the error for which the algorithm cannot be translated. */
    public Optional<Finding> error() {
        return module.result() instanceof Translator.Refused refused && !module.source.mayBeProse()
                ? Optional.of(new TranslatorError(file, module).read(refused.error())) : Optional.empty();
    }
}
