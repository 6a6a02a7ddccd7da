package dev.synod.tlc.output;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import tlc2.tool.extension.Launch;

/** Recognizes the evaluation errors that come from a limit of the tools, and not from a mistake in the specification. */
@NullMarked
final class Limitations {
    private static final Pattern FEATURE = Pattern.compile(Pattern.quote(Launch.UNSUPPORTED) + "(.*)");
    private static final Pattern PERMISSION = Pattern.compile(Pattern.quote(Launch.FORBIDDEN) + "(.*)");
    private static final Pattern UNIMPLEMENTED = Pattern.compile(
            "unbounded CHOOSE.*?of module (Json|CSV|IOUtils|TLCExt|SVG|Statistics|GraphViz|Apalache)\\b", Pattern.DOTALL);
    private static final Pattern STATISTIC = Pattern.compile(
            "nonexistent field \"?(behavior|levelmean|levelvariance|retries|distinctvalues|distinct|aril|sched)\\b.*\\bworker \\|->",
            Pattern.DOTALL);
    private static final String COMPOSITION = "does not support action composition";

    private Limitations() {
    }

    /** Returns the missing feature and the remedy. */
    static Optional<String> in(List<ToolMessage> errors) {
        String text = errors.get(0).body();
        if (text.contains(COMPOSITION)) {
            return Optional.of("this use of action composition (\\cdot), which Synod evaluates only to generate successors; "
                    + ToolFeatures.REMEDY + " and list the feature \"action composition\" in a manifest");
        }
        return found(PERMISSION, text)
                .or(() -> found(FEATURE, text).map(feature -> "the bundled TLC lacks " + feature + "; " + ToolFeatures.REMEDY))
                .or(() -> found(STATISTIC, text).map(field -> "the field " + field + " of a TLCGet record; " + ToolFeatures.REMEDY))
                .or(() -> found(UNIMPLEMENTED, text).map(module -> module.equals("Apalache") ? "Gen, which only Apalache can evaluate"
                        : "an operator of module " + module + " that Synod implements for its own TLC only; name the CommunityModules jar"
                                + " with --library (in Maven, -Dsynod.libraryPath)"));
    }

    private static Optional<String> found(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        return matcher.find() ? Optional.of(matcher.group(1).strip()) : Optional.empty();
    }
}
