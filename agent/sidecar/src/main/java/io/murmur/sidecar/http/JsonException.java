package io.murmur.sidecar.http;

/** Reports a mistake in a JSON document. The message names its place, by a path or by line and column. */
public final class JsonException extends IllegalArgumentException {
    JsonException(String message) {
        super(message);
    }
}
