package dev.synod.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.maven.plugin.descriptor.MojoDescriptor;
import org.apache.maven.plugin.descriptor.Parameter;
import org.apache.maven.plugin.descriptor.PluginDescriptorBuilder;
import org.junit.jupiter.api.Test;

/** The goals, parameters and properties of the releases stay, and none becomes required. */
class ReleasedParametersTest {
    private static final Path DESCRIPTOR = Path.of("target", "classes", "META-INF", "maven", "plugin.xml");
    private static final Path RELEASED = Path.of("src", "test", "resources", "released", "parameters.txt");

    @Test
    void everyReleasedParameterIsAccepted() throws Exception {
        assertThat(missing(Files.readString(DESCRIPTOR))).isEmpty();
    }

    @Test
    void aRenamedGoalParameterOrPropertyIsNoticed() throws Exception {
        String descriptor = Files.readString(DESCRIPTOR);

        assertThat(missing(descriptor.replace("<goal>parse</goal>", "<goal>read</goal>"))).contains("parse");
        assertThat(missing(descriptor.replace("<name>merge</name>", "<name>join</name>"))).contains("replay merge");
        assertThat(missing(descriptor.replace("${synod.merge}", "${synod.join}"))).containsExactly("replay merge ${synod.merge}");
    }

    private static List<String> missing(String descriptor) throws Exception {
        Set<String> accepted = new TreeSet<>();
        for (MojoDescriptor goal : new PluginDescriptorBuilder().build(new StringReader(descriptor)).getMojos()) {
            accepted.add(goal.getGoal());
            for (Parameter parameter : goal.getParameters()) {
                String name = goal.getGoal() + " " + parameter.getName();
                accepted.add(name + " required");
                if (!parameter.isRequired()) {
                    accepted.add(name);
                }
                var setting = goal.getMojoConfiguration().getChild(parameter.getName(), false);
                accepted.add(name + " " + (setting == null ? "" : setting.getValue("")));
            }
        }
        return Files.readAllLines(RELEASED).stream().filter(line -> !line.startsWith("#") && !accepted.contains(line)).toList();
    }
}
