package dev.synod.tlc.check;

import dev.synod.spec.config.SourceText;
import dev.synod.spec.source.ModuleText;
import dev.synod.tlc.ConfigFile;
import dev.synod.tlc.ModuleScan;
import dev.synod.tlc.TlaSource;
import dev.synod.tlc.TlaTools;
import dev.synod.tlc.Words;
import dev.synod.tlc.manifest.Model;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Finds PlusCal translations that do not match their algorithms. It translates again and compares the tokens, apart from what versions
 * of the translator write differently. The checksums cannot tell: many modules have none, and versions compute them differently.
 */
@NullMarked
final class PlusCalTranslation {
    /** The start of the warning about an algorithm without a translation. */
    static final String UNTRANSLATED = "the PlusCal algorithm in ";

    private static final Pattern TOKEN = Pattern.compile("\"(?:[^\"\\\\\\n]|\\\\.)*+\"|\\w+|==|<<|>>|/\\\\|\\\\/|\\\\\\w+|\\S");
    private static final Pattern VARIABLES = Pattern.compile("(VARIABLES? |(?:UNCHANGED|vars ==) << )(\\w++(?: , \\w++)*+)");
    private static final String DONE = "pc = \"Done\"";
    private static final String ALL_DONE = "\\A self \\in ProcSet : pc [ self ] = \"Done\"";

    private PlusCalTranslation() {
    }

    /** Why a model cannot be checked, and what its reader should know if it can. */
    record Findings(Optional<String> refusal, List<String> warnings) {
        static final Findings NONE = new Findings(Optional.empty(), List.of());
    }

    /** A module with a new translation, and the algorithm's tree; that is empty if this release of the translator does not give it. */
    private record Translated(String text, Optional<PlusCalTree> tree) {
    }

    /** Checks the translations in all modules of a model. */
    static Findings check(Model model, List<Path> library, TlaTools tools) throws IOException {
        boolean fairness = !ConfigFile.parse(model.config().text()).properties().isEmpty();
        List<String> warnings = new ArrayList<>();
        for (Path module : ModuleScan.files(model.module(), library)) {
            PlusCalSource source = new PlusCalSource(ModuleText.inAscii(SourceText.read(module)));
            if (source.isUntranslated()) {
                warnings.add(UNTRANSLATED + Words.path(module) + " has no translation. Run: synod translate "
                        + Words.shell(Words.path(module)));
            }
            if (source.start().isEmpty() || source.begin().isEmpty()) {
                continue;
            }
            Optional<Translated> fresh = translated(source, source.start().get(), tools);
            Optional<PlusCalTree> tree = fresh.flatMap(Translated::tree);
            Optional<String> fault = stale(source, fresh, fairness, module).map(why -> " is out of date: " + why)
                    .or(() -> tree.flatMap(PlusCalFaults::capturedVariable).map(why -> " is wrong: " + why));
            if (fault.isPresent()) {
                return new Findings(Optional.of("the PlusCal translation in " + Words.path(module) + fault.get()), List.of());
            }
            tree.filter(algorithm -> fairness).map(PlusCalFaults::lostFairness).ifPresent(warnings::addAll);
        }
        return new Findings(Optional.empty(), warnings);
    }

    private static Optional<String> stale(PlusCalSource source, Optional<Translated> fresh, boolean fairness, Path module) {
        String command = "synod translate " + Words.shell(Words.path(module));
        if (fresh.isEmpty()) {
            return Optional.of("the algorithm cannot be translated. For the error, run: " + command);
        }
        if (normalized(source.text(), fairness).equals(normalized(fresh.get().text(), fairness))) {
            return Optional.empty();
        }
        if (normalized(source.text(), false).equals(normalized(fresh.get().text(), false))) {
            return Optional.of("it does not match the algorithm's fairness. If it was made with an option such as -wf, add"
                    + " \"PlusCal options (-wf)\" in a comment; otherwise run: " + command);
        }
        return Optional.of("it does not match the algorithm. " + (source.misleadsTranslator()
                ? "Reword the earlier comment that the translator would take for the algorithm's start, then run: " : "Run: ") + command);
    }

    private static String normalized(String source, boolean withFairness) {
        String text = TOKEN.matcher(TlaSource.withoutComments(new PlusCalSource(source).translation().orElse(""))).results()
                .map(MatchResult::group).collect(Collectors.joining(" ", " ", " "));
        // Versions differ in the order of the variables, and an edited comment moves the assertions.
        text = VARIABLES.matcher(text).replaceAll(list -> (list.group(1).startsWith("V") ? "VARIABLES " : list.group(1))
                + Arrays.stream(list.group(2).split(" , ")).sorted().collect(Collectors.joining(" , ")));
        text = text.replaceAll("\"Failure of assertion at line [^\"]*\"", "\"assertion\"");
        // Older versions write the disjunct that allows termination in place, and UNCHANGED x for x' = x.
        text = text.replace(" Terminating == " + DONE + " /\\ UNCHANGED vars ", " ")
                .replace(" Terminating == /\\ " + ALL_DONE + " /\\ UNCHANGED vars ", " ")
                .replace("\\/ ( " + DONE + " /\\ UNCHANGED vars )", "\\/ Terminating")
                .replace("\\/ ( ( " + ALL_DONE + " ) /\\ UNCHANGED vars )", "\\/ Terminating")
                .replace(" Termination == < > ( " + DONE + " ) ", " ").replace(" Termination == < > ( " + ALL_DONE + " ) ", " ");
        text = text.replaceAll(" UNCHANGED (\\w+)", " $1 ' = $1");
        int specification = text.lastIndexOf(" Spec == ");
        return withFairness || specification < 0 ? text : text.substring(0, specification);
    }

    /** Returns the module with a new translation; empty if the translator refuses the algorithm. */
    private static Optional<Translated> translated(PlusCalSource module, int start, TlaTools tools) throws IOException {
        String source = module.forTranslator(start);
        // The translator keeps its state in static fields, so it gets a class loader of its own.
        try (URLClassLoader loader = new URLClassLoader(new URL[] {tools.classPath().toUri().toURL()},
                ClassLoader.getPlatformClassLoader())) {
            Class<?> type = loader.loadClass("pcal.Translator");
            // -label adds missing labels, and changes nothing where none are missing.
            Object translator = type.getConstructor(String.class, String[].class)
                    .newInstance(source, new String[] {"-nocfg", "-label", "Module.tla"});
            Method translate = Arrays.stream(type.getMethods()).filter(method -> method.getName().equals("translate"))
                    .min(Comparator.comparingInt(Method::getParameterCount)).orElseThrow(NoSuchMethodException::new);
            Object[] callbacks = translate.getParameterCount() == 0 ? new Object[0]
                    : new Object[] {loader.loadClass("pcal.ValidationCallBack$Noop").getConstructor().newInstance()};
            translate.invoke(translator, callbacks);
            return Optional.ofNullable((String) type.getMethod("getOutput").invoke(translator))
                    .map(text -> new Translated(text, tree(loader, source, start)));
        } catch (ReflectiveOperationException e) {
            return Optional.empty();
        }
    }

    private static Optional<PlusCalTree> tree(ClassLoader loader, String source, int start) {
        try {
            return Optional.of(PlusCalTree.parse(loader, source, start));
        } catch (ReflectiveOperationException e) {
            return Optional.empty();
        }
    }
}
