package io.murmur.protocol.membership;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Sums;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.Message.Update;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/** Anti-entropy for membership: compares rosters by bucket checksums, and sends the members that a peer may lack. */
public final class RosterSync {
    /** The maximum number of members in one response. */
    private static final int KNOWN_MAX = 4_096;

    /** The maximum number of members sent to a joining agent that is not yet in this group. */
    private static final int FIRST_KNOWN_MAX = 16;

    /** The maximum number of ended ephemeral members in one response. A peer that has missed an earlier one probes it. */
    private static final int ENDED_MAX = 16;

    private final AgentContext local;
    private final MembershipSettings settings;
    private final Membership membership;
    private long comparedNanos = Long.MIN_VALUE / 2;
    /** The agent that was last asked for its roster, and when. */
    private long requested;

    private long requestedNanos = Long.MIN_VALUE / 2;
    private long nextRequestNanos = Long.MIN_VALUE;

    /** Whether it asked because it lacks the owner of a fact. */
    private boolean needsDead;

    /** Whether a dead member has returned since the last comparison. After a partition, more are about to. */
    private boolean revived;

    RosterSync(AgentContext local, MembershipSettings settings, Membership membership) {
        this.local = local;
        this.settings = settings;
        this.membership = membership;
    }

    /**
     * Starts a comparison with a sender whose roster digest differs. Also notifies it if it is not alive in this
     * roster.
     *
     * @param isNew whether this agent has yet to synchronise. Among ephemeral members it then does not wait for the
     *     claims in flight, because there always are some
     */
    public void onDigestDiffers(DatagramReader header, Reply reply, boolean isNew) {
        notifyUnlessAlive(header.sender(), reply);
        if (local.nowNanos() - comparedNanos
                >= compareNanos(isNew && local.roster().ephemeral() > 0)) {
            comparedNanos = local.nowNanos();
            revived = false;
            reply.add(new Message.Rosters(false, local.roster().sums(bits())));
        }
    }

    /** Notifies a member that this roster lists it as suspect, dead or left, so that it can refute that. */
    void notifyUnlessAlive(long id, Reply reply) {
        Member member = local.roster().find(id);
        if (member != null && member.status() != Status.ALIVE) {
            reply.add(Update.by(local.id(), member));
        }
    }

    /**
     * Returns the minimum time between comparisons. It is longer while claims are in flight or being checked,
     * when rosters always differ.
     */
    private long compareNanos(boolean urgent) {
        boolean changing = !membership.claims().isEmpty() || membership.isChecking();
        return changing && !urgent
                ? 2 * local.memberTimeoutNanos(settings.probeIntervalNanos() / (revived ? 8 : 2))
                : local.memberTimeoutNanos(settings.probeTimeoutNanos() / 2);
    }

    /** The digest omits dead members, so only a join request shows which ones this agent lacks. */
    void request(long peer, Reply reply) {
        if (local.nowNanos() >= nextRequestNanos && local.self().status().live()) {
            nextRequestNanos = local.nowNanos() + local.memberTimeoutNanos(settings.probeIntervalNanos() / 2);
            onRequested(peer);
            needsDead = true;
            reply.add(new Message.Join(local.self()));
        }
    }

    /** Records the agent that responds to a join request. */
    void onRequested(long peer) {
        needsDead &= awaits(peer);
        requested = peer;
        requestedNanos = local.nowNanos();
    }

    /** Returns whether a datagram of an agent may be a part of that response. */
    private boolean awaits(long sender) {
        return sender == requested
                && local.nowNanos() - requestedNanos < local.memberTimeoutNanos(settings.probeIntervalNanos());
    }

    boolean awaitsDeadFrom(long sender) {
        return needsDead && awaits(sender);
    }

    void onRevived() {
        revived = true;
    }

    /** Handles a peer's checksums, and responds with the members of the buckets that differ. */
    public void compare(Message.Rosters message, Reply reply) {
        int bits = message.sums().bits();
        Sums mine = local.roster().sums(bits);
        LongPredicate differs = id -> {
            int bucket = Roster.bucket(id, bits);
            return mine.at(bucket) != message.sums().at(bucket);
        };
        sendMembers(reply, member -> differs.test(member.id()) && !hasEnded(member));
        membership
                .discovery()
                .lastEphemeral(differs)
                .limit(ENDED_MAX)
                .forEach(member -> reply.add(new Message.Known(member)));
        if (!message.response()) {
            reply.add(new Message.Rosters(true, mine));
        }
    }

    /**
     * Sends a joining group member the roster. Any other agent gets the first registrars, because it
     * {@linkplain Registration registers} with the first, or with the first of its half if the group splits. The dead
     * follow in both cases.
     */
    void introduce(boolean sameGroup, Reply reply) {
        if (sameGroup) {
            sendMembers(reply, member -> !member.isAbsent() && !hasEnded(member));
        } else {
            Registration.registrars(local.roster())
                    .limit(FIRST_KNOWN_MAX)
                    .sorted((one, other) -> Long.compareUnsigned(one.id(), other.id()))
                    .forEach(member -> reply.add(new Message.Known(member)));
        }
        membership.discovery().piggybackDead(KNOWN_MAX, dead -> {
            reply.add(dead);
            return !reply.exhausted();
        });
    }

    /** Returns whether an ephemeral member has ended. Nobody waits for it, so a newcomer need not learn of it. */
    private static boolean hasEnded(Member member) {
        return member.ephemeral() && !member.status().live();
    }

    /** Sends the matching members, starting at a random slot. */
    private void sendMembers(Reply reply, Predicate<Member> filter) {
        Roster roster = local.roster();
        int slots = roster.slots();
        int first = local.random().nextInt(slots);
        int sent = 0;
        for (int i = 0; i < slots && sent < KNOWN_MAX && !reply.exhausted(); i++) {
            Member member = roster.at((first + i) % slots);
            if (member != null && filter.test(member)) {
                reply.add(new Message.Known(member));
                sent++;
            }
        }
    }

    private int bits() {
        int quarter = Math.max(1, local.roster().live() / 4);
        return Math.min(Sums.BITS_MAX, 32 - Integer.numberOfLeadingZeros(quarter) - 1);
    }
}
