package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.net.ServerSocket;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import synod.shaded.jackson.databind.DeserializationFeature;

/** Runs examples of the help in the working directory, in one JVM. Servers get free ports, and no browser is opened. */
final class ExampleRunner {
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|\\S+");
    private static final int TLC_PORT = 10997;

    private String store;

    /** A command that runs beside the later ones. */
    private record Background(FutureTask<CommandRun> run, StringWriter out) {
        static Background start(String command) {
            StringWriter out = new StringWriter();
            FutureTask<CommandRun> run = new FutureTask<>(() -> CommandRun.of(out, out, words(command)));
            new Thread(run).start();
            return new Background(run, out);
        }

        Background await(String text) throws InterruptedException {
            while (!out.toString().contains(text)) {
                assertThat(run.isDone()).as(out::toString).isFalse();
                Thread.sleep(20);
            }
            return this;
        }
    }

    public static void main(String[] examples) {
        ExampleRunner runner = new ExampleRunner();
        int status = 0;
        for (String example : examples) {
            long start = System.nanoTime();
            try {
                runner.run(example);
                System.out.printf("ok %5.1f s  %s%n", (System.nanoTime() - start) / 1e9, example);
            } catch (Exception | AssertionError e) {
                System.out.println("FAILED " + example + ": " + e);
                status = 1;
            }
        }
        System.exit(status);
    }

    /** Splits a command line like a shell, and drops the program's name. */
    static List<String> words(String command) {
        return WORD.matcher(command).results().skip(1).map(word -> word.group(1) == null ? word.group() : word.group(1)).toList();
    }

    private void run(String example) throws Exception {
        if (example.startsWith("synod kv --")) {
            String printed = Background.start(example + " --port 0").await("Ctrl-C").out().toString();
            store = Pattern.compile("http://\\S+").matcher(printed).results().map(MatchResult::group).collect(Collectors.joining(","));
        } else if (example.matches("synod kv (get|put|cas) .*")) {
            finish(example + " --url " + Objects.requireNonNull(store, "no example has started a store"), 0);
        } else if (example.startsWith("synod step") && !example.contains("--export")) {
            Background.start(example + " --no-open").await("Ctrl-C").run().cancel(true);
        } else if (example.startsWith("synod watch") && !example.contains("--once")) {
            Background.start(example).await(System.lineSeparator().repeat(2)).run().cancel(true);
        } else if (example.startsWith("synod lsp")) {
            // The server ends with its input.
            System.setIn(InputStream.nullInputStream());
            finish(example, 0);
        } else if (example.startsWith("synod worker")) {
            // The port is fixed. This fails if another program has it, so the worker can only reach our server.
            new ServerSocket(TLC_PORT).close();
            Background server = Background.start("synod check Lock.tla --rerun --distributed --workers 0 --host 127.0.0.1 --time-limit 1m");
            finish(example.replace("server1", "127.0.0.1") + " --wait 1m", 0);
            server.run().get().ending(0);
        } else {
            // The project that is watched is an unsolved lab.
            finish(example, example.startsWith("synod watch") ? 1 : 0);
        }
    }

    private static void finish(String example, int status) throws IOException {
        CommandRun run = CommandRun.of(words(example));
        run.ending(status);
        if (example.endsWith("--json")) {
            assertThat(Json.builder().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build().readTree(run.out())).isNotEmpty();
        }
    }
}
