package io.murmur.sidecar.api.http;

import java.time.Duration;

/** The job that has made a request through its tunnel. Thread-safe. */
public interface RemoteJob {
    /** Returns whether it is about to continue at another gateway. */
    boolean isMoving();

    /** Returns whether there is a recent sign that it has not given up on this gateway. */
    boolean isPresent();

    /** Waits briefly until it {@link #isPresent}, and returns whether it is. */
    boolean awaitPresence();

    /** Runs a task that deletes what the job wrote. If it may have moved, that waits for its later writes. */
    void whenEnded(Runnable task);

    /** Returns whether it may have made a request at another gateway within this time. */
    boolean mayHaveBeenElsewhere(Duration within);
}
