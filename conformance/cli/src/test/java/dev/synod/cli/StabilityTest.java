package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeSet;
import org.apiguardian.api.API;
import org.apiguardian.api.API.Status;

/**
 * Every package with public types says how stable it is, by itself or by the package around it, and the last section of
 * {@code upgrading.md} lists them. Run with {@code -Psweep -Dsynod.write=true} to write that section anew.
 */
@AnalyzeClasses(packages = {"dev.synod", "tlc2"}, importOptions = {ImportOption.DoNotIncludeTests.class, FloorsTest.OwnClasses.class})
@ArchTag("sweep")
@ArchTag("core")
class StabilityTest {
    private static final Path PAGE = Path.of("..", "docs", "upgrading.md");
    private static final String HEADING = "## API stability";

    @ArchTest
    static void thePageListsEveryPackageByItsMark(JavaClasses classes) {
        Map<Status, TreeSet<String>> packages = new EnumMap<>(Status.class);
        for (JavaClass type : classes) {
            if (type.getName().startsWith("dev.synod.")
                    && type.getModifiers().contains(com.tngtech.archunit.core.domain.JavaModifier.PUBLIC)) {
                JavaPackage marked = marked(type.getPackage());
                assertThat(marked).as("@API of the package of " + type.getName() + ", or of one around it").isNotNull();
                packages.computeIfAbsent(marked.getAnnotationOfType(API.class).status(), s -> new TreeSet<>())
                        .add(listed(type.getPackage(), marked));
            }
        }
        assertThat(packages).hasSizeGreaterThan(2);
        String section = HEADING + "\n\n" + """
                `StabilityTest` generates this section from the `@API` annotations in `package-info.java`. The listed packages
                stay compatible once they are released; `.*` includes the packages below. All others are internal.
                Do not use a type that is itself marked internal.
                """
                + list(packages, Status.STABLE, "Incompatible changes only in a major version")
                + list(packages, Status.MAINTAINED, "The main API")
                + list(packages, Status.EXPERIMENTAL, "Compatible too, but more likely to be deprecated");
        try {
            String written = Files.readString(PAGE);
            String page = written.substring(0, written.indexOf(HEADING)) + section;
            if (Boolean.getBoolean("synod.write")) {
                Files.writeString(PAGE, page);
            }
            assertThat(PAGE).as("run again with -Dsynod.write=true").hasContent(page);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String listed(JavaPackage own, JavaPackage marked) {
        boolean coversAll = marked.getSubpackagesInTree().stream().noneMatch(below -> below.isAnnotatedWith(API.class));
        return coversAll && !marked.getSubpackages().isEmpty() ? marked.getName() + ".*" : own.getName();
    }

    private static JavaPackage marked(JavaPackage inside) {
        for (JavaPackage p = inside; p != null; p = p.getParent().orElse(null)) {
            if (p.isAnnotatedWith(API.class)) {
                return p;
            }
        }
        return null;
    }

    private static String list(Map<Status, TreeSet<String>> packages, Status status, String meaning) {
        return !packages.containsKey(status) ? ""
                : "\n" + meaning + " (" + status.toString().toLowerCase(java.util.Locale.ROOT) + "):\n"
                + String.join(",\n", packages.get(status).stream().map(name -> "`" + name + "`").toList()) + ".\n";
    }
}
