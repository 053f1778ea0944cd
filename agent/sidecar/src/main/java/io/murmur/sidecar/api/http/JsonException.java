package io.murmur.sidecar.api.http;

/** An error in a JSON document. The message locates it by a path, or by line and column. */
public final class JsonException extends IllegalArgumentException {
    JsonException(String message) {
        super(message);
    }
}
