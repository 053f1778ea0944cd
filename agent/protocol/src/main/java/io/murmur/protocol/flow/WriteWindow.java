package io.murmur.protocol.flow;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TreeLinks;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Message;
import java.util.ArrayDeque;

/**
 * Bounds what an agent has written and the others have yet to apply. A few entries of each window are {@link Mark}s. The
 * window grows while they are confirmed within the target time, and shrinks otherwise. Each has other witnesses, and
 * releases the marks before it, so no slow or lying minority holds a writer back.
 */
public final class WriteWindow {
    /** The window counts an entry as one unit, and one more for each of these. */
    private static final int UNIT_BYTES = 256;

    private static final int UNITS_MIN = 64;
    private static final int UNITS_MAX = 8_192;
    private static final int MARKS = 4;

    private static final long MILLI = 1_000_000L;

    /** Two round trips are added, each of at most this long, because a distant agent is not behind. */
    private static final long TARGET_NANOS = 400 * MILLI;

    private static final long WAIT_NANOS_MIN = 20 * MILLI;

    /**
     * A mark is released after this long at the latest, so that a writer never stops. If most agents never respond, it
     * still gets the smallest window in each such period.
     */
    private static final long TIMEOUT_NANOS = 2_000 * MILLI;

    private final AgentContext local;
    private final TreeLinks links;
    private final int unitsInitial;
    private final ArrayDeque<Mark> marks = new ArrayDeque<>();
    private int units;

    // positions, in units since the start
    private long written;
    private long marked;
    private long released;
    private long shrunk;

    /** When the first write after a pause was made. */
    private long burstNanos;

    private long releasedNanos;
    private long delayNanos;
    private long timerNanos = Long.MAX_VALUE;
    private long turn;

    /** @param units the size of the window after a pause */
    public WriteWindow(AgentContext local, TreeLinks links, int units) {
        this.local = local;
        this.links = links;
        this.unitsInitial = Math.max(units, UNITS_MIN);
        this.units = unitsInitial;
        this.releasedNanos = local.nowNanos();
        this.burstNanos = releasedNanos;
    }

    /** A program's writes in one step cannot wait, so after a pause only the agent's queues limit them. */
    public boolean isOpen() {
        return marks.isEmpty() || written - released < units || local.nowNanos() == burstNanos;
    }

    /** Returns whether it awaits confirmations, and so limits the writer's rate. */
    public boolean isPacing() {
        return !marks.isEmpty();
    }

    /** Returns the size of some entries, in the window's units. */
    public static int units(int entries, int bytes) {
        return entries + bytes / UNIT_BYTES;
    }

    public WriteLag lag() {
        long waitedNanos = marks.isEmpty() ? 0 : local.nowNanos() - marks.getFirst().writtenNanos;
        return isIdle() ? new WriteLag(0, unitsInitial) : new WriteLag(Math.max(delayNanos, waitedNanos), units);
    }

    private boolean isIdle() {
        return marks.isEmpty() && local.nowNanos() - releasedNanos > TIMEOUT_NANOS;
    }

    public void onWritten(Entry entry) {
        if (isIdle()) { // the measurements are out of date, and the few writes since have arrived
            released = written;
            marked = written;
            units = unitsInitial;
            delayNanos = 0;
            releasedNanos = local.nowNanos();
            burstNanos = releasedNanos;
        }
        written += units(1, entry.unsealedLength());
        if (written - marked >= units / MARKS) {
            marked = written;
            marks.add(new Mark(
                    entry, written, Math.clamp(delayNanos * 2 / 3, WAIT_NANOS_MIN, TARGET_NANOS / 2), local, links));
            schedule();
        }
    }

    private void schedule() {
        long dueNanos = marks.isEmpty() ? Long.MAX_VALUE : marks.getFirst().writtenNanos + TIMEOUT_NANOS;
        for (Mark mark : marks) {
            dueNanos = Math.min(dueNanos, mark.dueNanos());
        }
        if (dueNanos < timerNanos) {
            timerNanos = Math.max(dueNanos, local.nowNanos() + MILLI);
            local.schedule(timerNanos - local.nowNanos(), Timer.token(Timer.WRITE_WINDOW, ++turn));
        }
    }

    /** Handles the timer. */
    public void fire(long firedTurn) {
        if (firedTurn != turn) {
            return;
        }
        timerNanos = Long.MAX_VALUE;
        Mark ended = null;
        for (Mark mark : marks) {
            if (local.nowNanos() >= mark.dueNanos()) {
                mark.request(local);
            }
            ended = mark.isSettled() || local.nowNanos() - mark.writtenNanos >= TIMEOUT_NANOS ? mark : ended;
        }
        if (ended != null) {
            release(ended);
        }
        schedule();
    }

    /** Handles the response to a Ping. */
    public void onAck(long sender) {
        marks.forEach(mark -> mark.onAck(sender, local.nowNanos()));
    }

    /** Handles a fragment, which may confirm a mark. */
    public void onFragment(Message.Fragment part, long sender) {
        Mark confirmed = null;
        for (Mark mark : marks) {
            mark.onFragment(part, sender, local.nowNanos());
            confirmed = mark.isSettled() ? mark : confirmed;
        }
        if (confirmed != null) {
            release(confirmed);
        }
    }

    /** Releases the earlier marks too. A repair brings what was lost of them. */
    private void release(Mark mark) {
        releasedNanos = local.nowNanos();
        if (mark.isConfirmed() || !mark.isSettled()) { // unreachable witnesses measure nothing
            delayNanos = mark.delayNanos(releasedNanos);
            resize(mark, (double) delayNanos / (TARGET_NANOS + 2 * Math.min(mark.roundTripNanos(), TARGET_NANOS)));
        }
        released = mark.position;
        marks.removeIf(each -> each.position <= released);
    }

    private void resize(Mark mark, double load) {
        if (load > 1 && mark.position > shrunk) { // once for all that was written with the larger window
            units = (int) Math.max(UNITS_MIN, units * Math.max(0.5, 0.9 / load));
            shrunk = written;
        } else if (load < 1 && written - released >= units / 2) {
            units = (int)
                    Math.min(Math.max(UNITS_MAX, unitsInitial), units + (1 - load) * (mark.position - released) / 2);
        }
    }
}
