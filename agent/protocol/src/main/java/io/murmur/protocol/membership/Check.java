package io.murmur.protocol.membership;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.Message.Update;

/** A claim that takes effect only if this agent's own probe confirms it. */
sealed class Check permits Suspicion {
    /** What is checked, which decides how the member is probed. */
    enum Kind {
        /** A doubtful claim that a member is suspect or dead. If a direct probe fails, it becomes a suspicion. */
        ACCUSATION,
        /** A suspect, which is dead if its timeout elapses and its probes fail. */
        SUSPICION,
        /** A claim that a live member has left, or that one which is ephemeral, unlisted or has left is dead. */
        DEPARTURE,
        /** A claim that a member is alive at another address or a distant incarnation. It must respond there. */
        PRESENCE
    }

    final Kind kind;
    /** What is applied if the check confirms it. */
    final Update update;
    /** The member as the update describes it. */
    final Member claim;
    /** The member from which the claim arrived, or the first accuser of a suspect. */
    final long sender;

    final long startNanos;
    /** The claim that the pings carry, to which the member responds with its own. */
    Member carried;
    /** The earliest time of the next probe. */
    long probeNanos;

    boolean probing;
    int failures;
    /** The failures that cannot be this agent's own fault, because a relay sent a nack or there was none. */
    int witnessed;
    /** Whether the latest probe is a single ping, because many checks are open or their budget is low. */
    boolean singlePing;

    /** Whether enough probes have failed. */
    boolean unresponsive;
    /** Whether the member made this claim itself, in a datagram that may have been forged. */
    boolean asserted;

    Check(Kind kind, Update update, long sender, long startNanos) {
        this.kind = kind;
        this.update = update;
        this.claim = update.member();
        this.carried = claim;
        this.sender = sender;
        this.startNanos = startNanos;
        this.probeNanos = startNanos;
    }

    boolean usesRelays() {
        return kind == Kind.DEPARTURE;
    }

    /** Returns whether this is one of the checks of which a mass failure or an overload causes one for every member. */
    boolean concernsFailure() {
        return claim.status() == Status.SUSPECT || claim.status() == Status.DEAD;
    }

    /** Returns the earliest time of the verdict. */
    long deadlineNanos() {
        return startNanos;
    }

    /** Returns the time of the next probe or of the verdict, or {@link Long#MAX_VALUE} during a probe. */
    final long dueNanos() {
        return probing ? Long.MAX_VALUE : unresponsive ? deadlineNanos() : probeNanos;
    }
}
