package dev.synod.maven;

import dev.synod.replay.source.SpecException;
import dev.synod.tlc.UnusableInputException;
import dev.synod.tlc.Words;
import dev.synod.trace.TraceFormatException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;

/** Base class of all goals on specifications: where these are, which tools check them, and how a failure is reported. */
abstract class AbstractSpecMojo extends AbstractMojo {

    private static final String SPECS = "specs";

    /**
     * A manifest, a module, or the folder below which both are found. If not set: the project's folder, where the goal
     * is bound to a phase; where it is called by hand, the folder in which Maven was started, or the nearest folder
     * above it that holds specifications.
     */
    @Parameter(property = "synod.specs")
    private File specs;

    /** Whether to skip all Synod goals that read specifications. */
    @Parameter(property = "synod.skip", defaultValue = "false")
    private boolean skip;

    /**
     * Folders and jars with more modules, such as the CommunityModules, searched in order; separated as in the
     * platform's class paths. None, if not set, besides {@code lib} beside a specification's own folder.
     */
    @Parameter(property = "synod.libraryPath")
    private String libraryPath;

    @Parameter(defaultValue = "${project}", readonly = true, required = true)
    private MavenProject project;

    @Parameter(defaultValue = "${session}", readonly = true, required = true)
    private MavenSession session;

    @Parameter(defaultValue = "${mojoExecution}", readonly = true, required = true)
    private MojoExecution execution;

    @Override
    public final void execute() throws MojoExecutionException, MojoFailureException {
        if (isSkipped()) {
            getLog().info(goal() + " is skipped: a skip property is set.");
            return;
        }
        if (isByHand() && !isTheOneToDoIt()) {
            getLog().debug("The specifications are checked once, from the folder in which Maven was started.");
            return;
        }
        try {
            run();
        } catch (UnusableInputException | SpecException | TraceFormatException e) {
            throw new MojoExecutionException(e.getMessage());
        } catch (UncheckedIOException e) {
            throw failed(e.getCause());
        } catch (IOException e) {
            throw failed(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MojoExecutionException("interrupted");
        }
    }

    private MojoExecutionException failed(IOException e) {
        return new MojoExecutionException(goal() + " failed: " + e.getMessage() + " (" + Words.why(e) + ")", e);
    }

    /**
     * Returns whether the goal does its work in this project. Called by hand, it does so once: at the root, or, where {@code -pl}
     * leaves that out, at the first project.
     */
    private boolean isTheOneToDoIt() {
        List<MavenProject> projects = session.getProjects();
        return project.isExecutionRoot()
                || projects.stream().noneMatch(MavenProject::isExecutionRoot) && projects.get(0).equals(project);
    }

    /** Does the goal's work. */
    abstract void run() throws IOException, InterruptedException, MojoExecutionException, MojoFailureException;

    boolean isSkipped() {
        return skip;
    }

    final String goal() {
        return "synod:" + execution.getGoal();
    }

    /** Returns whether the goal was called on the command line, and not by a phase. */
    final boolean isByHand() {
        return execution.getSource() == MojoExecution.Source.CLI;
    }

    /** Returns where the specifications are. */
    final Path specs() {
        if (specs != null) {
            return specs.toPath();
        }
        if (!isByHand()) {
            return project.getBasedir().toPath();
        }
        Path start = Path.of(session.getExecutionRootDirectory()).toAbsolutePath().normalize();
        for (Path at = start; at != null; at = at.getParent()) {
            if (at.endsWith(SPECS)) {
                return at;
            }
            if (Files.isDirectory(at.resolve(SPECS))) {
                return at.resolve(SPECS);
            }
        }
        return start;
    }

    final boolean specsAreSet() {
        return specs != null;
    }

    final List<Path> library() {
        return libraryPath == null || libraryPath.isBlank() ? List.of()
                : Arrays.stream(libraryPath.split(Pattern.quote(File.pathSeparator))).map(this::fromProject).toList();
    }

    final Path fromProject(String path) {
        return project.getBasedir() == null ? Path.of(path) : project.getBasedir().toPath().resolve(path);
    }

    /**
     * Returns the path of a file that the user names; null if none is named.
     *
     * @param what what the file should be
     * @throws UnusableInputException if there is no such file
     */
    static Path existing(File file, String property, String what) {
        if (file != null && !file.isFile()) {
            throw new UnusableInputException(property, file + " (no such file)", what, "name its file");
        }
        return file == null ? null : file.toPath();
    }

    static List<String> names(String list) {
        return list == null || list.isBlank() ? List.of()
                : Arrays.stream(list.split(",")).map(String::strip).filter(name -> !name.isEmpty()).toList();
    }

    /** Returns the start of a command that repeats this goal, from the folder in which this build was started. */
    final StringBuilder again(String lifecycle) {
        StringBuilder command = new StringBuilder("mvn ").append(isByHand() ? calledByHand() : lifecycle);
        if (!isByHand() && session.getProjects().size() > 1) {
            command.append(" -DskipTests -pl :").append(project.getArtifactId()).append(" -am");
        }
        // What the pom configures holds again by itself, and would win over a property.
        for (String name : repeated()) {
            property(command, name, givenByHand(name));
        }
        return command;
    }

    /** Returns how to call this goal by hand: with the plugin's whole name, unless Maven finds out what the short one means. */
    private String calledByHand() {
        String group = execution.getGroupId();
        String key = group + ":" + execution.getArtifactId();
        boolean isKnown = session.getSettings().getPluginGroups().contains(group) || project.getPlugin(key) != null
                || project.getPluginManagement() != null && project.getPluginManagement().getPluginsAsMap().containsKey(key);
        return isKnown ? goal() : String.join(":", group, execution.getArtifactId(), execution.getVersion(), execution.getGoal());
    }

    /** Returns the properties that a command which repeats this goal must have, if the user gave them. */
    List<String> repeated() {
        return List.of("synod.specs", "synod.libraryPath");
    }

    /** Returns the value of a property that the user gave on the command line; null if there is none. */
    final String givenByHand(String property) {
        return session.getUserProperties().getProperty(property);
    }

    /** Warns of properties that have no effect on this goal if it was called by hand. In a phase they may be meant for others. */
    final void warnIfSet(String why, String... properties) {
        for (String name : properties) {
            if (isByHand() && givenByHand(name) != null) {
                getLog().warn(name + " has no effect on " + goal() + " and is ignored: " + why + ".");
            }
        }
    }

    static void property(StringBuilder command, String name, Object value) {
        if (value != null) {
            String text = value.toString();
            command.append(" -D").append(name).append('=').append(Words.shell(text));
        }
    }

    final MavenProject project() {
        return project;
    }

    final MavenSession session() {
        return session;
    }
}
