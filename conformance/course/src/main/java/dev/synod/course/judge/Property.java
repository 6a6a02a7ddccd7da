package dev.synod.course.judge;

import dev.synod.tlc.ModelRun;
import dev.synod.tlc.SharedModules;
import dev.synod.tlc.TlaSource;
import dev.synod.tlc.TlaTools;
import dev.synod.tlc.process.Tlc;
import dev.synod.tlc.result.CheckResult;
import dev.synod.tlc.result.ProgressListener;
import dev.synod.trace.Printable;
import dev.synod.trace.names.SimilarNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A module of the submission states a property that the lab's specification keeps, and that each of its broken versions violates.
 * TLC decides, in a process of its own; the module may extend nothing that could touch files or stop TLC.
 */
final class Property implements Judge {

    private static final Duration LONGEST = Duration.ofSeconds(60);
    private static final int MEGABYTES = 512;
    private static final int LINES = 12;
    private static final Pattern REACHED = Pattern.compile("\\b(?:EXTENDS\\s+(\\w+(?:\\s*,\\s*\\w+)*)|INSTANCE\\s+(\\w+))");
    private static final Pattern DEFINED = Pattern.compile("(?m)^(\\w+)(?:\\([^)]*\\))?\\s*==");
    private static final Set<String> HARMLESS = Set.of("Naturals", "Integers", "Sequences", "FiniteSets", "Bags");

    @Override
    public Set<String> settings() {
        return Set.of("file", "model", "property", "extends", "without", "broken");
    }

    @Override
    public Finding judge(Case one) throws InterruptedException {
        String file = one.settings().text("file", "");
        String text = one.handedIn();
        if (one.settings().maps("broken").isEmpty()) {
            throw one.settings().wrongValue("broken", "no faulty version, so TRUE would pass", "one or more");
        }
        List<String> refused = refused(one, TlaSource.ofModule(text));
        if (!refused.isEmpty()) {
            return Finding.wrong(refused);
        }
        List<String> question = List.of(one.criterion().id(), text);
        Finding known = one.replayers().known(question);
        return known != null ? known : one.replayers().keep(question, judge(one, file, text));
    }

    private static Finding judge(Case one, String file, String text) throws InterruptedException {
        String property = one.settings().text("property", "");
        CheckResult good = check(one, file, text, Map.of());
        if (good instanceof CheckResult.SafetyViolation violation) {
            String model = one.settings().text("model", "");
            return Finding.wrong(List.of(property + " is violated although nothing is wrong, after " + (violation.behaviour().size() - 1)
                    + " steps.")).shownBy(counterexample(one, good, model, configuration(model)));
        } else if (!(good instanceof CheckResult.Success)) {
            return finding(good);
        }
        Map<String, Map<String, String>> broken = one.settings().maps("broken");
        List<String> story = new ArrayList<>();
        int noticed = 0;
        for (Map.Entry<String, Map<String, String>> mistake : broken.entrySet()) {
            CheckResult result = check(one, file, text, mistake.getValue());
            if (result instanceof CheckResult.SafetyViolation violation && violation.property().equals(property)) {
                noticed++;
            } else if (result instanceof CheckResult.Success) {
                story.add("It is not violated by the mistake \"" + mistake.getKey() + "\".");
            } else {
                return finding(result);
            }
        }
        return noticed == broken.size() ? Finding.right(property + " holds, and each mistake violates it.")
                : Finding.part(noticed * Finding.ALL / broken.size(), story);
    }

