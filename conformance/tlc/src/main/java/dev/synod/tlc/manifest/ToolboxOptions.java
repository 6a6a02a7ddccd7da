package dev.synod.tlc.manifest;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Finds the options that the TLA+ Toolbox would put on TLC's command line for a model, apart from those that only tune speed. */
@NullMarked
public final class ToolboxOptions {
    private static final Pattern STACK = Pattern.compile("-Xss\\d+[kKmMgG]");
    private static final String UNSET = "-1";

    private ToolboxOptions() {
    }

    /** Returns the options, separated by blanks; none if the file is no model of the Toolbox. */
    public static String of(Path file) {
        if (!file.toString().endsWith(ToolboxModel.EXTENSION)) {
            return "";
        }
        LaunchFile launch = new LaunchFile(file);
        List<String> options = new ArrayList<>();
        if (launch.hasBehaviour() && launch.setting("mcMode").equals("false")) {
            options.add("-simulate");
            add(options, "num=", launch.setting("simuNumTraces"), Long.toString(Long.MAX_VALUE));
            add(options, "-depth ", launch.setting("simuDepth"), UNSET);
            add(options, "-seed ", launch.setting("simuSeed"), UNSET);
            add(options, "-aril ", launch.setting("simuAril"), UNSET);
        } else if (launch.hasBehaviour() && launch.setting("dfidMode").equals("true")) {
            options.add("-dfid " + (launch.setting("dfidDepth").isEmpty() ? "100" : launch.setting("dfidDepth")));
        }
        add(options, "-maxSetSize ", launch.setting("maxSetSize"), "1000000");
        if (launch.setting("deferLiveness").equals("true")) {
            options.add("-lncheck final");
        }
        // Despite its name, this key holds the Java options of every run.
        STACK.matcher(launch.setting("distributedTLCVMArgs")).results().map(MatchResult::group).forEach(options::add);
        options.add(launch.setting("TLCCmdLineParameters"));
        return String.join(" ", options).strip();
    }

    private static void add(List<String> options, String option, String value, String standard) {
        if (!value.isEmpty() && !value.equals(standard)) {
            options.add(option + value);
        }
    }
}
