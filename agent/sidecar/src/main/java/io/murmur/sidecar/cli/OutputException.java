package io.murmur.sidecar.cli;

/** Ends a command whose output cannot be written. It is not a {@link Failure}, because some commands catch those and retry. */
final class OutputException extends RuntimeException {
    OutputException(String reason) {
        super(reason, null, false, false);
    }

    /** Returns whether the reader has closed the pipe, as {@code head} does. That needs no message. */
    boolean isBrokenPipe() {
        return "Broken pipe".equals(getMessage());
    }
}
