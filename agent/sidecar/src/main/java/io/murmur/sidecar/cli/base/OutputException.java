package io.murmur.sidecar.cli.base;

/**
 * Aborts a command whose output cannot be written. It is not a {@link Failure}, because some commands catch those and
 * retry.
 */
public final class OutputException extends RuntimeException {
    public OutputException(String reason) {
        super(reason, null, false, false);
    }

    /** Returns whether the reader has closed the pipe, as {@code head} does. That needs no message. */
    public boolean isBrokenPipe() {
        return "Broken pipe".equals(getMessage());
    }
}
