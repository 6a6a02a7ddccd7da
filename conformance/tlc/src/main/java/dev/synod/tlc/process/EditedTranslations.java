package dev.synod.tlc.process;

import dev.synod.spec.config.SourceText;
import dev.synod.spec.pluscal.PlusCalModule;
import dev.synod.spec.pluscal.TranslationAcceptance;
import dev.synod.spec.pluscal.TranslationCheck;
import dev.synod.tlc.ModuleScan;
import dev.synod.tlc.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the PlusCal translations that must not be overwritten. */
@NullMarked
final class EditedTranslations {
    private EditedTranslations() {
    }

    /** Returns the comment, in a module or in a configuration beside it, that accepts a difference which its translation has. */
    static Optional<TranslationAcceptance> acceptance(Path module) throws IOException {
        String file = Words.path(module);
        String text = SourceText.read(module);
        List<TranslationAcceptance> found = new ArrayList<>(TranslationAcceptance.in(file, text));
        try (Stream<Path> beside = Files.list(module.toAbsolutePath().resolveSibling(""))) {
            for (Path config : beside.filter(EditedTranslations::isConfiguration).sorted().toList()) {
                List<TranslationAcceptance> configured = TranslationAcceptance.in(Words.path(config), SourceText.read(config));
                if (!configured.isEmpty() && mayUse(config, module)) {
                    found.addAll(configured);
                }
            }
        }
        return found.stream().filter(acceptance -> acceptance.covers(file)).findFirst()
                .filter(acceptance -> PlusCalModule.of(text).filter(read -> new TranslationCheck(file, read).differs()).isPresent());
    }

    private static boolean isConfiguration(Path file) {
        return file.toString().endsWith(".cfg") && Files.isRegularFile(file) && Files.isReadable(file);
    }

    /** A configuration without a module of its name may belong to any. */
    private static boolean mayUse(Path config, Path module) throws IOException {
        Path root = config.resolveSibling(config.getFileName().toString().replaceFirst("cfg$", "tla"));
        return !Files.isRegularFile(root) || ModuleScan.texts(root, List.of()).containsKey(module.toAbsolutePath().normalize());
    }
}
