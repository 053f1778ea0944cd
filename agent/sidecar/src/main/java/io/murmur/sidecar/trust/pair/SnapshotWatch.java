package io.murmur.sidecar.trust.pair;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when an agent starts new sessions, because it may have been restored from a memory snapshot. Peers would
 * drop its repeated counters as replays, and towards those of 0.8 they repeat nonces. New sessions cost a handshake with each peer, so mere lateness is no sign of that.
 */
final class SnapshotWatch {
    /** Far more than a busy machine delays an agent, so that the handshakes cannot cause the next gap. */
    static final long GAP_NANOS = 60_000_000_000L;

    /** Silence is counted in datagrams this far apart, so that a pause of this agent counts as one. */
    static final long SILENCE_STEP_NANOS = 500_000_000L;

    static final int SILENCE_STEPS = 10;

    /** After a burst of renewals, a sign waits for its turn. */
    static final long INTERVAL_NANOS = 30_000_000_000L;

    static final int BURST = 3;

    private static final Logger LOG = System.getLogger("io.murmur.sidecar.pair.SnapshotWatch");

    private final LongSupplier clockJumps;
    private long knownJumps;
    private long checkedNanos;
    private long silenceNanos;
    private long silence;
    private long dueNanos = Long.MIN_VALUE;
    private @Nullable Sign pending;

    private enum Sign {
        CLOCK(Level.DEBUG, "the clock has jumped"),
        GAP(Level.DEBUG, "the agent has sent nothing for a minute"),
        SILENCE(Level.DEBUG, "no peer responds"),
        REWOUND(
                Level.WARNING,
                "a peer has received datagrams that this agent has yet to send. If the agent was restored or cloned"
                        + " from a memory snapshot, restart it");

        private final Level level;
        private final String text;

        Sign(Level level, String text) {
            this.level = level;
            this.text = text;
        }
    }

    SnapshotWatch(LongSupplier clockJumps, long nowNanos) {
        this.clockJumps = clockJumps;
        this.knownJumps = clockJumps.getAsLong();
        this.checkedNanos = nowNanos;
        this.silenceNanos = nowNanos;
    }

    /** Counts a datagram for a peer. A silence is a sign only once, however long it lasts. */
    void onSend(long nowNanos) {
        if (nowNanos - silenceNanos >= SILENCE_STEP_NANOS) {
            silenceNanos = nowNanos;
            if (++silence == SILENCE_STEPS) {
                notice(Sign.SILENCE);
            }
        }
    }

    /** Records an authentic datagram. */
    void onReceived() {
        silence = 0;
    }

    /** Records that a peer has received a counter which this agent has not reached. */
    void onRewound() {
        pending = Sign.REWOUND;
    }

    /** Returns whether to start new sessions now. The caller has just read the clock, which detects its jumps. */
    boolean takeRenewal(long nowNanos) {
        long jumps = clockJumps.getAsLong();
        if (jumps != knownJumps) {
            knownJumps = jumps;
            notice(Sign.CLOCK);
        } else if (nowNanos - checkedNanos >= GAP_NANOS) {
            notice(Sign.GAP);
        }
        checkedNanos = nowNanos;
        if (pending == null || dueNanos > nowNanos + (BURST - 1) * INTERVAL_NANOS) {
            return false;
        }
        LOG.log(pending.level, "starting new sessions: " + pending.text);
        pending = null;
        dueNanos = Math.max(dueNanos, nowNanos) + INTERVAL_NANOS;
        return true;
    }

    private void notice(Sign sign) {
        if (pending == null) {
            pending = sign;
        }
    }
}
