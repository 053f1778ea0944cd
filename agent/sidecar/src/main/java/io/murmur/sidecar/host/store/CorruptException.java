package io.murmur.sidecar.host.store;

/** Thrown when the store's file contains data that this program cannot have written. */
final class CorruptException extends Exception {
    CorruptException(String message) {
        super(message);
    }
}
