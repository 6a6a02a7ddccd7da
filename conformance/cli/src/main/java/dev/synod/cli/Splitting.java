package dev.synod.cli;

import dev.synod.files.OutputFile;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.trace.TraceSink;
import dev.synod.spec.source.Folders;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import dev.synod.trace.SplitWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Records a run as one trace for each node. */
final class Splitting {
    private Splitting() {}

    /**
     * Runs a simulation and writes a trace for each node into a folder.
     *
     * @throws UnusableInputException if the folder cannot be written
     */
    static <S extends Record, M> SimulationResult<S> record(Simulation<S, M> simulation, Path folder) {
        Path temporary = null;
        try {
            temporary = Files.createTempDirectory(Files.createDirectories(folder), ".synod-");
            SimulationResult<S> result;
            try (SplitWriter writer = new SplitWriter(temporary, simulation.header())) {
                result = simulation.record(new TraceSink(simulation.ensemble(), writer::write));
                writer.finish(result.traceEnding());
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
            try (Stream<Path> traces = Files.list(temporary)) {
                for (Path trace : traces.toList()) {
                    OutputFile.move(trace, folder.resolve(trace.getFileName()));
                }
            }
            return result;
        } catch (IOException e) {
            throw new UnusableInputException("--split", folder + " cannot be written ("
                    + Words.why(e) + ")", "a writable directory", "name another directory");
        } finally {
            Folders.delete(temporary);
        }
    }
}
