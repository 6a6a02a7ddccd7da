package dev.synod.course.submission;

import dev.synod.tlc.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * What the operating system puts around the process of a submission: with bubblewrap (Debian: {@code bubblewrap}) a file system
 * that holds Java and nothing else, no network, and no other processes. It is a second wall; the first is {@link ForeignCode}.
 */
final class Isolation {

    private static final Path SHELL = Path.of("/bin/sh");
    private static final int FILE_BLOCKS = 2_048;
    private static final long PROBE_SECONDS = 10;

    private final List<String> wall;

    private Isolation(List<String> wall) {
        this.wall = wall;
    }

    /** Returns the best that there is on this machine; it is tried, since a container may forbid it. */
    static Isolation find(Path java, Path classes) {
        return new Isolation(Programs.find("bwrap").map(program -> wall(program, java, classes)).filter(wall -> works(wall, java))
                .orElse(List.of()));
    }

    private static List<String> wall(Path program, Path java, Path classes) {
        List<String> wall = new ArrayList<>(List.of(program.toString(), "--unshare-all", "--die-with-parent", "--new-session",
                "--clearenv", "--proc", "/proc", "--dev", "/dev", "--tmpfs", "/tmp", "--chdir", "/tmp"));
        Stream.of("/usr", "/bin", "/lib", "/lib64", "/etc/ld.so.cache").map(Path::of)
                .filter(path -> Files.exists(path)).forEach(path -> readable(wall, path));
        readable(wall, java);
        // Debian keeps some of Java's settings elsewhere.
        try (Stream<Path> all = Files.walk(java.resolve("conf"))) {
            for (Path link : all.filter(Files::isSymbolicLink).toList()) {
                readable(wall, link.toRealPath());
            }
        } catch (IOException e) {
            // Whether it works without them is tried.
        }
        readable(wall, classes);
        return List.copyOf(wall);
    }

    private static void readable(List<String> wall, Path path) {
        wall.addAll(List.of(Files.isSymbolicLink(path) ? "--symlink" : "--ro-bind", target(path), path.toString()));
    }

    private static String target(Path path) {
        try {
            return (Files.isSymbolicLink(path) ? Files.readSymbolicLink(path) : path.toRealPath(LinkOption.NOFOLLOW_LINKS)).toString();
        } catch (IOException e) {
            return path.toString();
        }
    }

    private static boolean works(List<String> wall, Path java) {
        List<String> command = new ArrayList<>(wall);
        command.addAll(List.of(java.resolve("bin").resolve("java").toString(), "-Xshare:auto", "-version"));
        try {
            Process probe = new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD).start();
            if (probe.waitFor(PROBE_SECONDS, TimeUnit.SECONDS)) {
                return probe.exitValue() == 0;
            }
            probe.destroyForcibly();
            return false;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns the command, with what is put around it. */
    List<String> around(List<String> command, Limits limits) {
        List<String> all = new ArrayList<>();
        // On Windows the path is one on the current drive.
        if (SHELL.isAbsolute() && Files.isExecutable(SHELL)) {
            // The kernel ends what runs too long, also where the grader itself was ended.
            all.addAll(List.of(SHELL.toString(), "-c", "ulimit -t " + limits.total().toSeconds() + "; ulimit -f " + FILE_BLOCKS
                    + "; ulimit -c 0; exec \"$@\"", "sh"));
        }
        all.addAll(wall);
        all.addAll(command);
        return all;
    }

    /** Returns whether bubblewrap is used. */
    boolean confines() {
        return !wall.isEmpty();
    }

    /** Returns what stands between a submission and this machine, in a few words. */
    String description() {
        return wall.isEmpty() ? "a process of its own with limits; bubblewrap (bwrap) is not installed, or not allowed here"
                : "a process of its own with limits, in bubblewrap: no files, no network";
    }
}
