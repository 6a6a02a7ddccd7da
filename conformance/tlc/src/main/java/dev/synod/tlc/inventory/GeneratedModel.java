package dev.synod.tlc.inventory;

import dev.synod.spec.config.ConfigParser;
import dev.synod.spec.config.Statements;
import dev.synod.spec.index.ModuleIndex;
import dev.synod.tlc.TlaSource;
import dev.synod.tlc.sources.LaunchFile;
import dev.synod.tlc.sources.SourceTree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import org.jspecify.annotations.NullMarked;

/** Compares a Toolbox model with the files {@code MC.tla} and {@code MC.cfg} that were generated from it. */
@NullMarked
final class GeneratedModel {
    private static final List<String> LISTS = List.of("modelCorrectnessInvariants", "modelCorrectnessProperties");
    private static final List<String> ASSIGNMENTS = List.of("modelParameterConstants", "modelParameterDefinitions");

    private GeneratedModel() {
    }

    /**
     * Returns a formula or value of a model that its generated files lack. The Toolbox writes each as a name or value
     * of the configuration, or as the body of a definition. Only a warning depends on this comparison.
     */
    static Optional<String> missingFormula(Path launch) {
        Path config = LaunchFile.generatedConfiguration(launch);
        Statements statements = ConfigParser.parse(SourceTree.textOrNothing(config));
        ModuleIndex module = ModuleIndex.of(SourceTree.textOrNothing(config.resolveSibling("MC.tla")));
        Set<String> generated = new HashSet<>();
        statements.sections().forEach(section -> section.names().forEach(name -> generated.add(name.text())));
        statements.constants().forEach(constant -> generated.add(plain(constant.valueText())));
        module.definitions().forEach(definition -> generated.add(plain(module.text(definition.body()))));
        return formulas(new LaunchFile(launch)).stream()
                .filter(formula -> !plain(formula).isEmpty() && !generated.contains(plain(formula))).findFirst();
    }

    private static List<String> formulas(LaunchFile launch) {
        List<String> formulas = new ArrayList<>();
        for (String key : ASSIGNMENTS) {
            launch.settings(key).stream().map(LaunchFile.ASSIGNMENT::matcher).filter(Matcher::matches)
                    .forEach(parts -> formulas.add(parts.group(3)));
        }
        if (!launch.hasBehaviour()) {
            return formulas;
        } else if (launch.setting("modelBehaviorSpecType").equals("1")) {
            formulas.add(launch.setting("modelBehaviorSpec"));
        } else {
            formulas.add(launch.setting("modelBehaviorInit"));
            formulas.add(launch.setting("modelBehaviorNext"));
        }
        // An entry begins with 1 if its box is ticked.
        LISTS.stream().flatMap(key -> launch.settings(key).stream()).filter(entry -> entry.startsWith("1"))
                .forEach(entry -> formulas.add(entry.substring(1)));
        return formulas;
    }

    private static String plain(String formula) {
        return TlaSource.withoutComments(formula).replaceAll("\\s+", "");
    }
}
