package io.murmur.sidecar.log;

import io.murmur.config.HostPort;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.sidecar.health.Trouble;
import io.murmur.sidecar.health.Troubles;
import io.murmur.sidecar.node.Observer;
import io.murmur.sidecar.security.Opening;
import io.murmur.sidecar.transport.Addresses;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reports that an agent does not find its swarm: its seeds do not answer, or agents with another key send to it. Its host calls
 * {@link #look} once in a while.
 */
public final class IsolationWatch implements Observer {
    /** A running seed answers the first request. Four more requests follow within this time. */
    static final long SILENCE_NANOS = 5_000_000_000L;

    /** An agent without an answer sends again every few seconds, so the trouble is over after this silence. */
    static final long QUIET_NANOS = 60_000_000_000L;

    /** The number of datagrams that cannot be opened before the trouble is reported. Anybody could send a single one. */
    static final int CALLS = 3;

    private volatile List<HostPort> seeds;
    private final Troubles troubles;
    private final LongSupplier nanos;

    private boolean joining;
    private long joiningNanos;
    private int calls;
    private long calledNanos;
    private @Nullable Call last;

    /** A datagram that could not be opened. */
    private record Call(Opening opening, InetSocketAddress from) {
        String why() {
            String who = Addresses.text(Addresses.of(from)) + " speaks to this agent, which cannot open what it says: ";
            return who
                    + switch (opening) {
                        case OTHER_KEY -> "its first key is not among this agent's security.keys";
                        case OTHER_SWARM -> "it is of another swarm.id";
                        case OTHER_VERSION -> "it speaks version 1, which security.envelopeMin refuses";
                        default ->
                            "it has another key or another swarm.id, or something changes the datagrams on their way";
                    };
        }
    }

    /**
     * Watches one agent.
     *
     * @param seeds the addresses where the agent looks for its swarm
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
        }
    }

    @Override
    public synchronized void unopened(Opening opening, InetSocketAddress from) {
        boolean noise = opening == Opening.MALFORMED || opening == Opening.REPLAYED;
        if (!noise) {
            calls++;
            calledNanos = nanos.getAsLong();
            last = new Call(opening, from);
        }
    }

    /** Does the same as {@link #look()} after the agent's seeds may have changed. */
    public void look(List<HostPort> seedsNow) {
        seeds = seedsNow;
        look();
    }

    /** Begins and ends the troubles, as the time requires. */
    public void look() {
        long now = nanos.getAsLong();
        boolean lost;
        boolean found;
        @Nullable Call call;
        synchronized (this) {
            lost = joining && now - joiningNanos >= SILENCE_NANOS;
            found = !joining;
            if (now - calledNanos >= QUIET_NANOS) {
                calls = 0;
            }
            call = calls >= CALLS ? last : null;
        }
        if (lost) {
            troubles.begin(Trouble.SEEDS, silence());
        } else if (found) {
            troubles.end(Trouble.SEEDS, "a seed has answered, or none is left to wait for");
        }
        if (call != null) {
            troubles.begin(Trouble.KEY, call.why());
        } else {
            troubles.end(Trouble.KEY, "nobody speaks to this agent with another key any more");
        }
    }

    private String silence() {
        String asked = seeds.isEmpty()
                ? "members remembered from before the start"
                : "agent.join: " + seeds.stream().map(HostPort::toString).collect(Collectors.joining(", "));
        return "no answer from any seed (" + asked
                + "), still asking: a name must have an address, and an agent must run there, be reached by UDP, and have"
                + " the same security.keys and swarm.id";
    }
}
