package dev.synod.tlc.vacuity;

import dev.synod.spec.config.SourceText;
import dev.synod.tlc.TlaSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Looks for the uses of an action that one model cannot see: in other configurations, in siblings, and in modules that extend its own. */
@NullMarked
final class Mentions {

    private Mentions() { }

    /** Returns whether a file in one of some folders uses a definition of a module. */
    static boolean exist(String name, String moduleFile, List<Path> folders) throws IOException {
        for (Path folder : folders) {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.filter(Files::isRegularFile).filter(Files::isReadable).toList()) {
                    if (uses(file, Pattern.quote(name), moduleFile)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private static boolean uses(Path file, String name, String moduleFile) throws IOException {
        String fileName = file.getFileName().toString();
        if (fileName.endsWith(".cfg")) {
            return has(TlaSource.withoutComments(SourceText.read(file)), name);
        } else if (fileName.equals("siblings.json")) {
            return has(SourceText.read(file), "\"" + name + "\"");
        } else if (fileName.endsWith(".tla") && !fileName.equals(moduleFile)) {
            String code = TlaSource.ofModule(SourceText.read(file));
            // A module that defines the name means its own definition by it, unless it names an instance.
            boolean defines = has(code, name + "(?=\\s*(?:\\([^()]*\\))?\\s*==)");
            return has(code, (defines ? "(?<=!)" : "") + name);
        }
        return false;
    }

    private static boolean has(String text, String word) {
        return Pattern.compile("(?<![\\w\"])" + word + "(?![\\w\"])").matcher(text).find();
    }
}
