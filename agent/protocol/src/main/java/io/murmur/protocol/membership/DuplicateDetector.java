package io.murmur.protocol.membership;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.Message.Update;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/**
 * Detects other agents with this agent's identity, which appear when a data directory or disk image is copied.
 * Unchecked, the duplicates would refute each other's claims forever.
 *
 * <p>A claim with another address proves nothing, because an agent may move. The agent therefore sends a challenge to
 * that address. Only a response that signs the random nonce and both start times with this agent's key proves a
 * duplicate. Another member can neither replay one nor obtain one from this agent itself, so it cannot silence the
 * agent.
 *
 * <p>The younger agent goes silent: it sends nothing to members, and responds only to its duplicates. Both keep sending
 * challenges, to detect when the other is gone.
 */
final class DuplicateDetector {
    /** The number of consecutive challenges without a response after which the address is given up. */
    private static final int CHALLENGES_MAX = 5;
    /** The low bits of a start time are random, to break ties between agents that start simultaneously. */
    private static final int RANDOM_BITS = 20;
    /** The sign bit of a start time. It makes a silent agent younger than every active one. */
    private static final long SILENT = Long.MIN_VALUE;

    private static final int NO_NONCE = 0;

    /** The first byte of the extension message that carries a signature. No protocol extension uses it. */
    private static final int SIGNATURE = 0xFF;

    /** How often the pause between refutations of an unproven duplicate doubles. */
    private static final int DOUBLINGS_MAX = 6;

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

    /** The address that last responded without a valid signature, or null. */
    private @Nullable Address unproven;

    private int refutations;
    private long refutableNanos = Long.MIN_VALUE;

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
        return 1 + Math.floorMod(local.nonce(), Integer.MAX_VALUE);
    }

    /** A challenge is a ping with the nonce as its sequence number, and the start time in place of its target. */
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
        Bytes signature = Bytes.NONE;
        for (Message message : datagram.messages()) {
            if (message instanceof Message.Ping ping) {
                theirs = ping;
            } else if (message instanceof Message.Ack ack) {
                response = ack;
            } else if (message instanceof Message.Extension(Bytes body) && body.first() == SIGNATURE) {
                signature = body.part(1, body.length() - 1);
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
            return isProven(from, theirs.target(), signature) && confirm(from, theirs.target());
        }
        if (theirs.sequence() != NO_NONCE && local.limiter().hasBudget()) {
            respond(from, theirs);
        }
        return false;
    }

    private void respond(Address to, Message.Ping challenge) {
        Bytes signature = local.host().sign(statement(challenge.sequence(), challenge.target(), startTime));
        Message proof = new Message.Extension(
                new RecordWriter().u8(SIGNATURE).bytes(signature).toBytes());
        send(to, new Message.Ack(challenge.sequence()), new Message.Ping(NO_NONCE, startTime), proof);
        if (duplicate == null || isOlder(challenge.target())) {
            check(to);
        }
    }

    private boolean isProven(Address from, long other, Bytes signature) {
        boolean proven = local.host().isSigned(statement(nonce, startTime, other), local.id(), signature);
        if (!proven) {
            unproven = from;
            local.refuse(local.id(), Refusal.DUPLICATE);
        }
        return proven;
    }

    /** Returns what a response signs. It names no address, because a NAT shows each side different ones. */
    private Hash statement(int challengeNonce, long challenger, long responder) {
        byte[] bytes = new RecordWriter()
                .u32(challengeNonce)
                .u64(challenger | SILENT) // the challenger may go silent before the response arrives
                .u64(responder)
                .toArray();
        return local.tools().hasher().hash(Domain.DUPLICATE, bytes, 0, bytes.length);
    }

    /**
     * Returns whether to refute a claim about this agent now, and counts the refutation. An unproven duplicate stays
     * active and refutes in turn, so the claims that it is alive are refuted with exponential back-off.
     */
    boolean tryRefute(Member claimed) {
        if (claimed.status() != Status.ALIVE || !claimed.address().equals(unproven)) {
            return true;
        }
        if (local.nowNanos() < refutableNanos) {
            return false;
        }
        refutableNanos = local.nowNanos() + (intervalNanos << refutations);
        refutations = Math.min(refutations + 1, DOUBLINGS_MAX);
        return true;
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
            local.send(one.address(), Update.by(local.id(), other.with(Status.ALIVE)));
            local.send(other.address(), Update.by(local.id(), one.with(Status.ALIVE)));
        }
    }
}
