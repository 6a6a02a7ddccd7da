package dev.synod.tlc.check;

import dev.synod.tlc.ConfigFile;
import dev.synod.tlc.ModuleScan;
import dev.synod.tlc.TlaSource;
import dev.synod.tlc.TlaTools;
import dev.synod.tlc.Words;
import dev.synod.tlc.config.SourceText;
import dev.synod.tlc.manifest.Model;
import dev.synod.tlc.source.ModuleText;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Finds PlusCal translations that do not match their algorithms. It translates again and compares the tokens, apart from what versions
 * of the translator write differently. The checksums cannot tell: many modules have none, and versions compute them differently.
 */
@NullMarked
final class PlusCalTranslation {
    private static final Pattern ALGORITHM = Pattern.compile("--(?:fair\\s+)?algorithm\\b");
    private static final Pattern BEGIN = Pattern.compile("(?m)^.*\\bBEGIN +TRANSLATION.*$");
    private static final Pattern END = Pattern.compile("(?m)^.*\\bEND +TRANSLATION");
    private static final Pattern TOKEN = Pattern.compile("\"(?:[^\"\\\\\\n]|\\\\.)*+\"|\\w+|==|<<|>>|/\\\\|\\\\/|\\\\\\w+|\\S");
    private static final Pattern VARIABLES = Pattern.compile("(VARIABLES? |(?:UNCHANGED|vars ==) << )(\\w++(?: , \\w++)*+)");
    private static final String DONE = "pc = \"Done\"";
    private static final String ALL_DONE = "\\A self \\in ProcSet : pc [ self ] = \"Done\"";

    private PlusCalTranslation() {
    }

    /** Returns why a model cannot be checked if one of its modules has a translation that is out of date. */
    static Optional<String> stale(Model model, List<Path> library, TlaTools tools) throws IOException {
        for (Path module : ModuleScan.files(model.module(), library)) {
            String source = ModuleText.inAscii(SourceText.read(module));
            if (algorithm(source).isEmpty() || translation(source).isEmpty()) {
                continue;
            }
            Optional<String> fresh = translated(source, tools);
            if (fresh.isEmpty()) {
                return Optional.of("the PlusCal translation in " + Words.path(module) + " is out of date: the algorithm cannot be"
                        + " translated. For the error, run: " + command(module));
            }
            boolean fairness = !ConfigFile.parse(model.config().text()).properties().isEmpty();
            if (!normalized(source, fairness).equals(normalized(fresh.get(), fairness))) {
                boolean onlyFairness = normalized(source, false).equals(normalized(fresh.get(), false));
                return Optional.of("the PlusCal translation in " + Words.path(module) + " is out of date: it does not match the algorithm"
                        + (onlyFairness ? "'s fairness. If it was made with an option such as -wf, add \"PlusCal options (-wf)\" in a"
                                + " comment; otherwise run: " : ". Run: ") + command(module));
            }
        }
        return Optional.empty();
    }

    private static String command(Path module) {
        return "synod translate " + Words.shell(Words.path(module));
    }

    /** Returns a module's algorithm without its comments; empty if there is none. */
    static String algorithm(String source) {
        Matcher start = ALGORITHM.matcher(source);
        if (!start.find()) {
            return "";
        }
        String rest = TlaSource.withoutComments(source.substring(start.start()));
        return rest.substring(0, Math.max(0, rest.indexOf("*)")));
    }

    private static Optional<String> translation(String source) {
        Matcher begin = BEGIN.matcher(source);
        Matcher end = END.matcher(source);
        return begin.find() && end.find(begin.end()) ? Optional.of(source.substring(begin.end(), end.start())) : Optional.empty();
    }

    private static String normalized(String source, boolean withFairness) {
        String text = TOKEN.matcher(TlaSource.withoutComments(translation(source).orElse(""))).results().map(MatchResult::group)
                .collect(Collectors.joining(" ", " ", " "));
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
    private static Optional<String> translated(String source, TlaTools tools) throws IOException {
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
            return Optional.ofNullable((String) type.getMethod("getOutput").invoke(translator));
        } catch (ReflectiveOperationException e) {
            return Optional.empty();
        }
    }
}
