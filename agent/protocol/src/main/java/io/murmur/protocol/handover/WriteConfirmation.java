package io.murmur.protocol.handover;

import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.handover.HandedOver.Obstacle;
import io.murmur.protocol.handover.Holding.Single;
import io.murmur.protocol.handover.Holding.Subtree;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import java.util.ArrayList;
import java.util.List;

/** Waits until enough agents have saved a write. A peer's save replaces the agent's own if that fails or is slow. */
final class WriteConfirmation extends Confirmation {
    /** A write that needs one copy fails if neither the disk nor a peer has responded for this long. */
    private static final long SILENCE_NANOS = Confirmations.TIMEOUT_NANOS;

    private static final long SLOW_DISK_NANOS = 1_000_000_000L;

    private final Gossip gossip;
    private final AgentContext local;
    private final Requests requests;
    private final long number;
    private final int copies;
    private final List<Task> tasks = new ArrayList<>();

    /** The token of the agent's own save, or 0 once that has ended. */
    private long save;

    /** Whether peers were asked for the copy that this agent should have saved. */
    private boolean replacesOwn;

    private boolean hasNoPeer;

    WriteConfirmation(Gossip gossip, Requests requests, long number, int copies, long withinNanos, long save) {
        super(gossip.local().nowNanos(), withinNanos);
        this.gossip = gossip;
        this.local = gossip.local();
        this.requests = requests;
        this.number = number;
        this.copies = copies;
        this.save = save;
    }

    /** Adds a holding, of which this many peers must save a copy. */
    void add(Holding holding, int peers) {
        Task task = new Task(this, holding);
        tasks.add(task);
        if (peers > 0) {
            requests.add(task, peers);
        }
    }

    /** Handles the end of the agent's saves up to a token. */
    void onSaved(long token, boolean saved) {
        if (save == 0 || save > token) {
            return;
        }
        save = 0;
        if (!saved) {
            replaceOwn();
        } else if (copies == 1) {
            end(Obstacle.NONE);
        } else if (replacesOwn) {
            replacesOwn = false;
            tasks.forEach(task -> task.want(copies - 1));
        }
    }

    private void replaceOwn() {
        if (replacesOwn) {
            return;
        }
        replacesOwn = true;
        for (Task task : tasks) {
            if (task.holding.scope() == Scope.AGENT) {
                task.want(1);
                hasNoPeer = true;
            } else {
                requests.add(task, copies);
            }
        }
        requests.advance();
    }

    /** Only the search of a whole state meets entries that a peer may have dropped for good. */
    @Override
    boolean isNeedless(Single single) {
        if (!(tasks.getFirst().holding instanceof Subtree)) {
            return false;
        }
        Entry current = local.state().get(single.entry().key());
        return current == null || !Holding.outlasts(current, gossip);
    }

    /** A job waits for a server that restarts, and further copies for members that join. */
    @Override
    boolean givesUp(Task task) {
        hasNoPeer |= copies == 1 && (!task.refusers.isEmpty() || !local.isEphemeral());
        return hasNoPeer;
    }

    @Override
    void check() {
        long now = local.nowNanos();
        if (!over && save != 0 && now - startNanos >= SLOW_DISK_NANOS) {
            replaceOwn();
        }
        if (over) {
            return;
        }
        if (unconfirmed == 0 && (save == 0 || replacesOwn)) {
            end(Obstacle.NONE);
        } else if (now >= deadlineNanos
                || (copies == 1 && now - heardNanos >= SILENCE_NANOS)
                || (hasNoPeer && save == 0)) {
            end(obstacle());
        }
    }

    private Obstacle obstacle() {
        if (refused) {
            return Obstacle.FULL;
        }
        if (hasNoPeer) {
            return Obstacle.PEERS_LEFT;
        }
        return responded && local.nowNanos() - heardNanos < SILENCE_NANOS ? Obstacle.DEADLINE : Obstacle.UNREACHABLE;
    }

    private void end(Obstacle obstacle) {
        over = true;
        int reached = copies;
        if (obstacle != Obstacle.NONE) {
            int peers = tasks.stream().mapToInt(task -> task.saved.size()).min().orElse(0);
            reached = Math.min(copies - 1, peers + (save == 0 && !replacesOwn ? 1 : 0));
        }
        local.observe(new Confirmed(number, reached, obstacle));
    }
}
