package dev.synod.spec.sany;

import dev.synod.spec.Specification;
import dev.synod.spec.resolved.Overrides;
import dev.synod.spec.resolved.ResolutionException;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.text.UnusableInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;

/** Reads a module with written proofs, including the text that TLAPS accepts and SANY does not. */
@NullMarked
public final class ProofReader {
    private static final String EXTENSION = ".tla";

    private ProofReader() {
    }

    /** A module in both forms, and a warning for each place that SANY would read otherwise or not at all. */
    public record Read(Specification syntax, ResolvedSpec resolved, List<String> warnings) {
    }

    /**
     * Reads a module and all modules that it uses.
     *
     * @throws UnusableInputException if it does not parse, or the parser would read another file in its place
     */
    public static Read read(Path module, List<Path> library) {
        return read(module, library, Overrides.NONE);
    }

    /** Reads a module with some definitions replaced in its resolved form. */
    public static Read read(Path module, List<Path> library, Overrides overrides) {
        TlapsDialect dialect = new TlapsDialect();
        try {
            return withOwnFile(module, library, (name, files) -> dialect.parse(name, files, parsed -> new Read(
                    SpecificationReader.of(module, files, parsed), ResolvedReader.resolve(parsed, files, overrides, true),
                            dialect.warnings())));
        } catch (ResolutionException e) {
            throw new UnusableInputException(module.toString(), String.valueOf(e.getMessage()), "a module that the proof checker can read",
                    e.isSyntax() ? "correct the module" : "correct the replacement");
        }
    }

    /** Reads a module like {@link #read}, but throws a {@link ResolutionException} with the errors as findings. */
    public static Read withFindings(Path module, List<Path> library) {
        TlapsDialect dialect = new TlapsDialect();
        return withOwnFile(module, library, (name, files) -> dialect.parse(name, files, parsed -> {
            ResolvedSpec resolved = ResolvedReader.resolve(parsed, files, Overrides.NONE, true);
            return new Read(SpecificationReader.of(module, files, parsed), resolved, dialect.warnings());
        }));
    }

    /** Reads only the syntax tree. */
    public static Specification syntax(Path module, List<Path> library) {
        return withOwnFile(module, library,
                (name, files) -> new TlapsDialect().parse(name, files, parsed -> SpecificationReader.of(module, files, parsed)));
    }

    /** The parser finds a module by its name. If that leads to another file, a verdict would not be about this one's theorems. */
    private static <T> T withOwnFile(Path module, List<Path> library, BiFunction<String, ModuleFiles, T> use) {
        String file = String.valueOf(module.getFileName());
        if (Files.isRegularFile(module)) {
            if (!file.endsWith(EXTENSION) || file.endsWith(EXTENSION + EXTENSION)) {
                throw new UnusableInputException(module.toString(), "a file that cannot be found by the name of its module",
                        "the module's name, followed by " + EXTENSION, "rename the file");
            } else if (ModuleFiles.standard(file).isPresent()) {
                throw new UnusableInputException(module.toString(),
                        "a module with the name of a standard module, which is read in its place, so its theorems cannot be checked",
                        "a name of its own", "rename the module and its file");
            }
        }
        return SpecificationReader.withFiles(module, library, use);
    }
}
