package dev.synod.maven;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.maven.model.Activation;
import org.apache.maven.model.BuildBase;
import org.apache.maven.model.ConfigurationContainer;
import org.apache.maven.model.Model;
import org.apache.maven.model.Profile;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.jspecify.annotations.NullMarked;

/** A module's POM and its parents as the user wrote them, before Maven merged profiles, parents and executions. */
@NullMarked
record WrittenPoms(Reactor reactor) {
    /**
     * Returns the elements of a model of the merged list that were written for another model. Maven merges lists by
     * position. So the second model of a profile gets what it does not state from the second model of the main build.
     */
    List<String> foreignElements(int index) {
        Xpp3Dom all = reactor.execution().getConfiguration();
        Xpp3Dom list = all == null ? null : all.getChild("models");
        if (list == null || index >= list.getChildCount()) {
            return List.of();
        }
        // Each element keeps its position in its file through all merges.
        Map<String, Xpp3Dom> writtenModels = new HashMap<>();
        configurations().flatMap(values -> Stream.of(values.getChildren("models")))
                .flatMap(models -> Stream.of(models.getChildren()))
                .forEach(model -> Stream.concat(Stream.of(model), Stream.of(model.getChildren()))
                        .filter(element -> element.getInputLocation() != null)
                        .forEach(element -> writtenModels.put(position(element), model)));
        Xpp3Dom merged = list.getChild(index);
        Xpp3Dom own = writtenModels.get(position(merged));
        return Arrays.stream(merged.getChildren()).filter(element -> {
            Xpp3Dom donor = writtenModels.get(position(element));
            return own != null && donor != null && !isSameModel(own, donor);
        }).map(Xpp3Dom::getName).toList();
    }

    /** A model that names no file amends the one at its position. */
    private static boolean isSameModel(Xpp3Dom own, Xpp3Dom donor) {
        String module = value(own, "module");
        boolean sameModule = module.isEmpty() || module.equals(value(donor, "module"));
        return config(own).isEmpty() || sameModule && config(own).equals(config(donor));
    }

    private static String config(Xpp3Dom model) {
        String config = value(model, "config");
        return config.isEmpty() ? value(model, "module").replaceFirst("\\.tla$", ".cfg") : config;
    }

    private static String value(Xpp3Dom model, String name) {
        Xpp3Dom element = model.getChild(name);
        return element == null ? "" : Objects.requireNonNullElse(element.getValue(), "").strip();
    }

    private static String position(Xpp3Dom element) {
        return String.valueOf(element.getInputLocation());
    }

    /** Returns whether a property activates a profile, or gives one of Synod's parameters its value. */
    boolean dependOn(String property) {
        String reference = "${" + property + "}";
        return poms().flatMap(pom -> pom.getProfiles().stream()).map(Profile::getActivation).filter(Objects::nonNull)
                .map(Activation::getProperty).filter(Objects::nonNull)
                .anyMatch(condition -> List.of(property, "!" + property).contains(String.valueOf(condition.getName())))
                || configurations().anyMatch(values -> values.toString().contains(reference))
                || poms().flatMap(pom -> Stream.concat(Stream.of(pom), pom.getProfiles().stream()))
                        .flatMap(part -> part.getProperties().entrySet().stream())
                        .anyMatch(entry -> entry.getKey().toString().startsWith("synod.")
                                && entry.getValue().toString().contains(reference));
    }

    /** Returns whether a POM declares a profile, or the settings have one of that name with a property of Synod's. */
    boolean haveProfile(String id) {
        return poms().flatMap(pom -> pom.getProfiles().stream()).anyMatch(profile -> id.equals(profile.getId()))
                || reactor.session().getRequest().getProfiles().stream().filter(profile -> id.equals(profile.getId()))
                        .flatMap(profile -> profile.getProperties().stringPropertyNames().stream())
                        .anyMatch(name -> name.startsWith("synod."));
    }

    /** The profiles of the top POM may add modules, although it need not be their parent. */
    private Stream<Model> poms() {
        return Stream.concat(Stream.iterate(reactor.project(), Objects::nonNull, MavenProject::getParent),
                        Stream.ofNullable(reactor.session().getTopLevelProject()))
                .map(MavenProject::getOriginalModel).filter(Objects::nonNull);
    }

    private Stream<Xpp3Dom> configurations() {
        return poms().flatMap(pom -> Stream.<BuildBase>concat(Stream.ofNullable(pom.getBuild()),
                        pom.getProfiles().stream().map(Profile::getBuild))).filter(Objects::nonNull)
                .flatMap(build -> Stream.of(build, build.getPluginManagement())).filter(Objects::nonNull)
                .flatMap(container -> container.getPlugins().stream()).filter(reactor::isSynod)
                .flatMap(plugin -> Stream.concat(Stream.of(plugin), plugin.getExecutions().stream()))
                .map(ConfigurationContainer::getConfiguration).filter(Xpp3Dom.class::isInstance)
                .map(Xpp3Dom.class::cast);
    }
}
