package dev.synod.spec.config;

import dev.synod.files.OutputFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Invariants from the command line.
 *
 * @param statements  the lines to add to the configuration
 * @param definitions a definition for each that is an expression and not a name
 */
@NullMarked
public record ExtraInvariants(String statements, String definitions) {
    /** Takes names and expressions. */
    public static ExtraInvariants of(List<String> formulas) {
        StringBuilder statements = new StringBuilder();
        StringBuilder definitions = new StringBuilder();
        int count = 0;
        for (String formula : formulas) {
            String name = formula.strip();
            if (!name.matches("(?!TRUE$|FALSE$|\\d+$)\\w+")) {
                name = "ExtraInvariant" + ++count;
                definitions.append(name).append(" ==\n").append(formula).append("\n----\n");
            }
            statements.append("INVARIANT ").append(name).append('\n');
        }
        return new ExtraInvariants(statements.toString(), definitions.toString());
    }

    /** Writes a module that extends another by the definitions, and returns its file. */
    public Path write(String extended, Path folder) throws IOException {
        String name = extended + "_ExtraInvariants";
        return OutputFile.writeString(folder.resolve(name + ".tla"),
                "---- MODULE " + name + " ----\nEXTENDS " + extended + "\n" + definitions + "====\n");
    }
}
