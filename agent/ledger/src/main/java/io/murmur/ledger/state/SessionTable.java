package io.murmur.ledger.state;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerSession;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** The open sessions, and their expiry times by the shard's clock. */
final class SessionTable {

    record Timed(LedgerSession session, long endMillis) {}

    private final Map<Long, Timed> byId = new TreeMap<>();
    private final TreeSet<Timed> byExpiry = new TreeSet<>(Comparator.comparingLong(Timed::endMillis)
            .thenComparingLong(timed -> timed.session().id()));
    private final LockTable locks;

    SessionTable(LockTable locks) {
        this.locks = locks;
    }

    LedgerSession open(LedgerSession session, long nowMillis) {
        if (byId.size() >= LedgerLimits.SESSIONS_MAX) {
            throw new LedgerException(LedgerException.Reason.FULL, LedgerLimits.SESSIONS_MAX + " sessions are open");
        }
        put(new Timed(session, nowMillis + session.ttl().toMillis()));
        return session;
    }

    /** A renewal is applied after it was sent, so its holder can count on a whole TTL from the time of sending. */
    LedgerSession renew(long id, long nowMillis) {
        LedgerSession session = get(id);
        put(new Timed(session, nowMillis + session.ttl().toMillis()));
        return session;
    }

    LedgerSession get(long id) {
        Timed timed = byId.get(id);
        if (timed == null) {
            throw new LedgerException(LedgerException.Reason.NO_SESSION, "session " + id + " is not open");
        }
        return timed.session();
    }

    boolean close(long id) {
        Timed timed = byId.remove(id);
        if (timed != null) {
            byExpiry.remove(timed);
            locks.releaseAll(id);
        }
        return timed != null;
    }

    void expire(long nowMillis) {
        while (isOverdue(nowMillis)) {
            close(byExpiry.first().session().id());
        }
    }

    boolean isOverdue(long nowMillis) {
        return !byExpiry.isEmpty() && byExpiry.first().endMillis() < nowMillis;
    }

    void put(Timed timed) {
        Timed old = byId.put(timed.session().id(), timed);
        if (old != null) {
            byExpiry.remove(old);
        }
        byExpiry.add(timed);
    }

    int size() {
        return byId.size();
    }

    List<Timed> all() {
        return List.copyOf(byId.values());
    }
}
