package dev.synod.spec.manifest;

import dev.synod.spec.config.ConfigParser;
import dev.synod.spec.config.Statements;
import dev.synod.spec.index.Declaration;
import dev.synod.spec.index.DefinitionText;
import dev.synod.spec.index.ModuleIndex;
import dev.synod.spec.source.TlaSource;
import dev.synod.spec.text.UnusableInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Compares a Toolbox model with the files {@code MC.tla} and {@code MC.cfg} that were generated from it. */
@NullMarked
public final class GeneratedModel {
    private final LaunchFile launch;
    private final Statements statements;
    private final ModuleIndex module;
    private final Path generated;

    /** Reads a {@code .launch} file, and the files generated from it. */
    public GeneratedModel(Path file) {
        Path config = LaunchFile.generatedConfiguration(file);
        launch = new LaunchFile(file);
        statements = ConfigParser.parse(SourceTree.textOrNothing(config));
        generated = config.resolveSibling("MC.tla");
        module = ModuleIndex.of(SourceTree.textOrNothing(generated));
    }

    /** Returns whether a module of the specification has no copy beside the generated files, as in a repository that ignores copies. */
    boolean lacksACopy() {
        try {
            Path specification = launch.specification();
            Stream<Path> originals = ModuleScan.files(specification, List.of()).stream();
            return Files.isRegularFile(specification) && Stream.concat(Stream.of(generated), originals)
                    .anyMatch(file -> !Files.isRegularFile(generated.resolveSibling(file.getFileName())));
        } catch (IOException | UnusableInputException noOriginal) {
            // Then the copies are all that there is.
            return false;
        }
    }

    /** Says how the generated files differ from the model, as in "lack Safe". Either side may have what the other lacks. */
    public Optional<String> difference() {
        List<String> differences = new ArrayList<>(ofConstants());
        differences.addAll(ofDefinitions());
        if (launch.hasBehaviour()) {
            boolean isTemporal = launch.setting("modelBehaviorSpecType").equals("1");
            differences.addAll(ofFormulas("SPECIFICATION", isTemporal ? launch.settings("modelBehaviorSpec") : List.of()));
            differences.addAll(ofFormulas("INIT", isTemporal ? List.of() : launch.settings("modelBehaviorInit")));
            differences.addAll(ofFormulas("NEXT", isTemporal ? List.of() : launch.settings("modelBehaviorNext")));
            // People add properties to the generated files by hand, and a further one hides no violation.
            differences.addAll(lacking("INVARIANT", ticked("modelCorrectnessInvariants")));
            differences.addAll(lacking("PROPERTY", ticked("modelCorrectnessProperties")));
            differences.addAll(lacking("POSTCONDITION", launch.settings("postCondition")));
            // The Toolbox spells this key so.
            differences.addAll(ofFormulas("CONSTRAINT", launch.settings("modelParameterContraint")));
            differences.addAll(ofFormulas("ACTION_CONSTRAINT", launch.settings("modelParameterActionConstraint")));
            differences.addAll(ofFormulas("VIEW", launch.settings("view")));
            differences.addAll(ofSymmetry());
            if (statements.names("CHECK_DEADLOCK").contains("FALSE") && !launch.setting("modelCorrectnessCheckDeadlock").equals("false")) {
                differences.add("lack the check for deadlock");
            }
        }
        return differences.stream().findFirst().map(text -> text.strip().replaceAll("\\s+", " "));
    }

    /** Returns the model's values of constants, and its overrides of definitions. */
    private List<Matcher> assignments() {
        return Stream.of("modelParameterConstants", "modelParameterDefinitions").flatMap(key -> launch.settings(key).stream())
                .map(LaunchFile.ASSIGNMENT::matcher).filter(Matcher::matches).toList();
    }

    private List<String> ofConstants() {
        List<String> differences = new ArrayList<>();
        assignments().stream().filter(parts -> !assigns(parts.group(1), parts.group(3)))
                .forEach(parts -> differences.add("lack " + parts.group(1) + " = " + parts.group(3)));
        // The generated module declares the model values, and the configuration assigns each its own name.
        List<String> expected = new ArrayList<>(module.names(Declaration.Kind.CONSTANT));
        assignments().forEach(parts -> expected.add(withoutInstance(parts.group(1))));
        statements.constants().stream().map(constant -> constant.name().text()).filter(name -> !expected.contains(name))
                .forEach(name -> differences.add("still replace " + name));
        return differences;
    }

    /** The Toolbox copies the model's additional definitions into the generated module. */
    private List<String> ofDefinitions() {
        String text = launch.setting("modelParameterNewDefinitions");
        ModuleIndex additional = ModuleIndex.of("---- MODULE Additional ----\n" + text + "\n====\n");
        List<String> differences = new ArrayList<>();
        additional.definitions().stream().filter(DefinitionText::topLevel)
                .filter(definition -> !standsFor(definition.name(), additional.text(definition.body())))
                .forEach(definition -> differences.add("lack the model's definition of " + definition.name()));
        if (!plain(module.text()).contains(plain(text))) {
            differences.add("lack the model's additional definitions");
        }
        return differences;
    }

    /** A symmetry that the model no longer has would leave states out. The Toolbox writes a union of sets of permutations. */
    private List<String> ofSymmetry() {
        List<String> symmetric = assignments().stream().filter(parts -> "1".equals(parts.group(5))).map(parts -> parts.group(1)).toList();
        List<String> permutations = statements.constants().stream().filter(constant -> symmetric.contains(constant.name().text()))
                .map(constant -> "Permutations(" + constant.valueText() + ")").toList();
        return surplus("SYMMETRY", List.of(String.join(" \\union ", permutations)));
    }

    /** An entry begins with 1 if its box is ticked. */
    private List<String> ticked(String key) {
        return launch.settings(key).stream().filter(entry -> entry.startsWith("1")).map(entry -> entry.substring(1))
                .toList();
    }

    /** A configuration names a definition of an instance, such as {@code V!Ballot}, without the instance. */
    private static String withoutInstance(String name) {
        return name.substring(name.lastIndexOf('!') + 1);
    }

    private boolean assigns(String name, String value) {
        String own = withoutInstance(name);
        // A model value is written under the definition's own name.
        String wanted = plain(value).equals(name) ? own : value;
        return plain(wanted).isEmpty() || statements.constants().stream()
                .anyMatch(constant -> constant.name().text().equals(own) && standsFor(constant.valueText(), wanted));
    }

    private List<String> ofFormulas(String keyword, List<String> formulas) {
        return Stream.concat(lacking(keyword, formulas).stream(), surplus(keyword, formulas).stream()).toList();
    }

    private List<String> lacking(String keyword, List<String> formulas) {
        return formulas.stream().filter(formula -> !plain(formula).isEmpty())
                .filter(formula -> statements.names(keyword).stream().noneMatch(name -> standsFor(name, formula)))
                .map(formula -> "lack " + formula).toList();
    }

    private List<String> surplus(String keyword, List<String> formulas) {
        return statements.names(keyword).stream().filter(name -> formulas.stream().noneMatch(formula -> standsFor(name, formula)))
                .map(_ -> "have another " + keyword).toList();
    }

    /** The Toolbox writes a formula into the configuration, or else the name of a definition with that body. */
    private boolean standsFor(String written, String formula) {
        return plain(written).equals(plain(formula)) || module.definitions().stream()
                .filter(each -> each.name().equals(written))
                .anyMatch(each -> plain(module.text(each.body())).equals(plain(formula)));
    }

    private static String plain(String formula) {
        return TlaSource.withoutComments(formula).replaceAll("\\s+", "");
    }
}
