package io.murmur.ledger.api;

import io.murmur.protocol.wire.Bytes;
import java.util.List;
import java.util.OptionalLong;

/**
 * A lock, semaphore or leader key.
 *
 * @param permits how many sessions may hold it; 0 if it is not in use
 * @param waiting how many sessions wait for it
 */
public record LedgerLock(String name, int permits, List<Holder> holders, int waiting) {

    /** A session that holds a permit. Its fencing token is higher than every token issued before. */
    public record Holder(long session, String owner, long token, Bytes value) {}

    /** Returns the fencing token of a session, if that session holds a permit. */
    public OptionalLong token(long session) {
        return holders.stream()
                .filter(holder -> holder.session() == session)
                .mapToLong(Holder::token)
                .findAny();
    }
}
