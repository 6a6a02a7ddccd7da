package dev.synod.audit.claims;

import dev.synod.files.Json;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.annotation.JsonSetter;
import synod.shaded.jackson.annotation.Nulls;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.core.StreamReadFeature;
import synod.shaded.jackson.core.exc.JacksonIOException;
import synod.shaded.jackson.databind.DeserializationFeature;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.exc.UnrecognizedPropertyException;

/**
 * The contents of a {@code claims.json}.
 *
 * @param system    the system model, in a few words
 * @param instances the bounds of models in words, by model name
 * @param claims    the claims, in the order in which they are shown
 */
@NullMarked
public record Claims(String system, Map<String, String> instances, List<Claim> claims) {
    /** The name of the file beside a specification. */
    public static final String FILE_NAME = "claims.json";

    private static final ObjectMapper JSON = Json.builder().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .changeDefaultNullHandling(_ -> JsonSetter.Value.construct(Nulls.AS_EMPTY, Nulls.FAIL)).build();
    private static final List<String> KINDS = List.of("safety", "progress", "cost", "pitfall", "impossibility");

    /** A sentence and the names of its evidence. What the file leaves out is empty. */
    public record Claim(String kind, String claim, List<String> theorems, String model, List<String> holds, String violates,
            List<String> bounds, String run, String absent) {
    }

    /**
     * Reads the claims in a directory.
     *
     * @throws UnusableInputException if the file is malformed
     */
    public static Claims read(Path folder) throws IOException {
        Path file = folder.resolve(FILE_NAME);
        Claims read;
        try {
            read = JSON.readValue(Files.readAllBytes(file), Claims.class);
        } catch (UnrecognizedPropertyException e) {
            throw invalid(file, "the unknown key \"" + e.getPropertyName() + "\"", "one of " + e.getKnownPropertyIds());
        } catch (JacksonIOException e) {
            throw invalid(file, "invalid characters", "UTF-8 text");
        } catch (JacksonException e) {
            String line = e.getLocation() == null ? "" : " in line " + e.getLocation().getLineNr();
            throw invalid(file, "invalid JSON or a value of the wrong type" + line, "an object with a list of \"claims\"");
        }
        if (read == null || read.system.isBlank() || read.claims.isEmpty()) {
            throw invalid(file, "no system model or no claims", "a \"system\" and a list of \"claims\"");
        }
        read.claims.forEach(claim -> validate(file, claim));
        for (String model : read.instances.keySet()) {
            if (read.claims.stream().noneMatch(claim -> claim.model.equals(model) && !claim.holds.isEmpty())) {
                throw invalid(file, "the unused instance " + model, "only models in which a claim holds");
            }
        }
        return read;
    }

    private static void validate(Path file, Claim claim) {
        String found = "the claim \"" + claim.claim + "\"";
        if (claim.claim.isBlank() || !KINDS.contains(claim.kind)) {
            throw invalid(file, found, "a sentence, and a \"kind\" among " + KINDS);
        }
        long given = Stream.of(claim.theorems, claim.holds, claim.bounds).filter(names -> !names.isEmpty()).count()
                + Stream.of(claim.violates, claim.run, claim.absent).filter(text -> !text.isEmpty()).count();
        boolean needsModel = !claim.holds.isEmpty() || !claim.violates.isEmpty();
        if (given != 1 || needsModel == claim.model.isEmpty()) {
            throw invalid(file, found, "exactly one of: theorems, model with holds, model with violates, bounds, run, absent");
        }
    }

    private static UnusableInputException invalid(Path file, String found, String expected) {
        return new UnusableInputException(Words.path(file), found, expected, "correct the file");
    }
}
