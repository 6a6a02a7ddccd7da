package dev.synod.replay.run;

import dev.synod.replay.OptionStyle;
import dev.synod.tlc.UnusableInputException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * What a front end calls the options. The layers below write an option as its flag, and a front end translates their messages as it prints
 * them. Quoted values and commands to copy stay as they are.
 */
@NullMarked
public final class OptionNames {
    private static final String REPLAY = "specs cfg init next allow-java mapping merge by model invariant property coverage-threshold "
            + "allow minimise incomplete second-opinion time-limit candidates choices hidden-steps hidden-reach merge-steps";
    private static final String CHECK = "config stack max-set-size tlc-options engine counterexamples deep second-opinion";

    /** The parameters of the Maven goals. */
    public static final OptionNames MAVEN = new OptionNames(REPLAY + " " + CHECK + " spec tla2tools checkpoint resume workers memory"
            + " threshold only limit max-states cores show-killed keep accept-failures accept timeout",
            OptionStyle.MAVEN::name, Map.of("library", "synod.libraryPath", "option", "synod.options", "graphs", "the goal graph",
                    "exclude", "synod.exclusion", "no-deadlock", "synod.deadlock=false"));
    /** The attributes of {@code @Conforms}. */
    public static final OptionNames CONFORMS = new OptionNames(REPLAY + " library", OptionNames::attribute,
            Map.of("spec", attribute("module")));
    /** The attributes of {@code @ModelCheck}. */
    public static final OptionNames MODEL_CHECK = new OptionNames(CHECK, OptionNames::attribute, Map.of("library", "the test class path",
            "invariant", attribute("invariants"), "model", attribute("models"), "allow", "-Dsynod.allow",
            "tla2tools", "-Dsynod.tla2tools"));
    /** The arguments of {@code TraceReplay}. */
    public static final OptionNames TRACE_REPLAY = new OptionNames("specs cfg incomplete", flag -> "the parameter " + flag,
            Map.of("spec", "the parameter module"));
    /** The methods of {@code Replayer}. */
    public static final OptionNames REPLAYER = new OptionNames("candidates choices hidden-steps hidden-reach merge-steps",
            flag -> OptionStyle.ANNOTATION.name(flag) + " of Replayer.withLimits",
            Map.of("spec", "Replayer.ofModule", "specs", "Replayer.of",
                    "cfg", "Replayer.withConfiguration", "init", "SpecConfiguration.withInit", "next", "SpecConfiguration.withNext",
                    "library", "Replayer.withLibrary", "allow-java", "Replayer.withJava", "by", "Replayer.separatedBy",
                    "time-limit", "Replayer.withTimeLimit", "model", "Replayer.withProperties"));

    private static final Pattern MENTION = Pattern.compile("\"[^\"\\n]*\"|(?<![\\w./-])(?:synod|mvn|\\S*gradlew?) [a-z][^\\n]*"
            + "|the limit --(?<limit>[a-z-]+) (?<most>\\d+); synod\\.\\w+ in Maven, \\w+ in JUnit"
            + "|(?<![^\\s(])--(?<flag>[a-z][a-z\\d-]*)"
            + "(?: (?:FILE|DIR|NAME)\\b|(?: (?<value>\\w+))? \\(in Maven, (?:synod\\.(?<parameter>[a-z]+)|[^)\\n]*)\\)"
            + "|, synod\\.\\w+)?");

    private final Map<String, String> names = new HashMap<>();

    private OptionNames(String regular, Function<String, String> rule, Map<String, String> others) {
        Arrays.stream(regular.split(" ")).forEach(flag -> names.put(flag, rule.apply(flag)));
        names.putAll(others);
    }

    private static String attribute(String flag) {
        return "the attribute " + OptionStyle.ANNOTATION.name(flag);
    }

    /** Returns a message with this front end's names. A flag for which it has none stays. */
    public String in(String message) {
        Matcher mention = MENTION.matcher(message);
        return mention.replaceAll(found -> Matcher.quoteReplacement(translated(mention)));
    }

    /** Returns an error with this front end's names. */
    public UnusableInputException in(UnusableInputException error) {
        UnusableInputException own = new UnusableInputException(in(error.where()), in(error.found()), in(error.expected()),
                in(error.remedy()));
        own.setStackTrace(error.getStackTrace());
        return own;
    }

    private String translated(Matcher mention) {
        String limit = mention.group("limit");
        // A flag can stand for different parameters in different goals, so a parameter that the message names takes precedence.
        String parameter = mention.group("parameter");
        String flag = parameter != null ? parameter : mention.group("flag");
        String name = names.get(limit != null ? limit : flag);
        if (name == null) {
            return mention.group();
        } else if (limit != null) {
            return "the limit is " + mention.group("most") + "; raise " + name;
        }
        return mention.group("value") == null ? name : name + "=" + mention.group("value");
    }
}
