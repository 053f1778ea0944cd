package io.murmur.protocol.membership;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.Message.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides what becomes of the claims in one datagram from a member of this agent's group or flat swarm. It lives only
 * as long as that datagram.
 */
final class ClaimReceiver {
    /** What becomes of a claim. The first that fits applies. A member is <i>unlisted</i> if the roster lacks it. */
    private enum Outcome {
        /** It is about this agent, which refutes it unless it is true or outdated. */
        ANSWER,
        /**
         * A newcomer takes the dead from the agent that it has asked for them. It needs them to accept their facts, and
         * probing them all would take longer with each death. Unless a fact waits, it probes them first.
         */
        INHERIT_DEATH,
        /** A dead member says that a dead one left. Behind a one-way partition, members move to a tree of their own. */
        IGNORE_LEAVE,
        /** The suspect may be in another group, and could not refute this. A peer arrives with the next roster. */
        DROP_UNLISTED_SUSPICION,
        /**
         * The accusation has waited so long that it is probably refuted by now. Otherwise it arrives again. A group
         * keeps an unlisted death, or a late leader would give complete answers without the dead of a lost group.
         */
        DROP_LATE_ACCUSATION,
        /** The sender has missed a leave. Gossip may not reach it: those that never knew the member forward nothing. */
        CORRECT_SENDER,
        /** A member that left before this agent joined may lead the group until it has made a successor a voter. */
        LIST_LEAVER,
        /** An unlisted member is said to be dead, which would block tombstone collection. It may have returned. */
        CHECK_UNLISTED_DEATH,
        /** A third party's claim would remove or move a member, and may be a lie. */
        VERIFY,
        /** The claim is harmless, at first hand or outdated, so SWIM's order of claims decides. */
        APPLY
    }

    private final AgentContext local;
    private final Membership membership;
    private final long sender;
    private final Address from;

    /** The new members that the roster has yet to list, in the order of their ids. Most datagrams allocate no list. */
    private List<Member> collected = List.of();

    ClaimReceiver(AgentContext local, Membership membership, long sender, Address from) {
        this.local = local;
        this.membership = membership;
        this.sender = sender;
        this.from = from;
    }

    /** Handles a datagram's gossip (Update) and its entries of the sender's roster (Known), in their order. */
    void receiveAll(DatagramReader datagram) {
        for (int i = 0; i < datagram.size(); i++) {
            Message message = datagram.message(i);
            if (message instanceof Message.Known(Member member) && !collect(member)) {
                addCollected();
                receive(Update.by(sender, member), false);
            } else if (message instanceof Update update) {
                addCollected();
                receive(update, true);
            }
        }
        addCollected();
    }

    /**
     * Collects a claim if it only adds a member to a group, and continues the order of ids. The roster then changes
     * once for all such members. Returns whether it did.
     */
    private boolean collect(Member claimed) {
        boolean accepted = local.isInGroup()
                && claimed.status() == Status.ALIVE
                && (collected.isEmpty()
                        || Long.compareUnsigned(collected.getLast().id(), claimed.id()) < 0)
                && local.roster().size() + collected.size()
                        < membership.settings().membersMax()
                && local.roster().find(claimed.id()) == null;
        if (accepted) {
            collected = collected.isEmpty() ? new ArrayList<>() : collected;
            collected.add(local.tools().members().apply(claimed));
        }
        return accepted;
    }

    private void addCollected() {
        if (!collected.isEmpty()) {
            membership.updater().addAll(collected);
            collected = List.of();
        }
    }

    /**
     * Handles one claim.
     *
     * @param isGossip whether it is news that this agent should pass on, rather than an entry of a roster
     */
    void receive(Update update, boolean isGossip) {
        Member claimed = update.member();
        Member current = local.roster().find(claimed.id());
        Outcome outcome = outcome(update, current, isGossip);
        if (outcome != Outcome.ANSWER && outcome != Outcome.INHERIT_DEATH && outcome != Outcome.IGNORE_LEAVE) {
            endWaits(claimed, current);
        }
        switch (outcome) {
            case ANSWER -> membership.own().answer(claimed);
            case INHERIT_DEATH -> membership.updater().apply(update, current, false);
            case IGNORE_LEAVE, DROP_UNLISTED_SUSPICION, DROP_LATE_ACCUSATION -> {}
            case CORRECT_SENDER -> local.tools().reply().add(new Message.Known(Objects.requireNonNull(current)));
            case LIST_LEAVER -> membership.updater().change(update, null, false);
            case CHECK_UNLISTED_DEATH -> checkUnlistedDeath(update);
            case VERIFY -> membership.verifier().verify(update, Objects.requireNonNull(current), sender);
            case APPLY -> membership.updater().apply(update, current, isGossip);
        }
    }

