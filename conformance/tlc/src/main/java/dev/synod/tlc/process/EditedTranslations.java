package dev.synod.tlc.process;

import dev.synod.spec.config.SourceText;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.pluscal.PlusCalModule;
import dev.synod.spec.pluscal.TranslationAcceptance;
import dev.synod.spec.pluscal.TranslationCheck;
import dev.synod.tlc.ModuleReport;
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

    /** Returns the report on a module, if a comment in it or in a configuration beside it accepts that its translation differs. */
    static Optional<ModuleReport> kept(Path module) throws IOException {
        String file = Words.path(module);
        String text = SourceText.read(module);
        List<TranslationAcceptance> found = new ArrayList<>();
        try (Stream<Path> beside = Files.list(module.toAbsolutePath().resolveSibling(""))) {
            for (Path config : beside.filter(EditedTranslations::isConfiguration).sorted().toList()) {
                List<TranslationAcceptance> configured = TranslationAcceptance.in(Words.path(config), SourceText.read(config));
                if (!configured.isEmpty() && mayUse(config, module)) {
                    found.addAll(configured);
                }
            }
        }
        return PlusCalModule.of(text).map(read -> new TranslationCheck(file, read)).flatMap(check -> check.acceptance(found)
                .filter(acceptance -> check.differs()).map(acceptance -> report(module, check, acceptance)));
    }

    private static ModuleReport report(Path module, TranslationCheck check, TranslationAcceptance acceptance) {
        String kept = "the edited translation is kept, as accepted at " + acceptance.place() + "; to replace it, delete it first";
        Optional<Finding> error = check.findings(true, List.of(acceptance)).stream().filter(Finding::refuses).findFirst();
        return new ModuleReport(module, error.isPresent() ? ModuleReport.Status.WRONG : ModuleReport.Status.NOTHING_TO_DO,
                error.map(found -> found + "\n").orElse("") + kept, Optional.empty(), Optional.empty());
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
