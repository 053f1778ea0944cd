package io.murmur.crdt;

import io.murmur.crdt.part.Parts;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Deletes superseded parts. It marks them, waits, and deletes those that are still there. The wait lets the winner
 * spread first: an agent that received the tombstone before it would briefly see no value, or an older one.
 *
 * <p>The winner's writer sweeps after {@link #OWN_NANOS}. Every other agent waits longer, in case the writer has gone.
 * Its wait is random, and each step of 3 s doubles the chance that it has ended, so that only a few of a million
 * agents act before the first tombstones arrive (Nonnenmacher and Biersack 1999).
 */
final class Sweeper {
    private static final long SECOND = 1_000_000_000L;
    private static final long OWN_NANOS = 10 * SECOND;
    private static final long OTHERS_NANOS_MIN = 30 * SECOND;
    private static final long STEP_NANOS = 3 * SECOND;
    private static final int STEPS = 20;

    /** A long backlog is deleted in batches, which leave room for the application's writes. */
    private static final int BATCH_MAX = 128;

    private static final long BATCH_PAUSE_NANOS = SECOND / 20;

    private final AgentContext local;
    private final Pass own = new Pass(0);
    private final Pass others = new Pass(1);

    /** One cycle of marking, waiting and deleting, with the turn of its timer. */
    private static final class Pass {
        final int turn;
        final Queue<Entry> marked = new ArrayDeque<>(1);
        boolean scheduled;

        Pass(int turn) {
            this.turn = turn;
        }
    }

    Sweeper(AgentContext local) {
        this.local = local;
    }

    /** Handles a new part, which may supersede others or be superseded. */
    void wake() {
        schedule(own, OWN_NANOS);
        schedule(others, OWN_NANOS);
    }

    void fire(long turn, Parts parts) {
        Pass pass = turn == own.turn ? own : others;
        pass.scheduled = false;
        if (deleteBatch(pass.marked)) {
            schedule(pass, BATCH_PAUSE_NANOS);
            return;
        }
        parts.contested()
                .map(Siblings::of)
                .filter(siblings -> turn != own.turn
                        || siblings.current().getFirst().entry().owner() == local.id())
                .forEach(siblings -> siblings.superseded().reversed().forEach(part -> pass.marked.add(part.entry())));
        if (!pass.marked.isEmpty()) {
            schedule(pass, turn == own.turn ? OWN_NANOS : othersNanos());
        }
    }

    /** Returns whether there was anything to delete. A part whose deletion the agent rejects is marked again. */
    private boolean deleteBatch(Queue<Entry> marked) {
        int deleted = 0;
        while (deleted < BATCH_MAX && !marked.isEmpty()) {
            Entry entry = marked.remove();
            if (entry.equals(local.state().get(entry.key()))) {
                local.write(Bytes.of(entry.keyBytes()), null);
                deleted++;
            }
        }
        return deleted > 0;
    }

    private long othersNanos() {
        int steps =
                Math.max(0, STEPS - Long.numberOfTrailingZeros(local.random().nextLong()));
        return OTHERS_NANOS_MIN + (long) ((steps + local.random().nextDouble()) * STEP_NANOS);
    }

    private void schedule(Pass pass, long delayNanos) {
        if (!pass.scheduled) {
            pass.scheduled = true;
            local.schedule(delayNanos, Timer.token(TimerKinds.MERGING, pass.turn));
        }
    }
}
