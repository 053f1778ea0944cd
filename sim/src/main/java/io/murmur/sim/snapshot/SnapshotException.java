package io.murmur.sim.snapshot;

/** Thrown when a run cannot resume from a checkpoint. The message is one line that follows the file's name. */
public final class SnapshotException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public SnapshotException(String message) {
        super(message);
    }

    public SnapshotException(String message, Throwable cause) {
        super(message, cause);
    }
}
