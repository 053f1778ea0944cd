package io.murmur.protocol.gossip;

import io.murmur.protocol.host.TreeLinks;
import io.murmur.protocol.host.WorkSpan;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Scope;
import org.jspecify.annotations.Nullable;

/** The transfer of one large value to this agent. */
final class ContentFetch {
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
    Reassembly assembly;
    /** Null while one is being located. */
    @Nullable
    Source source;

    /** The position in the route, which only advances. */
    int step;

    int failovers;
    /** The number of consecutive requests that the source has not responded to. */
    int timeouts;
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
    /** Whether a request is to be sent at the end of this input. */
    boolean due;
    /** Whether a request is to be sent at the next tick. */
    boolean polling;
    /** When the source was chosen, or last sent a new part. For a complete fetch, when it was last requested. */
    long activeNanos;
    /** When a new part last arrived. */
    long progressNanos = Long.MIN_VALUE / 2;

    /** Null unless the fetch is traced, and has not been reported. */
    @Nullable
    WorkSpan span;

    private int furthest;

    ContentFetch(Hash content, long owner, boolean routed, Purpose purpose, Reassembly assembly) {
        this.content = content;
        this.owner = owner;
        this.routed = routed;
        this.purpose = purpose;
        this.assembly = assembly;
    }

    void use(@Nullable Source next, long nowNanos) {
        source = next;
        timeouts = 0;
        activeNanos = nowNanos;
        polling = false;
        due = next != null;
        assembly.restartTimeout(nowNanos);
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
