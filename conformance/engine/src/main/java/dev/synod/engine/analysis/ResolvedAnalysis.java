package dev.synod.engine.analysis;

import dev.synod.spec.resolved.Overrides;
import dev.synod.spec.resolved.ResolutionException;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.sany.ModuleFiles;
import dev.synod.spec.sany.ResolvedReader;
import dev.synod.tlc.Configuration;
import dev.synod.tlc.SharedModules;
import dev.synod.tlc.analysis.ModelAnalysis;
import dev.synod.tlc.analysis.ModelFacts;
import dev.synod.tlc.library.BundledModules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads models into the resolved form. Successive models often share a module, which is then parsed once. */
@NullMarked
public final class ResolvedAnalysis implements ModelAnalysis {
    private static final int MOST_PARSED = 4;

    private final Map<List<Object>, Function<Overrides, ResolvedSpec>> parsed = new LinkedHashMap<>();

    /** Creates an analysis that has parsed nothing yet. */
    public ResolvedAnalysis() {
    }

    @Override
    public ModelFacts of(Path module, Configuration configuration, List<Path> library) throws Unavailable {
        try {
            return new ResolvedFacts(parse(module.toAbsolutePath().normalize(), library), configuration);
        } catch (ResolutionException | UncheckedIOException e) {
            throw new Unavailable(String.valueOf(e.getMessage()), true);
        } catch (RuntimeException e) {
            // A fault of the analysis must not cost TLC's result.
            throw new Unavailable("the analysis failed with " + e, true);
        } catch (StackOverflowError e) {
            throw new Unavailable("a definition is nested too deeply, or is replaced by one that uses it", true);
        }
    }

    private synchronized Function<Overrides, ResolvedSpec> parse(Path module, List<Path> library) {
        List<Object> key = List.of(module, library);
        Function<Overrides, ResolvedSpec> resolver = parsed.remove(key);
        if (resolver == null) {
            List<Path> folders = Stream.concat(Stream.of(Objects.requireNonNull(module.getParent())),
                    SharedModules.library(module, library).stream()).filter(Files::isDirectory).toList();
            try (ModuleFiles files = ModuleFiles.unpacking(folders, name -> packed(name, library))) {
                resolver = ResolvedReader.parse(module.getFileName().toString().replaceFirst("\\.tla$", ""), files);
            }
        }
        parsed.put(key, resolver);
        if (parsed.size() > MOST_PARSED) {
            parsed.remove(parsed.keySet().iterator().next());
        }
        return resolver;
    }

    /** Reads a module from a jar of the library. Its copy of a bundled module may have placeholders for definitions. */
    private static byte @Nullable [] packed(String file, List<Path> library) {
        if (BundledModules.names().contains(file.replaceFirst("\\.tla$", ""))) {
            return null;
        }
        for (Path jar : library.stream().filter(Files::isRegularFile).toList()) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                ZipEntry entry = zip.getEntry(file);
                if (entry != null) {
                    return zip.getInputStream(entry).readAllBytes();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return null;
    }
}
