package io.murmur.protocol.call;

import io.murmur.protocol.call.CallContext.Peer;
import io.murmur.protocol.call.CallMessage.Open;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/** A caller's view of one callee: its session, and the calls that go to it. */
final class Link {
    /** A request goes only to a callee that has just responded. One that died earlier certainly does not get it. */
    private static final long FRESH_NANOS = CallContext.SECOND;

    private static final long IDLE_NANOS = 30 * CallContext.SECOND;

    /** An agent has at most this many services. */
    private static final int BREAKERS_MAX = 64;

    /** Its address can change during a call. */
    Peer peer;

    /** Identifies this link in Open, so that a repeated Open gets the same session. */
    final long token;

    /** The calls that wait for a session. */
    final SequencedSet<Attempt> waiting = new LinkedHashSet<>(2);

    private final CallContext context;
    private final Map<Integer, Attempt> bySlot = new LinkedHashMap<>(2);
    private final BitSet usedSlots = new BitSet();

    /** Only for workers whose last call failed. */
    private final Map<Workers, Breaker> breakers = new HashMap<>(0);

    /** 0 while there is none. */
    long session;

    /** Whether the session's calls carry metadata and notes. */
    boolean extended;

    /** The Opens that the callee has not responded to, since it last sent anything. */
    int unanswered;

    /** Whether a poll has had no response since the callee last sent anything. */
    boolean isSilent;

    private long freshUntilNanos;
    private long nextOpenNanos;
    private long usedNanos;
    private long avoidUntilNanos;

    /** The workers of the callee that a call may go to. */
    record Workers(String service, String selector) {}

    Link(CallContext context, Peer peer) {
        this.context = context;
        this.peer = peer;
        this.token = context.secret();
    }

    boolean isFresh() {
        return session != 0 && context.local.nowNanos() < freshUntilNanos;
    }

    void onHeard() {
        freshUntilNanos = context.local.nowNanos() - context.local.lagNanos() + FRESH_NANOS;
        unanswered = 0;
        nextOpenNanos = 0;
        isSilent = false;
    }

    /** Notes that a poll got no response. Further calls wait until the callee responds again. */
    void onSilent() {
        freshUntilNanos = 0;
        isSilent = true;
    }

    /** Asks for a session, unless the last request may still get its response. */
    void open(long nowNanos) {
        usedNanos = nowNanos;
        if (nowNanos >= nextOpenNanos) {
            unanswered++;
            nextOpenNanos = nowNanos + context.retryNanos();
            context.send(peer, new Open(token, peer.id(), true));
        }
        context.wakeAround(nextOpenNanos);
    }

    /** Returns whether this many Opens in a row have timed out. */
    boolean hasMissed(int opens, long nowNanos) {
        return unanswered > opens || (unanswered == opens && nowNanos >= nextOpenNanos);
    }

    /** Notes that a call has timed out. The callee's worker may hang, although its agent responds. */
    void onLate() {
        usedNanos = context.local.nowNanos();
        avoidUntilNanos = usedNanos + IDLE_NANOS;
    }

    /** Returns whether other callees should be tried first. */
    boolean isDoubtful() {
        return hasMissed(1, context.local.nowNanos()) || context.local.nowNanos() < avoidUntilNanos;
    }

    Breaker.State state(Workers workers) {
        Breaker breaker = breakers.get(workers);
        return breaker == null ? Breaker.State.CLOSED : breaker.state(context.local.nowNanos());
    }

    void onAttempt(Workers workers) {
        Breaker breaker = breakers.get(workers);
        if (breaker != null) {
            breaker.onAttempt(context.local.nowNanos());
        }
    }

    void onOutcome(Workers workers, CallOutcome outcome) {
        if (outcome == CallOutcome.OK) {
            breakers.remove(workers);
        } else if (Breaker.isFailure(outcome)) {
            if (breakers.size() > BREAKERS_MAX) {
                breakers.clear();
            }
            usedNanos = context.local.nowNanos();
            breakers.computeIfAbsent(workers, _ -> new Breaker()).onOutcome(outcome, usedNanos);
        }
    }

    int load() {
        return bySlot.size() + waiting.size();
    }

    /** Gives a call the lowest free slot. Returns -1 if there is none. */
    int occupy(Attempt attempt) {
        int slot = usedSlots.nextClearBit(0);
        if (slot == CallMessage.SLOTS_MAX) {
            return -1;
        }
        usedSlots.set(slot);
        bySlot.put(slot, attempt);
        usedNanos = context.local.nowNanos();
        return slot;
    }

    void release(int slot) {
        usedSlots.clear(slot);
        bySlot.remove(slot);
    }

    @Nullable
    Attempt at(int slot) {
        return bySlot.get(slot);
    }

    /** Returns a copy of the calls that have a slot. */
    List<Attempt> sent() {
        return List.copyOf(bySlot.values());
    }

    boolean hasExpired(long nowNanos) {
        return load() == 0 && nowNanos - usedNanos >= IDLE_NANOS;
    }
}
