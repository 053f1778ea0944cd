package io.murmur.ledger.api;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Delivers each committed change under a prefix once, in order within a shard. Supports a single reader. */
public interface LedgerWatch extends AutoCloseable {

    /**
     * A write, or a deletion if the value does not exist.
     *
     * @param cursor resumes a watch after this change, at any agent
     */
    record Changed(LedgerValue value, String cursor) {}

    /**
     * Returns the next changes, or an empty list after about a second. Call it again only after the future completes.
     * Fails with {@code COMPACTED} if the reader is too far behind. Fails with {@code UNAVAILABLE} if a shard's leader
     * is unreachable for the request timeout or five seconds, whichever is longer; the watch then remains usable.
     */
    CompletableFuture<List<Changed>> next();

    /** Returns the position after all changes returned so far. It also advances past changes to other keys. */
    String cursor();

    @Override
    void close();
}
