package dev.synod.maven;

import dev.synod.tlc.ModuleReport;
import dev.synod.tlc.process.ModuleTools;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/** Parses every module with SANY, and fails the build on syntax, name and level errors. */
@Mojo(name = "parse", defaultPhase = LifecyclePhase.VALIDATE, requiresProject = false, threadSafe = true)
public final class ParseMojo extends AbstractModulesMojo {

    /** Whether to skip this goal. */
    @Parameter(property = "synod.parse.skip", defaultValue = "false")
    private boolean skipParse;

    /** Creates the goal; Maven fills in the parameters. */
    public ParseMojo() {
    }

    @Override
    boolean isSkipped() {
        return super.isSkipped() || skipParse;
    }

    @Override
    ModuleReport apply(ModuleTools tools, Path module) throws IOException, InterruptedException {
        return tools.parse(module);
    }
}
