package dev.synod.maven;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.Model;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.apache.maven.model.Profile;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.jspecify.annotations.NullMarked;

/** The Maven modules of a build, as one execution of a goal sees them: which of them run the goal, and which one a file belongs to. */
@NullMarked
record Reactor(MavenSession session, MavenProject project, MojoExecution execution) {
    /** The phases that {@code mvn verify} reaches. */
    private static final Pattern UP_TO_VERIFY = Pattern.compile(
            "validate|initialize|(generate|process)-.*|(test-)?compile|(prepare-)?package|(.*-)?test|verify");

    boolean isByHand() {
        return execution.getSource() == MojoExecution.Source.CLI;
    }

    /** Returns the directory in which Maven was started. */
    Path start() {
        return Path.of(Objects.requireNonNullElse(session.getExecutionRootDirectory(), "")).toAbsolutePath().normalize();
    }

    Path home() {
        return home(project);
    }

    Path home(MavenProject module) {
        return module.getBasedir() == null ? start() : module.getBasedir().toPath().toAbsolutePath().normalize();
    }

    /** Returns a name for this execution in this module. */
    String name() {
        return name(project, execution.getExecutionId());
    }

    private static String name(MavenProject module, String execution) {
        return module.getId() + "@" + execution;
    }

    /** Returns the names of the executions of this goal that the build is sure to run, this one included. */
    Set<String> peers() {
        Set<String> names = new TreeSet<>(Set.of(name()));
        if (!execution.getMojoDescriptor().isAggregator()) {
            session.getProjects().forEach(module -> peersIn(module).forEach(id -> names.add(name(module, id))));
        }
        return names;
    }

    private List<String> peersIn(MavenProject module) {
        if (isByHand()) {
            return module.getBasedir() == null ? List.of() : List.of(execution.getExecutionId());
        }
        return executions(module).filter(other -> group(phase(other)).equals(group())).map(PluginExecution::getId).toList();
    }

    /** Returns a name that this execution shares with its peers. */
    String group() {
        return isByHand() ? execution.getExecutionId() : group(String.valueOf(execution.getLifecyclePhase()));
    }

    /** Returns the goals and phases of the build: those of the command line, or else the top project's default. */
    List<String> goals() {
        MavenProject top = session.getTopLevelProject();
        boolean byDefault = session.getGoals().isEmpty() && top != null && top.getDefaultGoal() != null;
        return byDefault ? List.of(top.getDefaultGoal().strip().split("\\s+")) : session.getGoals();
    }

    /** Returns whether this execution has a configuration of its own, which a direct call gets only by its id. */
    boolean hasOwnConfiguration() {
        return project.getBuildPlugins().stream().filter(this::isSynod).anyMatch(plugin -> executions(Stream.of(plugin))
                .anyMatch(own -> own.getId().equals(execution.getExecutionId()) && own.getConfiguration() != null
                        && !own.getConfiguration().equals(plugin.getConfiguration())));
    }

    /** A build that reaches verify is sure to run the executions of all earlier phases too. */
    private String group(String phase) {
        boolean verifies = goals().stream().anyMatch(Set.of("verify", "install", "deploy")::contains);
        return verifies && UP_TO_VERIFY.matcher(phase).matches() ? "verify" : phase;
    }

    private Stream<PluginExecution> executions(MavenProject module) {
        return executions(module.getBuildPlugins().stream());
    }

    private Stream<PluginExecution> executions(Stream<Plugin> plugins) {
        return plugins.filter(this::isSynod).flatMap(plugin -> plugin.getExecutions().stream())
                .filter(other -> other.getGoals().contains(execution.getGoal()));
    }

    boolean isSynod(Plugin plugin) {
        return execution.getArtifactId().equals(plugin.getArtifactId());
    }

    private String phase(PluginExecution other) {
        return other.getPhase() != null ? other.getPhase() : String.valueOf(execution.getMojoDescriptor().getPhase());
    }

    /** Returns whether {@code mvn verify} reaches this execution, which a phase has started. */
    boolean isUpToVerify() {
        return execution.getLifecyclePhase() == null || UP_TO_VERIFY.matcher(execution.getLifecyclePhase()).matches();
    }

    /** Returns whether a module runs this goal when it is built. */
    private boolean runsIn(MavenProject module) {
        return !peersIn(module).isEmpty() || executions(module).anyMatch(other -> UP_TO_VERIFY.matcher(phase(other)).matches());
    }

    /** Returns whether {@code mvn verify} runs the goal check in this module, or in another that contains a file. */
    boolean bindsCheckFor(Path file) {
        return all().stream().filter(module -> module.equals(project) || file.startsWith(home(module)))
                .flatMap(module -> module.getBuildPlugins().stream()).filter(this::isSynod)
                .flatMap(plugin -> plugin.getExecutions().stream()).filter(other -> other.getGoals().contains("check"))
                .anyMatch(check -> check.getPhase() == null || UP_TO_VERIFY.matcher(check.getPhase()).matches());
    }

    /** Returns the modules of the reactor, selected or not. */
    List<MavenProject> all() {
        return Objects.requireNonNullElse(session.getAllProjects(), session.getProjects());
    }

