package dev.synod.cli.help;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;

/** Supplies what picocli's generator of man pages would leave out: the examples, and footers that have no heading. */
@NullMarked
public final class ManPages {
    private ManPages() {
    }

    /** Appends both, as AsciiDoc, to the descriptions of a command and its subcommands. */
    public static void extendDescriptions(CommandSpec command) {
        extend(command, HelpEntry.all());
    }

    private static void extend(CommandSpec command, Map<String, HelpEntry> entries) {
        List<String> lines = new ArrayList<>(List.of(command.usageMessage().description()));
        for (String paragraph : command.usageMessage().footer()) {
            // AsciiDoc would draw an implication as an arrow.
            lines.addAll(List.of("", paragraph.replace("=>", "\\=>")));
        }
        lines.addAll(List.of("", "== Examples"));
        for (HelpEntry.Example example : Objects.requireNonNull(entries.get(command.qualifiedName())).examples()) {
            // An indented paragraph is literal text.
            lines.addAll(List.of("", escaped(example.purpose()), "", "  " + escaped(example.command())));
        }
        command.usageMessage().description(lines.toArray(String[]::new));
        command.subcommands().values().forEach(subcommand -> extend(subcommand.getCommandSpec(), entries));
    }

    /** Picocli reads a description as a format string. */
    private static String escaped(String text) {
        return text.replace("%", "%%");
    }
}
