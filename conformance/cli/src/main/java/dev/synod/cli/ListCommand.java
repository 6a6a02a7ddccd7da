package dev.synod.cli;

import dev.synod.audit.Costs;
import dev.synod.check.WorkFiles;
import dev.synod.cli.options.BundledSpecs;
import dev.synod.cli.options.ClassPathOption;
import dev.synod.cli.options.SpecsOption;
import dev.synod.cli.options.SynodVersion;
import dev.synod.cli.options.TracesOption;
import dev.synod.cli.terminal.ExitCode;
import dev.synod.cli.terminal.Terminal;
import dev.synod.explore.Algorithm;
import dev.synod.files.Json;
import dev.synod.spec.text.UnusableInputException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Lists every algorithm with its parts: models, mutants, traces. */
@Command(name = "list", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
        description = "List the algorithms by family, with what they do and their models, machines, mutants, traces and proofs.")
final class ListCommand implements Callable<Integer> {

    /** The format of a line without the summary, which fits into 80 characters. */
    private static final String FORMAT = "%-26s %7s %5s %4s %5s %7s %7s %6s %5s";

    @Spec
    private CommandSpec spec;

    @Mixin
    private SpecsOption specs;

    @Mixin
    private ClassPathOption classPath;

    @Mixin
    private TracesOption traces;

    @Option(names = "--json", description = "Print the list as JSON.")
    private boolean json;

    @Option(names = "--cost", description = "Print each algorithm's CPU time in the last build (models, audit, tests), and which are "
            + "over budget.")
    private boolean cost;

    @Override
    public Integer call() throws IOException {
        if (cost) {
            if (json) {
                spec.commandLine().getErr().println("warning: --json has no effect with --cost");
            }
            return tellCosts();
        }
        List<Algorithm> own = Algorithm.all(specs.folder(), traces.folder(specs.folder()));
        List<Algorithm> bundled = bundledBesides(own);
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            // A script that runs a command for each algorithm of a project must not get the bundled ones too.
            out.println(Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(own.isEmpty() ? bundled : own));
            return ExitCode.AS_EXPECTED.status();
        }
        if (own.isEmpty()) {
            out.println("No algorithm has a manifest in " + specs.folder()
                    + (specs.isDefault() ? "." : ". To list the bundled ones, leave out --specs"));
        } else {
            printByFamily(own, out);
        }
        if (!bundled.isEmpty()) {
            out.println("Bundled with Synod:");
            printByFamily(bundled, out);
        }
        if (!own.isEmpty() || !bundled.isEmpty()) {
            out.println("quick and deep: models; wrong: models that are expected to fail");
        }
        out.flush();
        return ExitCode.AS_EXPECTED.status();
    }

    /** Returns the bundled algorithms whose names the project does not use; none if the user has named a directory. */
    private List<Algorithm> bundledBesides(List<Algorithm> own) throws IOException {
        Optional<Path> folder = specs.isDefault() ? BundledSpecs.folder() : Optional.empty();
        if (folder.isEmpty() || folder.get().equals(specs.folder())) {
            return List.of();
        }
        List<String> taken = own.stream().map(Algorithm::name).toList();
        return Algorithm.all(folder.get(), traces.folder(folder.get())).stream().filter(each -> !taken.contains(each.name())).toList();
    }

    private void printByFamily(List<Algorithm> algorithms, PrintWriter out) throws IOException {
        Map<Algorithm, About> about = new HashMap<>();
        for (Algorithm algorithm : algorithms) {
            about.put(algorithm, About.read(algorithm.folder()));
        }
        Comparator<Algorithm> byOrder = Comparator.comparingInt(algorithm -> about.get(algorithm).order());
        Map<String, List<Algorithm>> families = algorithms.stream().sorted(byOrder.thenComparing(Algorithm::family))
                .collect(Collectors.groupingBy(Algorithm::family, LinkedHashMap::new, Collectors.toList()));
        String header = FORMAT.formatted("algorithm", "modules", "quick", "deep", "wrong", "machine", "mutants", "traces", "proof");
        int longest = about.values().stream().mapToInt(each -> each.summary().length()).max().orElse(0);
        String gap = header.length() + 2 + longest <= Terminal.width(spec) ? "  " : System.lineSeparator() + "    ";
        out.println(header);
        families.forEach((family, members) -> {
            if (!family.isEmpty()) {
                out.println("[" + family + "]");
            }
            for (Algorithm algorithm : members) {
                String counts = FORMAT.formatted(algorithm.name(), algorithm.modules().size(), algorithm.quick(), algorithm.deep(),
                        algorithm.siblings(), yes(algorithm.machine()), algorithm.mutants().size(), algorithm.traces(),
                        yes(algorithm.proof()));
                out.println((counts + gap + about.get(algorithm).summary()).stripTrailing());
            }
            out.println();
        });
    }

    private int tellCosts() throws IOException {
        Path work = WorkFiles.defaultFolder(specs.folder());
        List<Costs.Share> shares = new Costs(work).shares();
        if (shares.isEmpty()) {
            throw new UnusableInputException("--cost", "no costs in " + work, "those that a build or an audit writes there",
                    "run mvn verify or synod audit first");
        }
        PrintWriter out = spec.commandLine().getOut();
        Costs.table(shares).forEach(out::println);
        Costs.over(shares).forEach(out::println);
        out.flush();
        return ExitCode.AS_EXPECTED.status();
    }

    private static String yes(boolean value) {
        return value ? "yes" : "-";
    }
}