    static Finding finding(CheckResult result) {
        if (result instanceof CheckResult.SpecError error) {
            return Finding.wrong(error.message().lines().limit(LINES).map(Printable::line).toList());
        } else if (result instanceof CheckResult.Unsupported unsupported) {
            return Finding.wrong(List.of(Printable.line(unsupported.reason())));
        } else if (result instanceof CheckResult.AssumptionFailed failed) {
            return Finding.wrong(List.of("An assumption is false: " + Printable.line(failed.message())));
        } else if (result instanceof CheckResult.LimitReached limit) {
            return Finding.wrong(List.of("TLC needs more than " + LONGEST.toSeconds() + " s or " + MEGABYTES + " MB for it, or has reached"
                    + " another limit.", Printable.line(limit.message())));
        }
        return Finding.undecided(List.of("TLC did not finish: " + Printable.line(result.getClass().getSimpleName()) + "."));
    }

    static List<String> refused(Case one, String code) {
        Set<String> harmless = new HashSet<>(HARMLESS);
        harmless.addAll(one.settings().texts("extends", List.of()));
        List<String> refused = new ArrayList<>();
        Matcher reached = REACHED.matcher(code);
        while (reached.find()) {
            for (String name : (reached.group(1) == null ? reached.group(2) : reached.group(1)).split(",")) {
                if (!harmless.contains(name.strip())) {
                    refused.add("It extends " + name.strip() + ", which it does not need.");
                }
            }
        }
        for (String name : without(one)) {
            if (Pattern.compile("\\b" + Pattern.quote(name) + "\\b").matcher(code).find()) {
                refused.add("It names " + name + ", which the specification already states. Write your own definition.");
            }
        }
        return refused;
    }

    /** Returns the forbidden names. One that the lab's specifications lack, while they have a similar one, would forbid nothing. */
    private static List<String> without(Case one) {
        List<String> names = one.settings().texts("without", List.of());
        Collection<String> texts = names.isEmpty() ? List.of() : one.specifications().values();
        List<String> defined = texts.stream().flatMap(text -> DEFINED.matcher(text).results()).map(found -> found.group(1)).toList();
        for (String name : names) {
            Pattern word = Pattern.compile("\\b" + Pattern.quote(name) + "\\b");
            if (texts.stream().noneMatch(text -> word.matcher(text).find())) {
                SimilarNames.nearest(name, defined).ifPresent(meant -> {
                    throw one.settings().wrongValue("without", "\"" + name + "\", which no specification of the lab has",
                            "\"" + meant + "\"");
                });
            }
        }
        return names;
    }

    private static CheckResult check(Case one, String file, String text, Map<String, String> replace) throws InterruptedException {
        String model = one.settings().text("model", "");
        return check(one, file, text, replace, model, configuration(model));
    }

    private static String configuration(String module) {
        return module.replaceFirst("\\.tla$", ".cfg");
    }

    /** Returns the run that TLC has found in a model of the submission's module, if any. */
    static Optional<byte[]> counterexample(Case one, CheckResult result, String module, String configuration) {
        Map<String, String> files = TextFolder.texts(one, Map.of(one.settings().text("file", ""), one.handedIn()));
        return new RunModel(files, module, configuration).counterexample(result);
    }

    /** Runs TLC on a model of the submission's module with the lab's specifications, after replacing some texts in it. */
    static CheckResult check(Case one, String file, String text, Map<String, String> replace, String module, String configuration)
            throws InterruptedException {
        try {
            Map<String, String> files = new LinkedHashMap<>(one.specifications());
            replace.forEach((from, to) -> {
                if (files.values().stream().noneMatch(known -> known.contains(from))) {
                    throw one.settings().wrongValue("broken", "a text to replace that is in no module: " + from, "one that is");
                }
                files.replaceAll((path, known) -> known.replace(from, to));
            });
            files.put(file, text);
            try (TextFolder work = TextFolder.of(files)) {
                Path model = work.resolve(module);
                ModelRun run = ModelRun.of(model, work.resolve(configuration)).deadlock(false).brief(true).timeLimit(LONGEST).heapMegabytes(MEGABYTES)
                        .modules(SharedModules.library(model, List.of())).build();
                return new Tlc(TlaTools.bundled()).run(run, work.resolve("tlc.log"), ProgressListener.NONE);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
