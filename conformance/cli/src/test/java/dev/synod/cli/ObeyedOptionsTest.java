package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** An option that a command accepts and never reads would be ignored in silence. */
class ObeyedOptionsTest {

    /** Accepts an option that nobody reads. */
    static final class Forgetful {
        @Option(names = "--read")
        private String read = "";

        @Option(names = "--forgotten")
        private String forgotten = "";

        String answer() {
            return read;
        }
    }

    private static TreeSet<String> ignored(JavaClasses classes) {
        TreeSet<String> ignored = new TreeSet<>();
        classes.forEach(type -> type.getFields().stream()
                .filter(field -> field.isAnnotatedWith(Option.class) || field.isAnnotatedWith(Parameters.class))
                .filter(field -> field.getAccessesToSelf().stream()
                        .noneMatch(access -> access.getAccessType() == JavaFieldAccess.AccessType.GET))
                .map(JavaField::getFullName).forEach(ignored::add));
        return ignored;
    }

    @Tag("sweep")
    @Test
    void everyCommandReadsEachOfItsOptions() {
        JavaClasses commands = new ClassFileImporter().withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages("dev.synod.cli");
        assertThat(commands).hasSizeGreaterThan(40);
        assertThat(ignored(commands)).allMatch(field -> field.startsWith(Forgetful.class.getName()));
    }

    @Test
    void aForgottenOneIsFound() {
        assertThat(ignored(new ClassFileImporter().importClasses(Forgetful.class))).singleElement().asString().endsWith(".forgotten");
    }
}
