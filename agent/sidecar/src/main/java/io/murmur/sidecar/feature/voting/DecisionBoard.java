package io.murmur.sidecar.feature.voting;

import io.murmur.protocol.agent.Agent;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.trust.roll.CensusBoard;
import io.murmur.voting.Decider;
import io.murmur.voting.Decisions;
import io.murmur.voting.census.Censuses;
import io.murmur.voting.chain.DecisionView;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the agent's view of questions and results. The event loop writes it; any thread may read it or wait for
 * updates.
 */
public final class DecisionBoard {
    private volatile DecisionView view = DecisionView.NONE;

    private final CensusBoard censuses = new CensusBoard();

    private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();

    // confined to the event loop
    private @Nullable Decisions published;
    private long version;

    /** Returns an agent's decision protocol, or null if it runs none. */
    static @Nullable Decisions of(Agent agent) {
        return agent.extension() instanceof Decider decider ? decider.decisions() : null;
    }

    /** Returns an agent's censuses, or null if it takes part in none. */
    static @Nullable Censuses censusesOf(Agent agent) {
        return agent.extension() instanceof Decider decider ? decider.censuses() : null;
    }

    public CensusBoard censuses() {
        return censuses;
    }

    /** Publishes a new view if anything has changed. Runs on the event loop. */
    @SuppressWarnings("ReferenceEquality") // a restarted agent has a new instance, whose version starts over
    void refresh(Agent agent) {
        Censuses running = censusesOf(agent);
        if (running != null) {
            censuses.refresh(running);
        }
        Decisions decisions = of(agent);
        if (decisions == null || (decisions == published && decisions.version() == version)) {
            return;
        }
        published = decisions;
        version = decisions.version();
        publish(decisions.view());
    }

    synchronized void publish(DecisionView next) {
        view = next;
        notifyAll();
        listeners.forEach(Runnable::run);
    }

    /** Adds a listener, which runs on the event loop after each new view and must not block. */
    public void addListener(Runnable listener) {
        listeners.add(listener);
    }

    public void removeListener(Runnable listener) {
        listeners.remove(listener);
    }

    public DecisionView view() {
        return view;
    }

    /**
     * Waits until {@code find} returns a result. Calls it outside the monitor, which the event loop needs for
     * publishing.
     *
     * @param find returns null to keep waiting
     * @return the result, or null on timeout
     */
    public <T> @Nullable T await(Function<DecisionView, @Nullable T> find, long timeoutNanos)
            throws InterruptedException {
        long deadlineNanos = System.nanoTime() + timeoutNanos;
        DecisionView seen = view;
        T found = find.apply(seen);
        while (found == null && deadlineNanos - System.nanoTime() > 0) {
            awaitChange(seen, deadlineNanos);
            seen = view;
            found = find.apply(seen);
        }
        return found;
    }

    /** Waits as {@link #await} does, and fails the request if the server stops. */
    <T> void holdRequest(Function<DecisionView, @Nullable T> find, long timeoutNanos) throws ApiException {
        try {
            Object _ = await(find, timeoutNanos);
        } catch (InterruptedException e) {
            throw ApiException.interrupted();
        }
    }

    /**
     * Waits for a view other than {@code seen}, until the deadline. Returns at once if one was published during the
     * search.
     */
    @SuppressWarnings("ReferenceEquality") // every change creates a new view, and equals would compare all questions
    private synchronized void awaitChange(DecisionView seen, long deadlineNanos) throws InterruptedException {
        long leftNanos = deadlineNanos - System.nanoTime();
        while (view == seen && leftNanos > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
            leftNanos = deadlineNanos - System.nanoTime();
        }
    }
}
