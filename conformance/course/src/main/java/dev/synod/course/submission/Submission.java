package dev.synod.course.submission;

import dev.synod.course.lab.Lab;
import dev.synod.tlc.UnusableInputException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a student has handed in: the files that the lab asks for, and Java sources beside them. All else in the folder, such as
 * tests, build files, specifications and classes, is passed over, and what the lab gives is taken from the lab.
 *
 * @param name  the folder's name
 * @param files the texts by their paths in the project
 */
public record Submission(String name, Map<String, String> files) {

    private static final String SOURCES = "src/main/java";
    private static final int MOST_FILES = 200;
    private static final int MOST_LOOKED_AT = 20_000;
    private static final long LONGEST = 1 << 18;

    /** Copies the files. */
    public Submission {
        files = Map.copyOf(files);
    }

    /**
     * Reads a project, or a folder with nothing but the files to hand in.
     *
     * @throws UnusableInputException     if there is no such folder
     * @throws RefusedSubmissionException if a file is missing, is no text, is too large, or lies elsewhere
     */
    public static Submission read(Path folder, Lab lab) throws IOException, RefusedSubmissionException {
        if (!Files.isDirectory(folder)) {
            throw new UnusableInputException("SUBMISSION", folder + " (no such directory)", "a student's project, or a folder with the files "
                    + String.join(", ", lab.handIn()), "name it");
        }
        Map<String, String> files = new TreeMap<>();
        for (String path : lab.handIn()) {
            files.put(path, text(folder, found(folder, path)));
        }
        Path sources = folder.resolve(SOURCES);
        if (Files.isDirectory(sources, LinkOption.NOFOLLOW_LINKS)) {
            Map<String, String> given = lab.given();
            List<Path> all;
            try (Stream<Path> walked = Files.walk(sources)) {
                all = walked.limit(MOST_LOOKED_AT).filter(file -> file.toString().endsWith(".java")).limit(MOST_FILES + 1).toList();
            }
            if (all.size() > MOST_FILES) {
                throw new RefusedSubmissionException(List.of("It has more than " + MOST_FILES + " sources."));
            }
            for (Path file : all) {
                String path = folder.relativize(file).toString().replace('\\', '/');
                if (!given.containsKey(path) && !files.containsKey(path)) {
                    files.put(path, text(folder, file));
                }
            }
        }
        return new Submission(folder.toAbsolutePath().normalize().getFileName().toString(), files);
    }

    private static Path found(Path folder, String path) throws RefusedSubmissionException {
        Path name = Path.of(path).getFileName();
        for (Path file : List.of(folder.resolve(path), folder.resolve(name))) {
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                return file;
            }
        }
        throw new RefusedSubmissionException(List.of("The file " + path + " is missing."));
    }

    private static String text(Path folder, Path file) throws IOException, RefusedSubmissionException {
        String path = folder.relativize(file).toString();
        // A link could lead to what is hidden, which the compiler's messages would quote.
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) || !file.toRealPath().startsWith(folder.toRealPath())) {
            throw new RefusedSubmissionException(List.of(path + " is a link or a directory, not a file of the submission."));
        }
        if (Files.size(file) > LONGEST) {
            throw new RefusedSubmissionException(List.of(path + " has more than " + (LONGEST >> 10) + " kB."));
        }
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(Files.readAllBytes(file))).toString();
        } catch (CharacterCodingException e) {
            throw new RefusedSubmissionException(List.of(path + " is not UTF-8 text."));
        }
    }
}
