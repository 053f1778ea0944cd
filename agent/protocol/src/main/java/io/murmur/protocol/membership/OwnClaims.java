package io.murmur.protocol.membership;

import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.Message;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Makes this agent's claims about itself: that it has entered a group, is alive, has moved, or is leaving. It refutes a
 * false claim by raising its incarnation, which no other agent may do.
 */
public final class OwnClaims {
    private final MutableContext local;
    private final Membership membership;

    /** Null unless this agent has entered a group, and waits to be announced. */
    private @Nullable Registration registration;

    OwnClaims(MutableContext local, Membership membership) {
        this.local = local;
        this.membership = membership;
    }

    /** Announces this agent to the group that it has entered. The queued claims concern its former group. */
    void announce(Member self) {
        ClaimQueue claims = membership.claims();
        claims.clear();
        registration = Registration.isUsed(local) ? new Registration(local, membership.settings(), claims) : null;
        if (registration == null) {
            claims.addOwn(self);
        } else {
            registration.start();
        }
    }

    boolean isRegistering() {
        return registration != null;
    }

    /** Handles the timeout of a registration. */
    public void onRegistrationTimer(long turn) {
        if (registration != null && registration.onTimeout(turn)) {
            registration = null;
        }
    }

    /** Handles a claim about this agent, and refutes it if it would override the agent's own. */
    void answer(Member claimed) {
        Member self = local.self();
        if (claimed.equals(self)) {
            registration = null; // the group has heard of this agent
        }
        boolean duplicate = isAboutDuplicate(claimed, self);
        boolean conflicts = claimed.incarnation() == self.incarnation()
                ? claimed.status() != Status.ALIVE || duplicate
                : Member.isLater(claimed.incarnation(), self.incarnation());
        if (!conflicts) {
            return;
        }
        boolean accused = claimed.status() == Status.SUSPECT || claimed.status() == Status.DEAD;
        if (accused) {
            local.connectivity().onSuspected();
            if (local.connectivity().isUnreachable()) {
                return; // it would be suspected again at once
            }
        }
        DuplicateDetector duplicates = membership.duplicatesOrNull();
        if (self.status() != Status.LEFT && (duplicates == null || duplicates.tryRefute(claimed))) {
            refute(claimed.incarnation());
            if (accused) {
                onAccusationRefuted();
            }
        }
    }

    /** Returns whether a claim is about a confirmed duplicate of this agent. Challenges any unfamiliar address. */
    private boolean isAboutDuplicate(Member claimed, Member self) {
        if (claimed.address().equals(self.address())) {
            return false;
        }
        membership.duplicates().check(claimed.address());
        return membership.duplicates().hasDuplicate();
    }

    /** Being accused suggests that this agent is slow (Lifeguard §IV-A), unless false accusations are common. */
    private void onAccusationRefuted() {
        Credibility credibility = membership.verifier().credibility();
        membership.prober().changeAwareness(credibility.isDoubtful() ? 0 : 1);
        credibility.onRefutation();
    }

    /** Overrides all claims about this agent up to an incarnation. */
    void refute(long incarnation) {
        claimAlive(local.self().aliveAfter(incarnation));
    }

    private void claimAlive(Member self) {
        local.applyClaim(self);
        membership.claims().addOwn(self);
        local.observe(new Event.Refuted(self.incarnation()));
    }

    /** Advertises another address. */
    public void moveTo(Address address) {
        if (!local.lifecycle().leaving()) {
            Member moved = local.self().at(address).aliveAfter(local.self().incarnation());
            claimAlive(moved);
            tellGroup(moved, peer -> peer.status() != Status.LEFT);
        }
    }

    /** Announces that this agent is leaving. From now on it does not count itself as live. */
    public void leave() {
        Member gone = local.self().with(Status.LEFT);
        local.applyClaim(gone);
        local.enter(Lifecycle.LEAVING);
        membership.claims().addOwn(gone);
        if (membership.extension().formsGroups()) { // they may be awaiting this agent too
            AwaitedMembers.list(local).forEach(peer -> local.send(peer.address(), new Message.Known(gone)));
        }
        AwaitedMembers.of(local).onLeaving(membership.discovery().justLeft());
        // one that is leaving too would wait for this agent's vote, and declare it dead
        tellGroup(gone, peer -> peer.status().live() || membership.discovery().mayBeLeaving(peer));
    }

    /**
     * Repeats a leave to the group's newcomers, which may have joined after it. They must list this agent to accept its
     * heartbeats while it still leads.
     */
    public void repeatLeave() {
        tellGroup(
                local.self(),
                peer -> peer.status().live() && membership.updater().hasJustArrived(peer));
    }

    /** A claim at first hand needs neither a check nor gossip. A flat swarm is too large for one agent to address. */
    private void tellGroup(Member self, Predicate<Member> recipients) {
        if (local.isInGroup()) {
            local.roster().forEach(peer -> {
                if (peer.id() != local.id() && recipients.test(peer)) {
                    local.send(peer.address(), new Message.Known(self));
                }
            });
        }
    }
}
