package dev.synod.cli;

import dev.synod.cli.options.SynodVersion;
import dev.synod.cli.terminal.ExitCode;
import dev.synod.files.NewFiles;
import dev.synod.files.OutputFile;
import dev.synod.replay.ModuleTour;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.source.SpecFolders;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Makes a new project: a specification, its models, a machine, a test and a mutant. */
@Command(name = "new", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
        description = "Create a project from a starter or from your own module, or add an algorithm to Synod.",
        footer = {"", "Without --spec, the project is a small lock service to adapt to your own algorithm."})
final class NewCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "NAME", arity = "0..1", description = "The algorithm's name, such as lock or two-phase-commit: lower-case "
            + "words joined by hyphens.")
    private String name;

    @Option(names = "--in", paramLabel = "DIR", defaultValue = "",
            description = "The directory in which to make the project's directory, NAME. Default: the working directory")
    private Path in;

    @Option(names = "--group", paramLabel = "ID", defaultValue = "org.example",
            description = "The project's Maven group, and the package above the algorithm's. "
                    + "Default: ${DEFAULT-VALUE}")
    private String group;

    @Option(names = "--inside", paramLabel = "FAMILY/NAME", description = "Add an algorithm to Synod's own repository instead: "
            + "specification, models, machine, test and mutant.")
    private String inside;

    @Option(names = "--spec", paramLabel = "FILE", description = "Generate the project for this module: a logging method per action, a "
            + "record per message, and a test that validates the trace. NAME defaults to the module's name.")
    private Path module;

    @Option(names = {"--cfg", "--config"}, paramLabel = "FILE",
            description = "A TLC configuration with the module's constants. Default: X.cfg or "
            + "MCX.cfg next to X.tla")
    private Path cfg;

    @Override
    public Integer call() throws IOException {
        if (cfg != null && module == null) {
            throw new UnusableInputException("--cfg", cfg + " without a module", "the module that it configures",
                    "name it, --spec FILE");
        } else if (module != null && inside == null) {
            return writeForModule();
        }
        if ((name == null) == (inside == null)) {
            throw new UnusableInputException("synod new", name == null ? "no name" : "a project's name and --inside",
                    "NAME, or --inside FAMILY/NAME", "give one of them");
        }
        return inside != null ? writeInside() : writeProject();
    }

    private int writeInside() throws IOException {
        String[] parts = inside.split("/", -1);
        if (parts.length != 2) {
            throw new UnusableInputException("--inside", "\"" + inside + "\"", "FAMILY/NAME, such as traversal/flooding",
                    "name the family's directory and the algorithm's");
        }
        Starter starter = Starter.inside(parts[0], parts[1]);
        Path house = house();
        SpecFolders specs = new SpecFolders(List.of(house.resolve("specs")));
        Optional<Path> taken = specs.folder(parts[1]);
        if (taken.isEmpty()) {
            taken = starter.files().keySet().stream().map(house::resolve).filter(Files::exists).findFirst();
        }
        if (taken.isPresent()) {
            throw new UnusableInputException("--inside " + inside, Words.path(taken.get()) + ", which already exists",
                    "a name that no algorithm has, whatever its family: nothing is ever overwritten", "choose another name");
        }
        try (NewFiles files = new NewFiles(starter.files().keySet().stream().map(house::resolve).toList())) {
            starter.write(house);
            files.keep();
        }
        PrintWriter out = spec.commandLine().getOut();
        starter.files().keySet().forEach(file -> out.println("Made " + file));
        out.println("Next: read conformance/docs/new-algorithm.md, run mvn -DskipTests package, then synod audit --explore "
                + parts[1] + " to check it before you adapt it.");
        out.flush();
        return ExitCode.AS_EXPECTED.status();
    }

    /** Returns the nearest folder, from the one given or the working folder upwards, that holds specifications and algorithms. */
    private Path house() {
        for (Path at = in.toAbsolutePath().normalize(); at != null; at = at.getParent()) {
            // A release archive has the algorithms' sources too, but not their tests.
            if (Files.isDirectory(at.resolve("specs")) && Files.isDirectory(at.resolve("impl/algorithms/src/test"))) {
                return at;
            }
        }
        throw new UnusableInputException("--inside", "no directory with specs and impl/algorithms/src/test in or above "
                + Words.path(in.toAbsolutePath()), "a checkout of Synod",
                "change to it (or name it, --in DIR), or make a project of your own: synod new NAME");
    }

    private int writeForModule() throws IOException {
        String own = module.getFileName().toString().replaceFirst("\\.tla$", "");
        String called = name != null ? name : hyphenated(own);
        String type = ModuleSources.camel(own);
        Starter starter = Starter.ofModule(called, group, own, type);
        Path folder = folder(called);
        try (NewFiles files = new NewFiles(List.of(folder))) {
            int status = writeForModule(starter, folder, called, own, type);
            files.keep();
            return status;
        }
    }

    private int writeForModule(Starter starter, Path folder, String called, String own, String type) throws IOException {
        ModuleTour tour;
        try {
            tour = ModuleTour.of(module, cfg, called + "/" + own);
        } catch (SpecException e) {
            throw new UnusableInputException(module.toString(), e.getMessage(), "a module whose steps can be evaluated",
                    "correct it, or give its constants smaller values (--cfg FILE)");
        }
        boolean plain = tour.behaviour().isEmpty();
        String trace = "specs/" + called + "/" + own + "Trace.cfg";
        Map<String, String> more = new LinkedHashMap<>(new ModuleSources(tour, type + "Trace").values());
        String unseen = more.get("unseen").isEmpty() ? "" : "unseen = {" + more.get("unseen") + "}";
        List<String> conforms = Stream.of(plain ? "" : "cfg = \"" + trace + "\"", unseen).filter(text -> !text.isEmpty()).toList();
        more.put("conforms", conforms.isEmpty() ? "" : "(" + String.join(", ", conforms) + ")");
        more.put("replay.option", plain ? "" : " --cfg " + Words.shell(trace));
        more.put("pom.option", plain ? "" : "\n              <cfg>${project.basedir}/" + trace + "</cfg>");
        starter.with(more).write(folder);
        Path specs = Files.createDirectories(folder.resolve("specs").resolve(called));
        for (Path file : tour.files()) {
            OutputFile.copy(file, OutputFile.requireNew(specs.resolve(file.getFileName().toString())));
        }
        if (!plain) {
            OutputFile.writeString(folder.resolve(trace), tour.behaviour());
        }
        Path traces = Files.createDirectories(folder.resolve("traces"));
        for (List<TraceEvent> behaviour : tour.behaviours()) {
            OutputFile.write(traces.resolve("example-" + (tour.behaviours().indexOf(behaviour) + 1) + ".ndjson"), file -> {
                try (TraceWriter writer = new TraceWriter(file, tour.header())) {
                    behaviour.forEach(writer::write);
                    writer.finish();
                }
            });
        }
        ProjectRepository.provide(folder);
        PrintWriter out = spec.commandLine().getOut();
        out.println("Made " + Words.path(folder) + ": " + type + "Trace logs " + Words.of(tour.actions().size(), "action") + ", and a test shows "
                + Words.of(tour.behaviours().stream().mapToInt(List::size).sum(), "step") + (tour.missed().isEmpty() ? "." : "; " + String.join(", ", tour.missed())
                + " did not occur in a short run."));
        ProjectRepository.advise(out);
        out.println("Next: cd " + Words.shell(Words.path(folder)) + ", read README.md, and run mvn verify.");
        out.flush();
        return ExitCode.AS_EXPECTED.status();
    }

    /** Returns a module's name as that of a project: TwoPhase is two-phase, EWD998Chan is ewd998-chan. */
    private static String hyphenated(String module) {
        return module.replaceAll("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|_+", "-").toLowerCase(Locale.ROOT);
    }

    /** Returns the folder for a new project, which must not exist yet. */
    private Path folder(String called) {
        if (Files.exists(in) && !Files.isDirectory(in)) {
            throw new UnusableInputException("--in", in + " (no such directory)", "a directory", "name another one");
        }
        Path folder = in.resolve(called);
        if (Files.exists(folder)) {
            throw new UnusableInputException("synod new " + called, folder + ", which already exists",
                    "a directory that does not exist yet; nothing is overwritten",
                    "choose another name, or another directory to make it in (--in DIR)");
        }
        return folder;
    }

    private int writeProject() throws IOException {
        Starter starter = Starter.of(name, group);
        Path folder = folder(name);
        try (NewFiles files = new NewFiles(List.of(folder))) {
            starter.write(folder);
            ProjectRepository.provide(folder);
            files.keep();
        }
        PrintWriter out = spec.commandLine().getOut();
        out.println("Made " + Words.path(folder) + ": a specification, its models, a machine, a test and a mutant.");
        ProjectRepository.advise(out);
        out.println("Next: cd " + Words.shell(Words.path(folder)) + ", read README.md, and run mvn verify.");
        out.flush();
        return ExitCode.AS_EXPECTED.status();
    }
}
