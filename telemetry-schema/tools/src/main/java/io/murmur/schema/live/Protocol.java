package io.murmur.schema.live;

/** The transport for OTLP. */
public enum Protocol {
    GRPC,
    HTTP
}
