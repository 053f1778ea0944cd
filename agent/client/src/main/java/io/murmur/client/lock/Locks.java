package io.murmur.client.lock;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.common.Change;
import io.murmur.client.common.Watch;
import io.murmur.client.internal.Connection;
import io.murmur.client.internal.Deadline;
import io.murmur.client.internal.Request;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Locks and semaphores. They are not reentrant: each acquisition has a session of its own, which is renewed in the
 * background. Immutable and thread-safe.
 */
public final class Locks {
    private final Connection agent;
    private final Duration ttl;
    private final int permits;
    private final String value;

    /** Use {@link io.murmur.client.MurmurClient#locks} instead. */
    public Locks(Connection agent) {
        this(agent, Duration.ofSeconds(15), 1, "");
    }

    private Locks(Connection agent, Duration ttl, int permits, String value) {
        this.agent = agent;
        this.ttl = ttl;
        this.permits = permits;
        this.value = value;
    }

    /** Returns a view whose locks are released this long after their last renewal: 1 s to a day, by default 15 s. */
    public Locks withTtl(Duration ttl) {
        return new Locks(agent, ttl, permits, value);
    }

    /** Returns a view whose locks are semaphores with 1 to 256 permits. All holders must specify the same number. */
    public Locks withPermits(int permits) {
        return new Locks(agent, ttl, permits, value);
    }

    /** Returns a view whose locks carry a text that others can read, such as the holder's address. */
    public Locks withValue(String value) {
        return new Locks(agent, ttl, permits, value);
    }

    /** Acquires a lock, and waits as long as others hold it, also while the agent restarts. */
    public HeldLock acquire(String name) {
        return tryAcquire(name, ChronoUnit.FOREVER.getDuration()).orElseThrow();
    }

    /**
     * Acquires a lock. Returns empty if others hold it until the wait has elapsed. If this throws, the session is closed
     * or left to expire, so the lock does not stay held.
     */
    public Optional<HeldLock> tryAcquire(String name, Duration wait) {
        Deadline deadline = Deadline.after(wait);
        Request request = Request.put("locks", name)
                .with("permits", String.valueOf(permits))
                .waitingUntil(deadline)
                .withBody(value)
                .withEffect(Request.Effect.NONE) // a session that asks again gets the same permit
                .tolerating("held", "no-session");
        // An agent that has never responded may have a wrong address, so the first request does not wait for it.
        Session session = Session.open(agent, ttl, Deadline.after(Duration.ZERO));
        HeldLock lock = null;
        try {
            while (true) {
                JsonNode permit = agent.send(request.with("session", session.id()));
                if (!permit.isMissingNode() && session.startLease(deadline)) {
                    lock = new HeldLock(
                            agent, session, name, permit.path("token").asLong());
                    return Optional.of(lock);
                }
                if (deadline.hasPassed()) {
                    return Optional.empty();
                }
                if (!session.confirm(deadline)) { // a waiter has done no work under its session, so another will do
                    session.close();
                    session = Session.open(agent, ttl, deadline);
                }
            }
        } finally {
            if (lock == null) {
                session.close();
            }
        }
    }

    /** Returns a lock's holders. */
    public LockState get(String name) {
        return LockState.of(agent.send(Request.get("locks", name)));
    }

    /**
     * Lists the held locks by name, and fetches their pages lazily.
     *
     * @param prefix the prefix of their names; empty for all
     */
    public Stream<LockState> list(String prefix) {
        return agent.list(Request.get("locks").with("prefix", prefix).with("limit", "250"), "locks")
                .map(LockState::of);
    }

    /** Watches a lock: its current holders, then each change of them. A very short hold may be skipped. */
    public Watch<LockState> watch(String name) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("the name of a lock must not be empty");
        }
        return agent.watchState(Request.get("locks-watch").with("lock", name), "lock", LockState::of);
    }

    /**
     * Watches the held locks. A lock that becomes free is deleted. Each reconnect delivers a snapshot.
     *
     * @param prefix the prefix of their names; empty for all
     */
    public Watch<Change<LockState>> watchAll(String prefix) {
        return agent.watch(new LockChanges(Request.get("locks-watch").with("prefix", prefix)));
    }
}
