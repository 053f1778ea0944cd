package io.murmur.schema;

/** All that the registry declares. Generated from it. */
public final class MurmurSchema {
    /** Of this version of the registry. */
    public static final String URL = "https://murmur.invalid/schemas/0.1.0";

    public static final Schema SCHEMA =
            new Schema(URL, "murmur.", MurmurMetrics.ALL, MurmurSpans.ALL, MurmurEvents.ALL, MurmurEntities.ALL, MurmurImports.ALL);

    private MurmurSchema() {}
}
