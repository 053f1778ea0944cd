package io.murmur.ledger.api;

import io.murmur.protocol.wire.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Linearizable keys, locks and state machines, as one agent offers them. Any agent takes any request.
 *
 * <p>No method blocks. A future fails with a {@link LedgerException}. Futures complete on the ledger's own threads, so
 * what is chained to them must not block. The ledger repeats a request until its deadline, and applies it once at most.
 */
public interface Ledger {

    /** Returns a view whose requests have another deadline, of at most {@link LedgerLimits#DEADLINE_MAX}. */
    Ledger within(Duration deadline);

    /** Returns a view whose requests carry a W3C {@code traceparent} to every replica that applies them. */
    Ledger traced(String traceparent);

    /** Takes all steps at one moment, or none, whatever their shards. A step sees the effects of those before it. */
    CompletableFuture<LedgerResult> transact(List<LedgerStep> steps);

    /** Reads a key. The version of a missing key is 0. */
    default CompletableFuture<LedgerValue> get(String key) {
        return transact(List.of(new LedgerStep.Get(key))).thenApply(LedgerResult::last);
    }

    /** Writes a key, and returns its new version. */
    default CompletableFuture<Long> put(String key, Bytes value) {
        return transact(List.of(new LedgerStep.Put(key, value)))
                .thenApply(result -> result.last().version());
    }

    /** Writes a key if it has this version. Version 0 asks that the key is missing. */
    default CompletableFuture<LedgerResult> cas(String key, long version, Bytes value) {
        return transact(List.of(new LedgerStep.ExpectVersion(key, version), new LedgerStep.Put(key, value)));
    }

    /** Deletes a key, and returns whether it was there. */
    default CompletableFuture<Boolean> delete(String key) {
        return transact(List.of(new LedgerStep.Delete(key)))
                .thenApply(result -> result.last().exists());
    }

    /**
     * Lists keys in order. Each shard is read at a moment of its own.
     *
     * @param after the last key of the page before, or empty
     */
    CompletableFuture<LedgerPage> list(String prefix, String after, int limit);

    /**
     * Follows the keys with a prefix.
     *
     * @param cursor that of a change, a page or a watch to go on after, or empty to begin now
     */
    CompletableFuture<LedgerWatch> watch(String prefix, String cursor);

    /** Opens a session without a lock delay, and returns its id. It expires if it is not renewed in time. */
    default CompletableFuture<Long> openSession(Duration ttl) {
        return openSession(ttl, false);
    }

    /**
     * Opens a session and returns its id. It expires if it is not renewed in time.
     *
     * @param lockDelay whether it keeps its locks until it expires when it is {@linkplain #revokeSession revoked}
     */
    CompletableFuture<Long> openSession(Duration ttl, boolean lockDelay);

    /** Gives a session its whole time to live again. Fails with {@code NO_SESSION} if it has ended. */
    CompletableFuture<LedgerSession> renewSession(long session);

    /** Ends a session and releases its locks. Returns whether it was open. */
    CompletableFuture<Boolean> closeSession(long session);

    /**
     * Ends a session whose holder may still be at work, and returns whether it was open. With a lock delay it can no longer be
     * renewed, and stays open until it expires or is closed. Without one it is closed at once.
     */
    CompletableFuture<Boolean> revokeSession(long session);

    /** Lists the open sessions. */
    CompletableFuture<List<LedgerSession>> sessions();

    /**
     * Takes a permit of a lock. Waiting sessions are served in order. A holder that asks again keeps its token.
     * Cancelling the future ends the wait.
     *
     * @param permits 1 for a lock or a leader key, more for a semaphore; all users of a name must agree
     * @param value what others read of the holder, such as a leader's address
     * @return the lock afterwards; {@link LedgerLock#token} tells whether the session holds it
     */
    CompletableFuture<LedgerLock> acquire(String name, long session, int permits, Bytes value, Duration wait);

    /** Gives a permit back. Returns whether the session held one. */
    CompletableFuture<Boolean> release(String name, long session);

    /** Reads the holders of a lock. */
    CompletableFuture<LedgerLock> lock(String name);

    /** Proves a key's value, or its absence, against a root that covers every write acknowledged before this call. */
    CompletableFuture<LedgerProof> prove(String key);

    /**
     * Proves that a key was written with a version, even if it has changed since. Fails with {@code COMPACTED} if the
     * shard keeps no such write.
     */
    CompletableFuture<LedgerProof> prove(String key, long version);

    /** Returns what this agent knows now, without asking another. */
    LedgerStatus status();
}