    /** Chooses the outcome, and changes nothing. */
    private Outcome outcome(Update update, @Nullable Member current, boolean isGossip) {
        Member claimed = update.member();
        Status status = claimed.status();
        boolean unlistedInGroup = current == null && local.isInGroup();
        if (claimed.id() == local.id()) {
            return Outcome.ANSWER;
        } else if (isGossip && current == null && isRecentDeath(update) && membership.awaitsDeadFrom(sender)) {
            return Outcome.INHERIT_DEATH;
        } else if (isGossip && status == Status.LEFT && isDeadInGroup(sender) && isDeadInGroup(claimed.id())) {
            return Outcome.IGNORE_LEAVE;
        } else if (isGossip && status == Status.SUSPECT && unlistedInGroup) {
            return Outcome.DROP_UNLISTED_SUSPICION;
        } else if (local.isInputLate() && (status == Status.SUSPECT || (status == Status.DEAD && !unlistedInGroup))) {
            return Outcome.DROP_LATE_ACCUSATION;
        } else if (current != null && local.isInGroup() && missesLeave(claimed, current)) {
            return Outcome.CORRECT_SENDER;
        } else if (unlistedInGroup && status == Status.LEFT && isFirstHand(claimed, claimed) && membership.hasRoom()) {
            return Outcome.LIST_LEAVER;
        } else if (current == null && isRecentDeath(update) && !membership.replaces(claimed) && membership.hasRoom()) {
            return Outcome.CHECK_UNLISTED_DEATH;
        } else if (current != null && ClaimVerifier.isRisky(claimed, current) && !isFirstHand(claimed, current)) {
            return Outcome.VERIFY;
        }
        return Outcome.APPLY;
    }

    /** Ends the waits and checks that a claim makes pointless, even if it is not applied. */
    private void endWaits(Member claimed, @Nullable Member current) {
        AwaitedMembers awaited = AwaitedMembers.orNull(local);
        if (awaited != null && !claimed.status().live()) {
            awaited.onClaim(claimed);
        }
        ClaimVerifier verifier = membership.verifierOrNull();
        if (verifier != null && sender == claimed.id()) {
            verifier.onOwnClaim(claimed);
        }
        if (verifier != null && current == null && claimed.status() == Status.LEFT) {
            verifier.onApplied(claimed); // its death need not be checked any more
        }
    }

    private void checkUnlistedDeath(Update death) {
        ClaimVerifier verifier = membership.verifier();
        verifier.open(Check.Kind.DEPARTURE, death, sender);
        if (local.isInGroup() && local.latenessNanos() > 0) {
            AwaitedMembers.of(local).onLateCheck(verifier.checks()); // answers are partial until it ends
        }
    }

    /** Returns whether the member itself sent a claim. A new address counts only if the claim came from there. */
    private boolean isFirstHand(Member claimed, Member current) {
        boolean stays = claimed.address().equals(current.address());
        boolean authentic =
                from.equals(claimed.address()) || (stays && local.host().provesSenders());
        boolean own = claimed.status() == Status.ALIVE || (claimed.status() == Status.LEFT && stays);
        return own && authentic && sender == claimed.id();
    }

    private static boolean missesLeave(Member claimed, Member current) {
        return claimed.status() == Status.DEAD && current.status() == Status.LEFT && !claimed.overrides(current);
    }

    private boolean isRecentDeath(Update update) {
        return DepartedMembers.isRecentDeath(update, local.wallMillis(), membership.settings());
    }

    private boolean isDeadInGroup(long id) {
        Member member = local.isInGroup() ? local.roster().find(id) : null;
        return member != null && member.status() == Status.DEAD;
    }
}
