package dev.synod.kv;

import io.netty.handler.codec.http.HttpHeaders;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The headers that make a request conditional or partial (RFC 9110, sections 13 and 14). Each is obeyed or refused, so that no write
 * happens which its sender ruled out.
 *
 * <p>Values have neither entity tags nor modification dates. So no tag ever matches, and {@code *} matches if there is a value. A read
 * gets the whole value whatever {@code Range}, {@code If-Range} and {@code If-Modified-Since} say, as the RFC allows.
 */
@NullMarked
final class Preconditions {
    private static final Pattern TAG = Pattern.compile("(?:W/)?\"[^\"\\s]*\"");
    private static final List<String> NEVER_SUPPORTED = List.of("If-Unmodified-Since", "If", "Content-Range");
    private static final List<String> NOT_FOR_WRITES = List.of("If-Modified-Since", "If-Range", "Range");
    private static final String USE_POST = " Nothing was written. For a conditional write, POST {\"expected\": ..., \"value\": ...}.";

    /** What a header {@code If-Match} or {@code If-None-Match} contains. */
    private enum Match { ABSENT, ANY, TAGS }

    /** The status and message with which a request is answered instead of being executed. */
    record Refusal(int status, String message) {
    }

    private final HttpHeaders headers;
    private final Match match;
    private final Match noneMatch;

    /**
     * Reads the headers of a request.
     *
     * @throws IllegalArgumentException if a precondition is malformed, or is supported by no method
     */
    Preconditions(HttpHeaders headers) {
        this.headers = headers;
        match = match("If-Match");
        noneMatch = match("If-None-Match");
        NEVER_SUPPORTED.stream().filter(headers::contains).findFirst().ifPresent(name -> {
            throw new IllegalArgumentException("The header " + name + " is not supported. Nothing was done; send the request without it.");
        });
    }

    private Match match(String name) {
        if (!headers.contains(name)) {
            return Match.ABSENT;
        }
        String value = String.join(",", headers.getAll(name)).strip();
        if (value.equals("*")) {
            return Match.ANY;
        } else if (TAG.matcher(value).find() && TAG.matcher(value).replaceAll("").matches("[,\\s]*")) {
            return Match.TAGS;
        }
        throw new IllegalArgumentException("Expected * or quoted entity tags in the header " + name + ". Nothing was done.");
    }

    /** Returns why a write must not be executed; empty if it may, in the form that {@link #guarded} returns. */
    Optional<Refusal> refusalOfWrite() {
        if (headers.getAll("Content-Encoding").stream().anyMatch(coding -> !coding.strip().equalsIgnoreCase("identity"))) {
            return Optional.of(new Refusal(415, "The header Content-Encoding is not supported. Nothing was written; send plain UTF-8."));
        } else if (match == Match.TAGS) {
            return Optional.of(new Refusal(412, "If-Match is false: values have no entity tags." + USE_POST));
        } else if (match == Match.ANY) {
            return Optional.of(new Refusal(400, "If-Match: * is not supported for writes." + USE_POST));
        }
        return NOT_FOR_WRITES.stream().filter(headers::contains).findFirst()
                .map(name -> new Refusal(400, "The header " + name + " is not supported for writes." + USE_POST));
    }

    /** Returns whether the key must have no value. */
    boolean requiresAbsence() {
        return noneMatch == Match.ANY;
    }

    /**
     * Returns the write with its precondition, so that both are one atomic operation.
     *
     * @throws IllegalArgumentException if the write expects a value and the precondition expects none
     */
    Operation guarded(Operation write) {
        if (requiresAbsence() && write.expected() != null) {
            throw new IllegalArgumentException("If-None-Match: * contradicts the expected value. Nothing was written.");
        }
        return requiresAbsence() ? Operation.cas(write.key(), null, write.value()) : write;
    }

    /** Returns the status for a read of something that exists. */
    int statusOfRead() {
        return match == Match.TAGS ? 412 : requiresAbsence() ? 304 : 200;
    }
}
