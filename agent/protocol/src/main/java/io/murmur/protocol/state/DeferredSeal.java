package io.murmur.protocol.state;

/** A seal that is computed only when its entry first leaves the agent, so that one signature can cover a batch. */
@FunctionalInterface
public interface DeferredSeal {
    /** Returns the seal, which never changes. Thread-safe. */
    byte[] bytes();
}
