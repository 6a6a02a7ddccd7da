package dev.synod.cli;

import dev.synod.check.Preloading;
import dev.synod.cli.help.HelpPage;
import dev.synod.cli.options.ClassPathOption;
import dev.synod.cli.options.SynodVersion;
import dev.synod.cli.terminal.ExceptionStory;
import dev.synod.cli.terminal.ExitCode;
import dev.synod.cli.terminal.SafeOutput;
import dev.synod.cli.terminal.Terminal;
import dev.synod.cli.terminal.UsageStory;
import dev.synod.files.ChildProcesses;
import dev.synod.files.FileNames;
import dev.synod.files.OutputException;
import dev.synod.spec.sany.SanyParser;
import dev.synod.spec.text.OneLineNames;
import dev.synod.spec.text.UnusableInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.RunLast;

/** Starts the {@code synod} command line. */
public final class Main {
    /** The labels of the arguments that hold formulas, values or other text, which may have several lines. */
    private static final String FREE_TEXT =
            ".*=.*|COMMAND|CONJUNCT|EXPECTED|EXPR|EXPRESSION|FORMULA|KEY|LIST|MORE|PATTERN|PROGRAM|SET|TEXT|VALUE";

    private Main() {
    }

    /**
     * Runs a command and exits with its status.
     *
     * @param arguments the command and its options
     */
    public static void main(String[] arguments) {
        // No option has one of these types, whose converters take long to load.
        System.setProperty("picocli.converters.excludes", "java\\.sql\\..*,java\\.time\\.(?!Duration).*");
        // The parser reports each file to the flight recorder, whose start would be a tenth of a small check. This property prevents it.
        System.getProperties().putIfAbsent("jfr.unsupported.vm", "true");
        // Otherwise the progress bar would send queries to the terminal, and read what the user has typed while it waits for the answers.
        System.getProperties().putIfAbsent("org.jline.terminal.graphemeCluster", "false");
        if (arguments.length > 1 && arguments[0].equals("replay")) {
            SanyParser.preload();
        } else if (arguments.length > 0 && arguments[0].equals("check")) {
            Preloading.start();
        }
        CommandLine line = arguments.length == 0 || arguments.length > 1 && arguments[0].startsWith("-") ? commandLine()
                : commandLine(arguments[0]);
        line.setOut(SafeOutput.to(System.out));
        line.setErr(SafeOutput.to(System.err));
        line.setExecutionStrategy(parsed -> {
            if (Terminal.hasColours(parsed)) {
                line.setOut(SafeOutput.coloured(System.out));
            }
            return run(parsed);
        });
        int status = execute(line, arguments);
        line.getOut().flush();
        // A pipe whose reader has left, as with head, is no failure; a file that is cut short is one.
        if (System.out.checkError() && !Terminal.isOutputPiped()) {
            line.getErr().println("synod: cannot write the standard output, which is incomplete; check that the disk has room");
            status = ExitCode.UNUSABLE.status();
        }
        if (arguments.length > 0 && arguments[0].equals("check")) {
            ChildProcesses.endAll();
        }
        System.exit(status);
    }

    private static int run(CommandLine.ParseResult parsed) {
        for (CommandLine line : parsed.asCommandLineList()) {
            if (line.isUsageHelpRequested()) {
                HelpPage.lines(line.getCommandSpec(), Terminal.helpWidth(line.getCommandSpec())).forEach(line.getOut()::println);
                line.getOut().flush();
                return ExitCode.AS_EXPECTED.status();
            }
        }
        CommandSpec command = parsed.asCommandLineList().get(parsed.asCommandLineList().size() - 1).getCommandSpec();
        try {
            requireNamesOfOneLine(parsed);
            OutputGuard.check(parsed);
            for (CommandSpec mixin : command.mixins().values()) {
                if (mixin.userObject() instanceof ClassPathOption classPath) {
                    List<String> algorithms = command.args().stream()
                            .filter(argument -> argument.paramLabel().equals("ALGORITHM") || argument == command.findOption("--algorithm")
                                    || argument.paramLabel().equals(MutateCommand.TARGET)
                                            && argument.originalStringValues().stream().noneMatch(MutateModels::isPath))
                            .flatMap(argument -> argument.originalStringValues().stream()).toList();
                    algorithms = Stream.concat(algorithms.stream(), algorithmsAmongTargets(command)).toList();
                    boolean allByDefault = List.of("audit", "messages", "steps").contains(command.name());
                    return classPath.around(algorithms, allByDefault, command.name().equals("audit"), command.commandLine().getErr(),
                            () -> new RunLast().execute(parsed));
                }
            }
            return new RunLast().execute(parsed);
        } catch (OutputException | UnusableInputException e) {
            throw new CommandLine.ExecutionException(command.commandLine(), e.getMessage(), e);
        }
    }

