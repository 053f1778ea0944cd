package io.murmur.protocol.membership;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Detects other agents with this agent's identity, which appear when a data directory or disk image is copied.
 * Unchecked, the duplicates would refute each other's claims forever.
 *
 * <p>A claim with another address proves nothing, because an agent may move. The agent therefore sends a challenge to
 * that address. Only a response that echoes the random nonce proves a duplicate, so a replayed datagram cannot silence
 * an agent. Both sides include their start time. The younger one goes silent: it sends nothing to members, and responds
 * only to its duplicates. Both keep sending challenges, to detect when the other is gone.
 */
final class DuplicateDetector {
    /** The number of consecutive challenges without a response after which the address is given up. */
    private static final int CHALLENGES_MAX = 5;
    /** The low bits of a start time are random, to break ties between agents that start simultaneously. */
    private static final int RANDOM_BITS = 20;
    /** Makes a silent agent younger than every active one, whatever their start times. */
    private static final long SILENT = Long.MIN_VALUE;

    private static final int NO_NONCE = 0;

    private final AgentContext local;
    private final Extension extension;
    private final long intervalNanos;
    /** This agent's start time as sent to duplicates; unique to this run. */
    private long startTime;
    /** The address of the confirmed duplicate, or null. */
    private @Nullable Address duplicate;
    /** The address being challenged: a confirmed or a suspected duplicate. */
    private @Nullable Address challenged;

    /** The nonce that a response must echo. Valid for every address challenged since it was drawn. */
    private int nonce = NO_NONCE;

    private boolean responded;
    private int misses;
    private long turn;
    private long challengedNanos = Long.MIN_VALUE;
    private long warnedNanos = Long.MIN_VALUE;

    DuplicateDetector(AgentContext local, MembershipSettings settings, Extension extension, long startedNanos) {
        this.local = local;
        this.extension = extension;
        this.intervalNanos = settings.probeIntervalNanos();
        this.startTime =
                (startedNanos >>> RANDOM_BITS << RANDOM_BITS) | local.random().nextInt(1 << RANDOM_BITS);
    }

    /** Challenges an address where a duplicate may be, unless it is already known. */
    void check(Address address) {
        boolean known = address.equals(duplicate) || address.equals(challenged);
        if (!known && local.nowNanos() != challengedNanos) {
            if (challenged == null) {
                nonce = newNonce();
            }
            misses = 0;
            challenge(address);
        }
    }

    private int newNonce() {
        return 1 + local.random().nextInt(Integer.MAX_VALUE);
    }

    private void challenge(Address address) {
        challenged = address;
        responded = false;
        challengedNanos = local.nowNanos();
        send(address, new Message.Ping(nonce, startTime));
        local.schedule(intervalNanos, Timer.token(Timer.DUPLICATE, ++turn));
    }

    private void send(Address to, Message... messages) {
        DatagramWriter datagram = local.open(to);
        for (Message message : messages) {
            datagram.write(message);
        }
        local.sendToDuplicate(to, datagram);
    }

    /** Handles the timer for the next challenge. */
    void fire(long firedTurn) {
        Address address = challenged;
        if (firedTurn != turn || address == null) {
            return;
        }
        nonce = newNonce();
        misses = responded ? 0 : misses + 1;
        if (misses < CHALLENGES_MAX) {
            challenge(address);
            return;
        }
        misses = 0;
        challenged = null;
        if (address.equals(duplicate)) {
            duplicate = null;
            local.observe(new Event.DuplicateGone());
        } else if (duplicate != null) {
            challenge(duplicate);
        }
    }

    /**
     * Handles a datagram that has this agent's id as its sender.
     *
     * @return whether it confirmed the first duplicate and this agent is older, so that it must raise its incarnation
     */
    boolean onOwnId(DatagramReader datagram, Address from) {
        Message.Ping theirs = null;
        Message.Ack response = null;
        for (Message message : datagram.messages()) {
            if (message instanceof Message.Ping ping) {
                theirs = ping;
            } else if (message instanceof Message.Ack ack) {
                response = ack;
            }
        }
        if (theirs == null) {
            check(from);
            return false;
        }
        if ((theirs.target() | SILENT) == (startTime | SILENT)) {
            challenged = duplicate; // this agent received its own challenge, so the address is one of its own
            return false;
        }
        if (response != null && challenged != null && response.sequence() == nonce) {
            return confirm(from, theirs.target());
        }
        if (theirs.sequence() != NO_NONCE) {
            send(from, new Message.Ack(theirs.sequence()), new Message.Ping(NO_NONCE, startTime));
            if (duplicate == null || isOlder(theirs.target())) {
                check(from);
            }
        }
        return false;
    }

    /** Returns whether a confirmed duplicate is still responding. */
    boolean hasDuplicate() {
        return duplicate != null;
    }

    private boolean isOlder(long other) {
        return Long.compareUnsigned(other, startTime) < 0;
    }

    private boolean confirm(Address from, long other) {
        if (startTime < 0 && other < 0) {
            return false; // a third agent silenced both, so neither needs to wait for the other
        }
        boolean first = duplicate == null;
        boolean yields = startTime >= 0 && isOlder(other);
        if (first || yields || from.equals(challenged)) {
            duplicate = from;
            challenged = from;
            responded = true;
        }
        if (yields) {
            extension.leave();
            local.enter(Lifecycle.SILENT);
            startTime |= SILENT;
        }
        if (first || yields) {
            local.observe(new Event.DuplicateDetected(from, startTime < 0));
        }
        return first && startTime >= 0;
    }

    /**
     * Notifies two agents with the same id of each other. One incarnation can have only one address.
     *
     * @param spacingNanos the minimum time since the previous notification
     */
    void warn(Member one, Member other, long spacingNanos) {
        if (warnedNanos == Long.MIN_VALUE || local.nowNanos() - warnedNanos >= spacingNanos) {
            warnedNanos = local.nowNanos();
            local.send(one.address(), new Message.Update(other.with(Status.ALIVE), local.id()));
            local.send(other.address(), new Message.Update(one.with(Status.ALIVE), local.id()));
        }
    }
}
