package io.murmur.schema;

/** All declarations of the registry. Generated from it; do not edit. */
public final class MurmurSchema {
    /** The registry's schema URL. */
    public static final String URL = "https://murmur.invalid/schemas/0.9.0";

    public static final Schema SCHEMA =
            new Schema(URL, "murmur.", MurmurMetrics.ALL, MurmurSpans.ALL, MurmurEvents.ALL, MurmurEntities.ALL, MurmurImports.ALL);

    private MurmurSchema() {}
}