    /** Returns the directories below this module's own that other modules check by themselves. */
    Set<Path> nested() {
        Set<Path> homes = all().stream().filter(this::runsIn).map(this::home).collect(Collectors.toCollection(HashSet::new));
        if (isByHand() || project.getBuildPlugins().stream().filter(Plugin::isInherited)
                .anyMatch(plugin -> executions(Stream.of(plugin)).anyMatch(PluginExecution::isInherited))) {
            homes.addAll(unread());
        }
        homes.removeIf(other -> other.equals(home()) || !other.startsWith(home()));
        return homes;
    }

    /** Returns the directories of the submodules that {@code mvn -N} leaves out. */
    private List<Path> unread() {
        return session.getRequest().isRecursive() ? List.of() : project.getModules().stream().map(name -> home().resolve(name))
                .map(path -> (Files.isRegularFile(path) ? path.resolveSibling(".") : path).normalize()).toList();
    }

    /** Returns the module that contains a file, if it is another one that runs this goal in this build. */
    Optional<MavenProject> otherOwner(Path file) {
        return session.getProjects().stream().filter(module -> !peersIn(module).isEmpty() && file.startsWith(home(module)))
                .max(Comparator.comparingInt(module -> home(module).getNameCount())).filter(module -> !module.equals(project));
    }

    /** Returns whether the peers are all the modules that run this goal, so that what none of them finds does not exist. */
    boolean isWhole() {
        List<MavenProject> running = all().stream().filter(this::runsIn).toList();
        boolean partOfMore = isByHand() ? all().stream().map(MavenProject::getParent).filter(Objects::nonNull)
                .anyMatch(parent -> !all().contains(parent) && parent.getBasedir() != null)
                : !running.isEmpty() && all().stream().noneMatch(this::binds);
        return !partOfMore && unread().isEmpty()
                && running.stream().allMatch(module -> session.getProjects().contains(module) && !peersIn(module).isEmpty());
    }

    /** Returns whether this module's POM asks for the goal for this module alone. */
    boolean isBoundHereOnly() {
        return !isByHand() && isLeaf() && binds(project);
    }

    /** Returns whether this module neither lists submodules nor is the parent of another. */
    boolean isLeaf() {
        return project.getModules().isEmpty() && all().stream().map(MavenProject::getParent).noneMatch(project::equals);
    }

    private boolean binds(MavenProject module) {
        return executions(written(module)).findAny().isPresent();
    }

    /** Returns the plugins in a module's own POM, without what it inherits. */
    private static Stream<Plugin> written(MavenProject module) {
        Model pom = Objects.requireNonNullElse(module.getOriginalModel(), module.getModel());
        return Stream.concat(Stream.of(pom.getBuild()), profiles(module).map(Profile::getBuild)).filter(Objects::nonNull)
                .flatMap(build -> Stream.of(build, build.getPluginManagement())).filter(Objects::nonNull)
                .flatMap(container -> container.getPlugins().stream());
    }

    private static Stream<Profile> profiles(MavenProject module) {
        return Stream.ofNullable(module.getActiveProfiles()).flatMap(List::stream);
    }

    /** Returns whether a module's POM or its parents have an element for a parameter, which then wins over its property. */
    boolean configures(MavenProject module, String parameter) {
        return has(Stream.concat(module.getBuildPlugins().stream(),
                Stream.ofNullable(module.getPluginManagement()).flatMap(managed -> managed.getPlugins().stream())), parameter,
                isByHand() || module.equals(project));
    }

    private boolean has(Stream<Plugin> plugins, String parameter, boolean onlyThisExecution) {
        return plugins.filter(this::isSynod).flatMap(plugin -> Stream.concat(Stream.of(plugin), onlyThisExecution
                        ? plugin.getExecutions().stream().filter(other -> other.getId().equals(execution.getExecutionId()))
                        : plugin.getExecutions().stream().filter(other -> other.getGoals().isEmpty()
                                || other.getGoals().contains(execution.getGoal()))))
                .anyMatch(part -> part.getConfiguration() instanceof Xpp3Dom values && values.getChild(parameter) != null);
    }

    /** Returns whether a parameter has its value from the command line. */
    boolean isTyped(String parameter) {
        return session.getUserProperties().containsKey("synod." + parameter) && !configures(project, parameter);
    }

    /** Returns whether a parameter has its value from a parent POM. */
    boolean isInherited(String parameter) {
        return project.getParent() != null && !isTyped(parameter) && !has(written(project), parameter, true)
                && Stream.concat(Stream.ofNullable(project.getOriginalModel()), profiles(project))
                        .noneMatch(part -> part.getProperties().containsKey("synod." + parameter));
    }

    /** Returns whether the value of a parameter reaches other modules too, and so may be meant for one of them. */
    boolean isShared(String parameter) {
        return isTyped(parameter) || isInherited(parameter) || !isLeaf();
    }

    /** Returns the directories, besides this module's own, to which a path in a parameter may be relative. */
    Stream<Path> origins(String parameter) {
        if (isTyped(parameter)) {
            return Stream.of(start());
        }
        return !isInherited(parameter) ? Stream.of() : Stream.iterate(project.getParent(), Objects::nonNull, MavenProject::getParent)
                .filter(parent -> parent.getBasedir() != null).map(this::home);
    }
}
