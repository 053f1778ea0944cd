package io.murmur.client.lock;

import io.murmur.client.internal.Background;
import io.murmur.client.internal.Connection;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * A lock that this program has acquired. Thread-safe.
 *
 * <p>It is lost if its session is revoked, or if no renewal succeeds for two thirds of the TTL by the monotonic clock.
 * The last third is the time to stop, before the ledger releases the lock. A loss is final. A program can be paused
 * between a check and a write, so pass the {@link #token} with each write.
 */
public final class HeldLock implements AutoCloseable {
    private final Connection agent;
    private final Session session;
    private final String name;
    private final long token;
    private final AtomicBoolean closed = new AtomicBoolean();

    HeldLock(Connection agent, Session session, String name, long token) {
        this.agent = agent;
        this.session = session;
        this.name = name;
        this.token = token;
    }

    /** Returns the lock's name. */
    public String name() {
        return name;
    }

    /** Returns the fencing token, which is higher than that of every earlier holder. */
    public long token() {
        return token;
    }

    /** Returns the id of the session, with which an operator can revoke the lock. */
    public String session() {
        return session.id();
    }

    /** Returns whether the lock is neither lost nor closed. This sends no request. */
    public boolean isHeld() {
        return !closed.get() && session.loss().isEmpty();
    }

    /**
     * Checks that the lock is held. This sends no request.
     *
     * @throws io.murmur.client.LockLostException if it is lost or closed
     */
    public void check() {
        if (!isHeld()) {
            throw agent.lockLost(name, session.loss().orElse("it was released"));
        }
    }

    /** Runs an action with the reason, on a thread of its own, once the lock is lost. Closing it is not a loss. */
    public void onLoss(Consumer<String> action) {
        var unused = session.lost().thenAccept(reason -> Background.THREADS.execute(() -> action.accept(reason)));
    }

    /**
     * Releases the lock. If the agent is unreachable, the ledger releases it when the TTL has elapsed. Further calls do
     * nothing.
     *
     * @throws io.murmur.client.LockLostException if it was lost before, so that no loss goes unnoticed
     */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            session.close();
            Optional<String> loss = session.loss();
            if (loss.isPresent()) {
                throw agent.lockLost(name, loss.get());
            }
        }
    }
}
