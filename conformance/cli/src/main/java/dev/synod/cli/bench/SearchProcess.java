package dev.synod.cli.bench;

import dev.synod.engine.model.ModelLoader;
import dev.synod.engine.search.ModelSearch;
import dev.synod.engine.search.SearchOptions;
import dev.synod.engine.search.SearchResult;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.spec.resolved.ResolutionException;
import dev.synod.tlc.Configuration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Searches one model with the engine in a process of its own, so that {@link BenchSearchCommand} can time all of it. */
@NullMarked
final class SearchProcess {
    private SearchProcess() {
    }

    /** Takes the module and the number of workers, reads the configuration, and prints the count of states or what prevented it. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Configuration configuration = Configuration.parse("configuration", new String(System.in.readAllBytes(), StandardCharsets.UTF_8));
        try {
            SearchResult result = ModelSearch.run(ModelLoader.load(Path.of(arguments[0]), configuration, List.of()),
                    SearchOptions.of(Integer.parseInt(arguments[1]), null, true, state -> { }));
            System.out.println(result.verdict() == SearchResult.Verdict.SAFE ? Long.toString(result.distinct()) : result.reason());
        } catch (EvalException | LimitException | ResolutionException e) {
            System.out.println(e.getMessage());
        }
    }
}
