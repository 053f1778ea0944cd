package io.murmur.sidecar.feature.log;

import io.murmur.config.HostPort;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.trust.security.OpenResult;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reports that an agent cannot find its swarm: its seeds do not respond, or it receives datagrams under another key.
 * It also reports that the swarm keeps the agent waiting.
 * The host calls {@link #tick} periodically.
 */
public final class IsolationWatch implements Observer {
    /** A running seed responds to the first request. Four retries fit into this timeout. */
    static final long SEED_TIMEOUT_NANOS = 5_000_000_000L;

    /** An agent that gets no response retries every few seconds, so this much silence clears the trouble. */
    static final long QUIET_NANOS = 60_000_000_000L;

    /** Rejected datagrams before the trouble is raised. A single one may be stray traffic. */
    static final int REJECTIONS_MIN = 3;

    private volatile List<HostPort> seeds;
    private final Troubles troubles;
    private final LongSupplier nanos;

    private volatile boolean waiting;
    private boolean joining;
    private long joiningNanos;
    /** When the seeds' silence becomes a trouble. */
    private long deadlineNanos;

    private int rejections;
    private long rejectedNanos;
    private @Nullable Rejection last;

    /** A datagram that could not be decrypted. */
    private record Rejection(OpenResult opening, InetSocketAddress from) {
        String reason() {
            String prefix = "cannot decrypt datagrams from " + Addresses.text(Addresses.of(from)) + ": ";
            return prefix
                    + switch (opening) {
                        case OTHER_KEY ->
                            "its first key is not among this agent's security.keys, as when a machine was expelled or missed a key rotation. This is reported for a minute after the last such datagram";
                        case OTHER_SWARM -> "it has a different swarm.id";
                        case OTHER_VERSION ->
                            "it uses an envelope version that security.envelopeMin rejects; upgrade it";
                        default -> "it has a different key or swarm.id, or the datagrams are corrupted in transit";
                    };
        }
    }

    /**
     * Creates a watch for one agent.
     *
     * @param seeds the configured seed addresses
     */
    public IsolationWatch(List<HostPort> seeds, Troubles troubles, LongSupplier nanos) {
        this.seeds = seeds;
        this.troubles = troubles;
        this.nanos = nanos;
    }

    @Override
    public synchronized void event(Event event) {
        if (event instanceof Event.LifecycleChanged(Lifecycle lifecycle)) {
            joining = lifecycle == Lifecycle.JOINING;
            joiningNanos = nanos.getAsLong();
            deadlineNanos = joiningNanos + SEED_TIMEOUT_NANOS;
        }
    }

    @Override
    public synchronized void openFailed(OpenResult opening, InetSocketAddress from) {
        boolean noise = opening == OpenResult.MALFORMED || opening == OpenResult.REPLAYED;
        if (!noise) {
            rejections++;
            rejectedNanos = nanos.getAsLong();
            last = new Rejection(opening, from);
        }
    }

    /** Updates the seeds, which a reload may have changed, and whether the join is deferred. Then calls {@link #tick()}. */
    public void tick(List<HostPort> currentSeeds, boolean isWaiting) {
        waiting = isWaiting;
        seeds = currentSeeds;
        tick();
    }

    /** Raises or clears the troubles whose timeouts have passed. */
    public void tick() {
        long now = nanos.getAsLong();
        boolean refused = !troubles.reason(Trouble.ADMISSION).isEmpty();
        boolean waitsLong;
        boolean timedOut;
        boolean joined;
        @Nullable Rejection rejection;
        synchronized (this) {
            if (refused || waiting) {
                deadlineNanos = now + 2 * SEED_TIMEOUT_NANOS; // its attempts have backed off meanwhile
            }
            waitsLong = waiting && now - joiningNanos >= SEED_TIMEOUT_NANOS;
            timedOut = joining && now - deadlineNanos >= 0;
            joined = !joining;
            if (now - rejectedNanos >= QUIET_NANOS) {
                rejections = 0;
            }
            rejection = rejections >= REJECTIONS_MIN ? last : null;
        }
        if (waitsLong) {
            troubles.raise(
                    Trouble.WAITING,
                    "waiting to join: the swarm is busy, and admits new agents gradually. The agent keeps retrying; if this lasts, give the members more CPU");
        } else {
            troubles.clear(Trouble.WAITING, "the swarm no longer defers this agent's join");
        }
        if (timedOut) {
            troubles.raise(Trouble.SEEDS, seedsReason());
        } else if (joined || waiting) {
            troubles.clear(Trouble.SEEDS, "the agent no longer waits for a seed");
        }
        if (rejection != null) {
            troubles.raise(Trouble.KEY, rejection.reason());
        } else {
            troubles.clear(Trouble.KEY, "datagrams that cannot be decrypted have stopped arriving");
        }
    }

    private String seedsReason() {
        String tried = seeds.isEmpty()
                ? "peers saved by the previous run"
                : "agent.join: " + seeds.stream().map(HostPort::toString).collect(Collectors.joining(", "));
        return "no response from any seed (" + tried
                + "), retrying: check that the name resolves, and that an agent is ready there, has enough CPU, is reachable over UDP"
                + " and has the same security.keys and swarm.id";
    }
}
