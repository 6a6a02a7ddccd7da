package dev.synod.course.grade;

import dev.synod.course.lab.Lab;
import dev.synod.course.submission.Submission;
import dev.synod.spec.config.SourceText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.NullMarked;

/** Notices that the directory of one row of grades may hold the work of several students. */
@NullMarked
final class MixedRow {
    private static final int DEEPEST = 8;
    private static final int MOST_FILES = 20_000;
    private static final long LONGEST = 1 << 18;

    private MixedRow() {
    }

    /**
     * Returns a remark for the teacher, if there is a reason for one.
     *
     * @param places the directories in which files to hand in were found; one outside the folder is in an archive
     */
    static Optional<String> remark(Lab lab, Path folder, Set<Path> places, Submission graded) {
        Set<String> names = new TreeSet<>();
        places.forEach(place -> names.add(place.startsWith(folder) ? "./" + folder.relativize(place)
                : place.getFileName() + " in an archive"));
        boolean isUnpacked = places.stream().anyMatch(place -> !place.startsWith(folder));
        try (Stream<Path> files = Files.walk(folder, DEEPEST)) {
            for (Path file : files.limit(MOST_FILES).filter(each -> isStudents(folder, each)).toList()) {
                boolean isUnopened = !isUnpacked && file.toString().endsWith(".zip");
                if (isUnopened || isOtherVersion(file, lab.handIn(), graded)) {
                    names.add("./" + folder.relativize(file) + " (not graded)");
                }
            }
        } catch (IOException | UncheckedIOException e) {
            names.add("a directory that cannot be read");
        }
        return Optional.of("files from several places, perhaps of several students: " + String.join(", ", names))
                .filter(remark -> names.size() > 1);
    }

    private static boolean isStudents(Path folder, Path file) {
        return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                && StreamSupport.stream(folder.relativize(file).spliterator(), false).map(Path::toString)
                        .noneMatch(part -> Submission.isHidden(part) || part.equals("target"));
    }

    /** Course platforms put a student's name and an underscore before that of the file. */
    private static boolean isOtherVersion(Path file, List<String> handIn, Submission graded) throws IOException {
        String name = String.valueOf(file.getFileName());
        boolean isNamedSo = handIn.stream().filter(graded.files()::containsKey)
                .map(path -> path.substring(path.lastIndexOf('/') + 1))
                .anyMatch(wanted -> name.equals(wanted) || name.endsWith("_" + wanted));
        return isNamedSo && (Files.size(file) > LONGEST || !graded.files().containsValue(SourceText.read(file)));
    }
}
