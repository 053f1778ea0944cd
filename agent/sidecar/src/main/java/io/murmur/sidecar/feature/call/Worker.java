package io.murmur.sidecar.feature.call;

import io.murmur.protocol.call.CallEvent.Received;

/** Runs calls. Its methods are called under a lock or on the agent's event loop, so they must not block. */
public interface Worker {
    /** Takes a call, to which it must {@linkplain Workers#respond respond}. Returns false if it did not start it. */
    boolean offer(Received call);

    /** Asks it to stop a call. The call counts against its concurrency until it responds. */
    void cancel(long call);

    /** Asks a busy worker of a job to attach at the job's next gateway too. */
    default void move() {}

    /** Notifies a draining worker that its last call has a response. */
    void drained();
}
