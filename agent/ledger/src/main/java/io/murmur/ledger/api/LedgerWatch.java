package io.murmur.ledger.api;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The committed changes under a prefix: each once, and those of one shard in order. It serves one reader. */
public interface LedgerWatch extends AutoCloseable {

    /**
     * A write, or a deletion if the value does not exist.
     *
     * @param cursor where another watch goes on after this change, at any agent
     */
    record Changed(LedgerValue value, String cursor) {}

    /**
     * Returns the next changes, or none after about a second. Call it again only when the future is done. It fails
     * with {@code COMPACTED} if the reader is too far behind. It fails with {@code UNAVAILABLE} if a shard's leader cannot be
     * reached within the deadline, or five seconds if that is longer; the watch can then go on.
     */
    CompletableFuture<List<Changed>> next();

    /** Returns the place after all changes returned so far. It also advances past changes of other keys. */
    String cursor();

    @Override
    void close();
}