    private static void requireNamesOfOneLine(CommandLine.ParseResult parsed) {
        OneLineNames.require(System.getProperty("user.dir"));
        parsed.asCommandLineList().stream().flatMap(line -> line.getCommandSpec().args().stream())
                .filter(argument -> !argument.paramLabel().matches(FREE_TEXT))
                .flatMap(argument -> argument.originalStringValues().stream()).forEach(OneLineNames::require);
    }

    /** A target that is no file names an algorithm, perhaps with one of its runs. */
    private static Stream<String> algorithmsAmongTargets(CommandSpec command) {
        return command.args().stream().filter(argument -> List.of("TARGET", ReportCommand.SUBJECT).contains(argument.paramLabel()))
                .flatMap(argument -> argument.originalStringValues().stream())
                .filter(target -> !target.contains(".") && !Files.exists(Path.of(target))).map(target -> target.replaceFirst("/.*", ""));
    }

    /**
     * Runs a command, and returns its exit status. A status of 1 always means that what was checked is wrong, and never a fault
     * of this program.
     */
    static int execute(CommandLine line, String... arguments) {
        Optional<String> undecodable = IntStream.range(0, arguments.length).boxed()
                .flatMap(i -> FileNames.problem(arguments[i]).map(problem -> "argument " + (i + 1) + " " + problem).stream()).findFirst()
                .or(() -> FileNames.problem(System.getProperty("user.dir")).map(problem -> "the name of the working directory " + problem));
        if (undecodable.isPresent()) {
            line.getErr().println("synod: " + undecodable.get());
            return ExitCode.UNUSABLE.status();
        }
        try {
            return line.execute(arguments);
        } catch (StackOverflowError e) {
            line.getErr().println("synod: stack overflow: the input is nested too deeply; the result is unknown");
        } catch (OutOfMemoryError e) {
            line.getErr().println("synod: out of memory; the result is unknown. Increase the Java heap (-Xmx)");
        } catch (Error e) {
            line.getErr().println("synod: internal error in synod; please report it with the stack trace below");
            e.printStackTrace(line.getErr());
        }
        return ExitCode.UNDECIDED.status();
    }

    /**
     * Returns the command line with all commands and with the exit statuses in place.
     *
     * @return the command line; never null
     */
    static CommandLine commandLine() {
        return settled(new CommandLine(new SynodCommand()));
    }

    /**
     * Returns the command line with one command, since to look at the options of all of them takes longer than a short replay.
     *
     * @param first the first argument
     * @return all commands if it names none
     */
    static CommandLine commandLine(String first) {
        if (first.equals("--version")) {
            return settled(new CommandLine(CommandSpec.create().name("synod").mixinStandardHelpOptions(true)
                    .versionProvider(new SynodVersion())));
        }
        Command all = SynodCommand.class.getAnnotation(Command.class);
        for (Class<?> command : all.subcommands()) {
            // The completion command, in another package, needs all the others.
            if (command.getPackage() == Main.class.getPackage() && command.getAnnotation(Command.class).name().equals(first)) {
                return settled(new CommandLine(CommandSpec.create().name(all.name())).addSubcommand(first, command));
            }
        }
        return commandLine();
    }

    private static CommandLine settled(CommandLine line) {
        TlcCommands.passOptionsOn(line);
        return line.setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                .setExecutionStrategy(Main::run)
                .setExecutionExceptionHandler(new ExceptionStory())
                .setParameterExceptionHandler(new UsageStory())
                .setExpandAtFiles(false)
                .setUsageHelpAutoWidth(true)
                .setCaseInsensitiveEnumValuesAllowed(true);
    }
}
