package io.murmur.sidecar.feature.ledger;

import io.murmur.ledger.api.LedgerLock;
import io.murmur.ledger.api.LedgerSession;
import io.murmur.sidecar.api.http.Encodings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response bodies for sessions and locks. */
public final class LockDocuments {
    private LockDocuments() {}

    /**
     * An open session.
     *
     * @param session its id
     * @param owner the name of the agent that opened it, or {@code TEAM/JOB}
     * @param ttlMillis how long it lasts after each renewal
     */
    public record SessionDocument(String session, String owner, long ttlMillis) {
        static SessionDocument of(LedgerSession session) {
            return new SessionDocument(
                    Encodings.hex(session.id()), session.owner(), session.ttl().toMillis());
        }
    }

    /**
     * The ledger's sessions.
     *
     * @param sessions all open sessions
     */
    public record SessionsDocument(List<SessionDocument> sessions) {}

    /**
     * A lock, semaphore or leader key.
     *
     * @param lock its name
     * @param permits how many sessions may hold it; 0 if it is not in use
     * @param holders the sessions that hold it
     * @param waiting how many sessions wait for it
     */
    public record LockDocument(String lock, int permits, List<PermitDocument> holders, int waiting) {
        static LockDocument of(LedgerLock lock) {
            return new LockDocument(
                    lock.name(),
                    lock.permits(),
                    lock.holders().stream().map(PermitDocument::of).toList(),
                    lock.waiting());
        }
    }

    /**
     * A page of held locks.
     *
     * @param locks sorted by name
     * @param next the value of {@code after} for the next page; absent on the last page
     */
    public record LocksDocument(
            List<LockDocument> locks, @Nullable String next) {}

    /**
     * A session's hold on a lock.
     *
     * @param session its id
     * @param owner the name of the agent that opened the session, or {@code TEAM/JOB}
     * @param token the fencing token, which is higher than that of every earlier holder
     * @param value the text that the holder supplied, such as its address
     */
    public record PermitDocument(String session, String owner, long token, String value) {
        static PermitDocument of(LedgerLock.Holder holder) {
            return new PermitDocument(
                    Encodings.hex(holder.session()),
                    holder.owner(),
                    holder.token(),
                    holder.value().text());
        }
    }
}
