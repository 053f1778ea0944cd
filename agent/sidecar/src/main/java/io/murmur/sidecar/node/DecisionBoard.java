package io.murmur.sidecar.node;

import io.murmur.hierarchical.agent.Decider;
import io.murmur.hierarchical.voting.Decisions;
import io.murmur.hierarchical.voting.chain.DecisionView;
import io.murmur.protocol.agent.Agent;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What an agent knows of questions and results. The agent's loop writes it, and any thread may read it or wait for news. */
public final class DecisionBoard {
    private volatile DecisionView view = DecisionView.NONE;

    // of the loop alone
    private @Nullable Decisions shown;
    private long version;

    /** Returns an agent's part in decisions; null if it has none. */
    static @Nullable Decisions of(Agent agent) {
        return agent.extension() instanceof Decider decider ? decider.decisions() : null;
    }

    /** Shows what has changed. On the loop. */
    @SuppressWarnings("ReferenceEquality") // a restarted agent has another part, which counts anew
    void look(Agent agent) {
        Decisions decisions = of(agent);
        if (decisions == null || (decisions == shown && decisions.version() == version)) {
            return;
        }
        shown = decisions;
        version = decisions.version();
        show(decisions.view());
    }

    synchronized void show(DecisionView next) {
        view = next;
        notifyAll();
    }

    public DecisionView view() {
        return view;
    }

    /**
     * Waits until there is something to be found. It searches outside of the monitor, because the agent's loop needs that to
     * show news.
     *
     * @param find returns null as long as there is not
     * @return what was found; null if there was nothing in time
     */
    public <T> @Nullable T await(Function<DecisionView, @Nullable T> find, long nanosMax) throws InterruptedException {
        long endNanos = System.nanoTime() + nanosMax;
        DecisionView seen = view;
        T found = find.apply(seen);
        while (found == null && endNanos - System.nanoTime() > 0) {
            awaitOther(seen, endNanos);
            seen = view;
            found = find.apply(seen);
        }
        return found;
    }

    /** Waits until another view is shown, or the time is over. News that came during a search end the wait at once. */
    @SuppressWarnings("ReferenceEquality") // each change makes a new view, and to compare all questions would take long
    private synchronized void awaitOther(DecisionView seen, long endNanos) throws InterruptedException {
        long leftNanos = endNanos - System.nanoTime();
        while (view == seen && leftNanos > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
            leftNanos = endNanos - System.nanoTime();
        }
    }
}
