package dev.synod.maven;

import dev.synod.tlc.ModuleReport;
import dev.synod.tlc.manifest.ModelFinder;
import dev.synod.tlc.process.ModuleTools;
import dev.synod.tlc.report.ModuleStory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;

/** What the goals that run a tool on every module share. */
abstract class AbstractModulesMojo extends AbstractToolMojo {

    /** The modules to process, separated by commas. All, if not set. */
    @Parameter(property = "synod.module")
    private String module;

    @Override
    final void run() throws IOException, InterruptedException, MojoFailureException {
        ModuleTools tools = new ModuleTools(tools(), library(), work().resolve("logs"), timeLimit());
        List<ModuleReport> reports = new ArrayList<>();
        for (Path file : ModelFinder.modules(List.of(specs()), names(module), "synod.module")) {
            ModuleReport report = apply(tools, file);
            reports.add(report);
            StringBuilder command = again("verify");
            property(command, "synod.module", file.getFileName().toString().replaceFirst("\\.tla$", ""));
            ModuleStory.lines(report, command.toString()).forEach(report.status().isFailure() ? getLog()::error : getLog()::info);
        }
        getLog().info(ModuleStory.summary(reports));
        List<String> bad = reports.stream().filter(report -> report.status().isFailure())
                .map(report -> report.module().getFileName().toString()).toList();
        if (!bad.isEmpty()) {
            throw new MojoFailureException(goal() + ": " + String.join(", ", bad) + "; see the diagnostics above.");
        }
    }

    /** Runs the goal's tool on a module. */
    abstract ModuleReport apply(ModuleTools tools, Path file) throws IOException, InterruptedException;
}
