package dev.synod.maven;

import dev.synod.check.report.ModuleStory;
import dev.synod.spec.manifest.ModelFinder;
import dev.synod.tlc.ModuleReport;
import dev.synod.tlc.process.ModuleTools;
import java.io.IOException;
import java.nio.file.Files;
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
        List<Path> modules = modules();
        ModuleTools tools = new ModuleTools(tools(), library(modules), work().resolve("logs"), timeLimit());
        List<ModuleReport> reports = new ArrayList<>();
        for (Path file : modules) {
            ModuleReport report = apply(tools, file);
            reports.add(report);
            StringBuilder command = again("verify");
            property(command, "synod.module", file.getFileName().toString().replaceFirst("\\.tla$", ""));
            logTogether(ModuleStory.lines(report, withOtherProperties(command)),
                    report.status().isFailure() ? getLog()::error : getLog()::info);
        }
        getLog().info(ModuleStory.summary(reports));
        List<String> bad = reports.stream().filter(report -> report.status().isFailure())
                .map(report -> report.module().getFileName().toString()).toList();
        if (!bad.isEmpty()) {
            throw new MojoFailureException(goal() + ": " + String.join(", ", bad) + "; see the diagnostics above.");
        }
    }

    private List<Path> modules() {
        Exclusions exclusions = exclusions();
        ModelFinder.ignoredForCase(sources(), path -> notSources().contains(path) || exclusions.excludes(path)).forEach(getLog()::warn);
        List<Path> found = (Files.isDirectory(sources()) ? modulesBelow(sources())
                : ModelFinder.modules(sources())).stream().filter(file -> !exclusions.excludes(file)).toList();
        exclusions.report(getLog(), false);
        if (found.isEmpty()) {
            throw none("module", "no module (.tla)");
        }
        List<Path> named = inputs().select("module", names(module), found, name -> ModelFinder.modules(found, List.of(name), "synod.module"));
        return inputs().claim(SPECS, named, file -> file, file -> file + " " + library(List.of(file)));
    }

    /** Returns the modules below a folder that the goal is about. */
    List<Path> modulesBelow(Path folder) {
        return ModelFinder.modulesBelow(folder, notSources()::contains);
    }

    /** Runs the goal's tool on a module. */
    abstract ModuleReport apply(ModuleTools tools, Path file) throws IOException, InterruptedException;
}
