package dev.synod.course.grade;

import dev.synod.course.lab.Criterion;
import dev.synod.course.lab.Lab;
import dev.synod.course.submission.Limits;
import dev.synod.files.OutputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Grades all submissions of a course, several at a time, and writes a table of points. Submissions that the table has already are
 * passed over, so that a run that was cut short goes on where it was.
 */
public final class Course {

    private final Lab lab;
    private final Path specifications;
    private final Path out;

    /**
     * Creates the table of a lab's grades.
     *
     * @param specifications the folder of specifications
     * @param out            the folder for the table, {@code points.csv}, and for a folder of each submission
     */
    public Course(Lab lab, Path specifications, Path out) {
        this.lab = lab;
        this.specifications = specifications;
        this.out = out;
    }

    /** Returns the table's file. */
    public Path table() {
        return out.resolve("points.csv");
    }

    /**
     * Grades each folder in that one.
     *
     * @param workers how many submissions are graded at a time
     * @param graded  receives each grade as soon as it is there, one at a time
     * @return how many were graded now
     * @throws InterruptedException if the thread is interrupted; what was graded is in the table
     */
    public int grade(Path submissions, int workers, Consumer<Grade> graded) throws IOException, InterruptedException {
        Map<String, String> rows = rows();
        List<Path> folders;
        try (Stream<Path> all = Files.list(submissions)) {
            folders = all.filter(Files::isDirectory).sorted().toList();
        }
        ConcurrentLinkedQueue<Path> left = new ConcurrentLinkedQueue<>(folders.stream()
                .filter(folder -> !rows.containsKey(quoted(folder.getFileName().toString()))).toList());
        int count = left.size();
        ExecutorService pool = Executors.newFixedThreadPool(Math.max(1, Math.min(workers, count)));
        try {
            List<Future<Void>> futures = new ArrayList<>();
            for (int i = 0; i < Math.min(workers, count); i++) {
                futures.add(pool.submit(() -> {
                    try (Grader grader = Grader.of(lab, specifications, Limits.USUAL)) {
                        for (Path folder = left.poll(); folder != null; folder = left.poll()) {
                            Grade grade = grader.grade(folder);
                            write(grade, grader.specs());
                            synchronized (rows) {
                                rows.put(quoted(grade.submission()), row(grade));
                                OutputFile.writeString(table(), table(rows));
                                graded.accept(grade);
                            }
                        }
                    }
                    return null;
                }));
            }
            for (Future<Void> future : futures) {
                future.get();
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IOException(e.getCause());
        } finally {
            pool.shutdownNow();
        }
        return count;
    }

    /** Writes what there is to tell of a grade into a folder of its own. */
    private void write(Grade grade, Path specs) throws IOException {
        Path folder = out.resolve(grade.submission());
        GradeFiles files = new GradeFiles(grade);
        files.gradescope(folder.resolve("results.json"));
        files.page(folder.resolve("index.html"), specs);
    }

    private String header() {
        return "submission,points," + lab.criteria().stream().map(Criterion::id).map(Course::quoted).collect(Collectors.joining(","))
                + ",remark";
    }

    private String row(Grade grade) {
        return quoted(grade.submission()) + "," + grade.points() + ","
                + grade.marks().stream().map(mark -> Integer.toString(mark.points())).collect(Collectors.joining(",")) + ","
                + quoted(grade.refused().isEmpty() ? grade.decided() ? "" : "undecided" : grade.refused().get(0));
    }

    private String table(Map<String, String> rows) {
        return header() + "\n" + rows.entrySet().stream().sorted(Map.Entry.comparingByKey()).map(Map.Entry::getValue)
                .collect(Collectors.joining("\n")) + "\n";
    }

    /** Returns the rows that are there, by the submissions' names; none if the table is of other criteria. */
    private Map<String, String> rows() throws IOException {
        Map<String, String> rows = new LinkedHashMap<>();
        if (Files.isRegularFile(table())) {
            List<String> lines = Files.readAllLines(table());
            if (!lines.isEmpty() && lines.get(0).equals(header())) {
                lines.stream().skip(1).forEach(line -> rows.put(line.substring(0, line.indexOf("\",") + 1), line));
            }
        }
        return rows;
    }

    /** Returns a text that a spreadsheet takes for a text, whatever a student has called a folder. */
    private static String quoted(String text) {
        String harmless = text.replaceAll("\\p{Cntrl}", " ").replace("\"", "'");
        return '"' + (harmless.matches("[=+\\-@].*") ? "'" : "") + harmless + '"';
    }
}
