package io.murmur.sidecar.trust.authority;

import java.io.IOException;

/** Thrown if a {@link SwarmFile} cannot be read or written, or has the wrong content. */
public final class SwarmFileException extends IOException {
    private final boolean damaged;

    public SwarmFileException(boolean damaged, String message) {
        super(message);
        this.damaged = damaged;
    }

    /** Returns whether the file is of the expected kind, but truncated or corrupted. */
    public boolean isDamaged() {
        return damaged;
    }
}
