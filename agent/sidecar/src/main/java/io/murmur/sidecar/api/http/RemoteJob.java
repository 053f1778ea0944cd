package io.murmur.sidecar.api.http;

import java.time.Duration;

/** The job that has made a request through its tunnel. Thread-safe. */
public interface RemoteJob {
    /** Returns whether it is about to continue at another gateway. */
    boolean isMoving();

    /** Returns whether it may have made a request at another gateway within this time. */
    boolean mayHaveBeenElsewhere(Duration within);
}
