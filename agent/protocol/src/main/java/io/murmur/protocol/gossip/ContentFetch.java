package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.TreeLinks;
import io.murmur.protocol.host.WorkSpan;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.transfer.Reassembly;
import io.murmur.protocol.transfer.Transfer;
import io.murmur.protocol.transfer.Windows;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The transfer of one large value to this agent. */
final class ContentFetch extends Transfer {
    /** Why an agent fetches a value. Each purpose includes those before it. */
    enum Purpose {
        /** An agent that received the entry through this one has requested it. Only the upstream agent is asked. */
        RELAY,
        /** A member below this one in the group's distribution tree has requested it. */
        SHARE,
        /** It is small enough to be fetched as soon as its entry arrives, or another agent hands it over. */
        EAGER,
        /** The application is waiting for it. */
        READ
    }

    /**
     * An agent to request the value from.
     *
     * @param reach where an agent that lacks the value gets it: {@link Scope#GROUP} from its parent in the
     *     group's distribution tree, {@link Scope#SWARM} from its upstream agent
     */
    record Source(Address address, Scope reach) {}

    final Hash content;
    final long owner;
    /** Whether the fetch follows {@link ContentRoutes}, as for a swarm-scoped value in a tree. */
    final boolean routed;

    Purpose purpose;
    /** Null while one is being located. */
    @Nullable
    Source source;

    /** The position in the route, which only advances. */
    int step;

    int failovers;
    /** Whether the source is the agent that passed the entry on. */
    boolean upstream;
    /** Whether the value is too large for eager fetches, so that few agents have it. */
    boolean onDemand;
    /** The last source that sent new parts. */
    @Nullable
    Source supplier;
    /** The search that located the source, or is locating it. It is the last resort. */
    TreeLinks.@Nullable Search search;
    /** The id of the last member that was asked in order of {@link Holders#distance}, or 0. */
    long lastAsked;
    /** When the source was chosen, or last sent a new part. For a complete fetch, when it was last requested. */
    long activeNanos;
    /** When a new part last arrived. */
    long progressNanos = Long.MIN_VALUE / 2;

    /** Null unless the fetch is traced, and has not been reported. */
    @Nullable
    WorkSpan span;

    private final AgentContext local;
    private final Windows windows;
    private int furthest;

    ContentFetch(
            AgentContext local, Windows windows, Hash content, int bytes, long owner, boolean routed, Purpose purpose) {
        super(new Reassembly(bytes, Fragments.PART_BYTES), Fragments.WINDOW);
        this.local = local;
        this.windows = windows;
        this.content = content;
        this.owner = owner;
        this.routed = routed;
        this.purpose = purpose;
    }

    void use(@Nullable Source next, long nowNanos) {
        source = next;
        activeNanos = nowNanos;
        paused = next == null;
        use(windows, next == null ? local.self().address() : next.address());
    }

    @Override
    protected void send(int first, long bits) {
        Source to = Objects.requireNonNull(source);
        DatagramWriter datagram = local.open(to.address(), to.reach());
        for (long left = bits; left != 0; left &= left - 1) {
            datagram.write(
                    new Message.Fetch(content, (first + Long.numberOfTrailingZeros(left)) * Fragments.PART_BYTES));
        }
        local.send(to.address(), datagram);
    }

    /** Returns whether the fetch got further than ever before, which resets the failover count. */
    boolean recordProgress(long nowNanos) {
        if (assembly.received() <= furthest) {
            return false;
        }
        furthest = assembly.received();
        failovers = 0;
        supplier = source;
        activeNanos = nowNanos;
        progressNanos = nowNanos;
        return true;
    }

    /** Ends the span, if there is one. */
    @Nullable
    WorkSpan endSpan(long nowNanos) {
        WorkSpan ended = WorkSpan.endIfAny(span, nowNanos);
        span = null;
        return ended;
    }

    /** Returns whether this agent needs the value itself. */
    boolean isOwn() {
        return purpose.compareTo(Purpose.EAGER) >= 0;
    }
}
