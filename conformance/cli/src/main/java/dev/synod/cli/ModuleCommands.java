package dev.synod.cli;

import dev.synod.check.WorkFiles;
import dev.synod.check.report.ModuleStory;
import dev.synod.cli.options.AlgorithmFolders;
import dev.synod.cli.options.JsonOption;
import dev.synod.cli.options.SynodVersion;
import dev.synod.cli.terminal.ExitCode;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.manifest.ModelFinder;
import dev.synod.spec.text.Durations;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import dev.synod.tlc.ModuleReport;
import dev.synod.tlc.ModuleReport.Status;
import dev.synod.tlc.download.ToolsSetting;
import dev.synod.tlc.process.ModuleTools;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import synod.shaded.jackson.databind.node.ObjectNode;

/** The commands that run one of the TLA+ tools on every module. */
final class ModuleCommands {

    private static final Path DEFAULT_PATH = Path.of("specs");

    private ModuleCommands() {
    }

    /** What these commands share. */
    private abstract static class OnModules implements Callable<Integer> {

        @Spec
        private CommandSpec spec;

        @Parameters(paramLabel = "PATH", arity = "0..*",
                description = "A module, a manifest, a directory with modules below it, or an algorithm's name. Default: specs")
        private List<Path> paths = new ArrayList<>();

        @Option(names = "--module", paramLabel = "NAME", description = "Only modules of this name. Repeatable.")
        private List<String> names = new ArrayList<>();

        @Option(names = "--tla2tools", paramLabel = "FILE",
                description = "A tla2tools jar to use instead of the bundled one: a file, GROUP:ARTIFACT:VERSION, or URL#sha256=HEX.")
        private String jar;

        @Option(names = "--library", paramLabel = "DIR|JAR",
                description = "A directory or jar with more modules. Repeatable; searched in order.")
        private List<Path> library = new ArrayList<>();

        @Option(names = {"--time-limit", "--timeout"}, paramLabel = "TIME", description = "The time limit per module.")
        private String timeout;

        @Mixin
        private JsonOption json;

        /** The findings about the current module. */
        final List<Finding> findings = new ArrayList<>();

        @Override
        public final Integer call() throws IOException, InterruptedException {
            if (paths.isEmpty() && !Files.isDirectory(DEFAULT_PATH)) {
                throw new UnusableInputException("synod " + spec.name(), "no PATH, and no directory specs here",
                        "a module, a manifest, or a directory with modules", "name one, or change to the project's directory");
            }
            List<Path> from = paths.isEmpty() ? List.of(DEFAULT_PATH) : paths.stream().map(AlgorithmFolders::resolve).toList();
            Path work = WorkFiles.defaultFolder(from.get(0));
            ModuleTools tools = new ModuleTools(ToolsSetting.usual(WorkFiles.cache()).tools(jar, Path.of("")), library,
                    work.resolve("logs"), Optional.ofNullable(timeout).map(text -> Durations.positive("--time-limit", text)));
            PrintWriter out = json.text();
            from.forEach(path -> ModelFinder.ignoredForCase(path, skipped -> false)
                    .forEach(warning -> spec.commandLine().getErr().println("warning: " + warning)));
            List<ModuleReport> reports = new ArrayList<>();
            List<ObjectNode> results = new ArrayList<>();
            for (Path module : ModelFinder.modules(from, names, "--module")) {
                findings.clear();
                ModuleReport report = apply(tools, module, work);
                ObjectNode result = ResultJson.of(report);
                findings.forEach(finding -> result.withArray("findings").addPOJO(finding.fields()));
                results.add(result);
                reports.add(report);
                ModuleStory.lines(report, again(module)).forEach(out::println);
                out.flush();
            }
            out.println(ModuleStory.summary(reports));
            out.flush();
            json.result().putArray("modules").addAll(results);
            return json.finish(status(reports).status());
        }

        /** Runs the command's tool on a module. */
        abstract ModuleReport apply(ModuleTools tools, Path module, Path work) throws IOException, InterruptedException;

        private String again(Path module) {
            StringBuilder command = new StringBuilder("synod " + spec.name() + " " + Words.shell(Words.path(module)));
            if (jar != null) {
                command.append(" --tla2tools ").append(Words.shell(jar));
            }
            library.forEach(entry -> command.append(" --library ").append(Words.shell(entry)));
            return command + (timeout == null ? "" : " --time-limit " + timeout);
        }

        private static ExitCode status(List<ModuleReport> reports) {
            if (reports.stream().anyMatch(report -> report.status() == Status.WRONG)) {
                return ExitCode.WRONG;
            }
            return reports.stream().anyMatch(report -> report.status().isFailure()) ? ExitCode.UNDECIDED : ExitCode.AS_EXPECTED;
        }
    }

    /** Parses modules. */
    @Command(name = "parse", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
            description = "Parse modules with SANY and report syntax, name, level and PlusCal errors.")
    static final class Parse extends OnModules {
        @Override
        ModuleReport apply(ModuleTools tools, Path module, Path work) throws IOException, InterruptedException {
            return tools.parse(module, findings::add);
        }
    }

    /** Translates PlusCal. */
    @Command(name = "translate", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
            description = "Translate PlusCal algorithms in place. Up-to-date modules are not changed.")
    static final class Translate extends OnModules {
        @Option(names = "--check", description = "Write nothing; a translation that is out of date is an error.")
        private boolean check;

        @Override
        ModuleReport apply(ModuleTools tools, Path module, Path work) throws IOException, InterruptedException {
            return tools.translate(module, !check);
        }
    }

    /** Typesets modules. */
    @Command(name = "typeset", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
            description = "Typeset modules with TLATeX. Needs LaTeX; where it is not installed the modules are skipped.")
    static final class Typeset extends OnModules {
        @Option(names = "--latex", paramLabel = "COMMAND", defaultValue = "pdflatex",
                description = "The command that runs LaTeX. Default: ${DEFAULT-VALUE}")
        private String latex;

        @Option(names = "--out", paramLabel = "DIR", description = "Where to write. Default: target/synod/typeset")
        private Path out;

        @Option(names = "--tlatex-option", paramLabel = "OPTION",
                description = "An option for TLATeX, such as --tlatex-option=-shade. Repeatable.")
        private List<String> options = new ArrayList<>();

        @Override
        ModuleReport apply(ModuleTools tools, Path module, Path work) throws IOException, InterruptedException {
            return tools.typeset(module, latex, out == null ? work.resolve("typeset") : out, options);
        }
    }
}
