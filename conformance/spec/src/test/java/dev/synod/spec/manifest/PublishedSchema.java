package dev.synod.spec.manifest;

import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import synod.shaded.jackson.databind.JsonNode;

/** A JSON schema that a file has to fit. */
public final class PublishedSchema {
    private final Schema schema;

    /**
     * Reads a schema.
     *
     * @param beside   a class in whose package it is, unless its name begins with a slash
     * @param resource its name
     */
    public PublishedSchema(Class<?> beside, String resource) {
        try (InputStream in = beside.getResourceAsStream(resource)) {
            schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7).getSchema(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns in what a value does not fit. */
    public List<Error> errors(JsonNode value) {
        return schema.validate(value.toString(), InputFormat.JSON);
    }
}
