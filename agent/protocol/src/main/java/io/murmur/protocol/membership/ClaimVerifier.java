package io.murmur.protocol.membership;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.SendBudget;
import io.murmur.protocol.membership.Check.Kind;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.Message.Update;
import org.jspecify.annotations.Nullable;

/**
 * Verifies by this agent's own probes every claim that would remove or move a member. A claim is not gossiped until it
 * is verified, so a lie reaches only the agents that the liar sends it to. The exception is a suspicion, which the
 * suspect refutes long before the other members probe it.
 */
final class ClaimVerifier {
    /** Incarnations wrap around, so unchecked leaps could form a cycle of claims that override each other for ever. */
    private static final long LEAP_MAX = 1L << 32;

    private static final int PINGS_MAX = 8;

    private final AgentContext local;
    private final MembershipSettings settings;
    private final Membership membership;
    private final CheckQueue checks;
    private final Credibility credibility;
    /** The group that the open checks of claims belong to. */
    private long group;

    /** When a ping or an ack last arrived. */
    private long heardNanos;

    ClaimVerifier(AgentContext local, MembershipSettings settings, Membership membership) {
        this.local = local;
        this.settings = settings;
        this.membership = membership;
        this.checks = new CheckQueue(local, membership.prober());
        this.credibility = new Credibility(local, settings);
        this.group = local.group();
        this.heardNanos = local.nowNanos();
    }

    Credibility credibility() {
        return credibility;
    }

    CheckQueue checks() {
        return checks;
    }

    /** Records a ping or an ack, which shows that this agent's link works. */
    void onHeard() {
        heardNanos = local.nowNanos();
    }

    boolean hasHeardSince(long nanos) {
        return heardNanos > nanos;
    }

    // --- claims ----------------------------------------------------------------------------------------------------

    /** Returns whether a claim overrides the current one, and is more than a refutation or a restart in place. */
    static boolean isRisky(Member claimed, Member current) {
        return claimed.overrides(current)
                && (claimed.status() != Status.ALIVE || leaps(claimed, current) || moves(claimed, current));
    }

    /** A change of kind counts, or a third party could make a lasting member ephemeral, for which nobody waits. */
    private static boolean leaps(Member claimed, Member current) {
        return ((claimed.incarnation() - current.incarnation()) & Long.MAX_VALUE) > LEAP_MAX
                || claimed.ephemeral() != current.ephemeral();
    }

    private static boolean moves(Member claimed, Member current) {
        return claimed.incarnation() != current.incarnation()
                && !claimed.address().equals(current.address());
    }

    /** Handles a third party's risky claim. An accusation never moves or renames a member. */
    void verify(Update update, Member current, long sender) {
        Member claimed = update.member();
        boolean leaps = leaps(claimed, current);
        if (leaps && claimed.status() == Status.SUSPECT) {
            return; // if it is true, a dead claim follows
        }
        Member accused = current.with((leaps ? current : claimed).incarnation(), claimed.status());
        if (claimed.status().live() && (leaps || moves(claimed, current))) {
            if (!claimed.address().equals(local.self().address())) {
                open(Kind.PRESENCE, Update.by(claimed.id(), claimed.with(Status.ALIVE)), sender);
            }
        } else if (accused.overrides(current)) {
            onAccusation(update.about(accused), current, sender);
        }
    }

    private void onAccusation(Update update, Member current, long sender) {
        Member claim = update.member();
        boolean live = current.status().live();
        boolean dead = claim.status() == Status.DEAD;
        boolean left = claim.status() == Status.LEFT;
        if (dead && live && claim.ephemeral() && !credibility.doubts(sender)) {
            open(Kind.DEPARTURE, update, sender); // another timeout would let the dead pile up
            return;
        }
        if (dead && live && claim.incarnation() == current.incarnation() && confirmFully(claim.id())) {
            return;
        }
        if ((left && live) || (dead && current.status() == Status.LEFT)) {
            open(Kind.DEPARTURE, update, sender);
        } else if (live && (dead || credibility.doubts(sender))) {
            open(Kind.ACCUSATION, update, sender);
        } else {
            membership.apply(update, true);
        }
    }

    /** Queues a check, unless the queue is full or the sender is ignored. Gossip and synchronisation repeat a claim. */
    void open(Kind kind, Update update, long sender) {
        dropChecksOfFormerGroup();
        Check check = new Check(kind, update, sender, local.nowNanos());
        if (!credibility.ignores(sender) && checks.accepts(check)) {
            check.probeNanos += kind == Kind.PRESENCE ? random(presenceWindowNanos()) : 0;
            Member current = local.roster().find(check.claim.id());
            check.carried = current == null || deservesRefutation(check, current) ? check.claim : current;
            checks.add(check);
        }
    }

    /**
     * Returns whether the ping carries the claim. A refutation corrects the honest members that hold the claim, but all
     * must gossip it, so a probable lie gets none. An honest accuser's own suspicion always does.
     */
    private boolean deservesRefutation(Check check, Member current) {
        if (check.kind == Kind.PRESENCE) {
            return moves(check.claim, current);
        }
        boolean ownSuspicion = check.claim.status() == Status.SUSPECT && check.update.author() == check.sender;
        return ownSuspicion ? !credibility.distrusts(check.sender) : !credibility.doubts(check.sender);
    }

    /**
     * Returns the time in which a member can respond to a ping from every other with half of its budget. Every member
     * checks a new address, and pings beyond that budget would go unanswered.
     */
    private long presenceWindowNanos() {
        SendBudget budget = local.limiter().budget();
        return 2 * budget.intervalNanos() * local.roster().live() / budget.datagramsMax();
    }

    private long random(long boundNanos) {
        return (long) (local.random().nextDouble() * boundNanos);
    }

    private void dropChecksOfFormerGroup() {
        if (group != local.group()) {
            group = local.group();
            checks.retainSuspicionsIn(local.roster());
        }
    }

    /** Compares what a member claims about itself with what others have claimed about it. */
    void onOwnClaim(Member own) {
        for (Check check : checks.about(own.id())) {
            if (check.claim.equals(own)) {
                check.asserted = true;
            } else if (check.kind == Kind.PRESENCE) {
                checks.remove(check);
                if (!check.claim.address().equals(own.address())) {
                    strike(check, Refusal.ADDRESS);
                }
            } else if (check.kind != Kind.SUSPICION && own.status() == Status.ALIVE) {
                checks.remove(check);
                credibility.onRefutation();
                strike(check, Refusal.ACCUSATION);
            }
        }
    }

    /** A few false claims are normal after a restart or a partition, and are not reported. */
    private void strike(Check check, Refusal reason) {
        if (credibility.strike(check.sender)) {
            local.refuse(check.sender, reason);
        }
    }

    /** Closes the checks that a change of the roster has made obsolete. */
    void onApplied(Member member) {
        for (Check check : checks.about(member.id())) {
            if (!check.claim.overrides(member)) {
                checks.remove(check);
                if (member.status() == Status.ALIVE && check.kind != Kind.PRESENCE) {
                    credibility.onRefutation();
                }
            }
        }
    }

    // --- suspicions ------------------------------------------------------------------------------------------------

    /** Starts the timeout of a member that has just become a suspect. */
    void suspect(Update accusation) {
        boolean isNew = membership.updater().hasJustArrived(accusation.member());
        Suspicion suspicion = new Suspicion(accusation, isNew, local, settings);
        suspicion.probeNanos = probeNanos(suspicion);
        checks.add(suspicion);
    }

    /** Adds a confirmation for a suspect. Returns false if this accuser was already counted, or if there are enough. */
    boolean confirm(long id, long accuser) {
        Suspicion suspicion = checks.suspicion(id);
        if (suspicion == null || !suspicion.confirm(accuser)) {
            return false;
        }
        bringForward(suspicion);
        return true;
    }

    /** Reduces a suspect's timeout to the minimum. Returns false if the member is not a suspect. */
    private boolean confirmFully(long id) {
        Suspicion suspicion = checks.suspicion(id);
        if (suspicion != null && suspicion.confirmFully()) {
            bringForward(suspicion);
        }
        return suspicion != null;
    }

    private void bringForward(Suspicion suspicion) {
        suspicion.probeNanos = Math.min(suspicion.probeNanos, probeNanos(suspicion));
        checks.schedule(suspicion);
    }

    /**
     * Returns when to start probing a suspect: as late as possible without delaying the verdict, with jitter. A live
     * suspect has refuted by then, so one false suspicion does not make the whole swarm probe it.
     */
    private long probeNanos(Suspicion suspicion) {
        long probeNanos = 2 * local.memberTimeoutNanos(settings.probeTimeoutNanos());
        int expected = witnessesNeeded(suspicion) + membership.prober().awareness();
        return suspicion.deadlineNanos() - expected * probeNanos - random(settings.probeTimeoutNanos());
    }

    // --- probes ----------------------------------------------------------------------------------------------------

    /** Handles the end of a check's probe that was acknowledged, by the member itself or through a relay. */
    void onAck(Check check, boolean direct) {
        check.probing = false;
        dropChecksOfFormerGroup();
        if (check instanceof Suspicion suspicion && suspicion.isCurrent(local.roster())) {
            suspicion.onAck(direct);
            suspicion.probeNanos = local.nowNanos() + (direct ? settings.probeIntervalNanos() / 2 : 0);
        } else if (checks.remove(check) && direct && (check.kind == Kind.PRESENCE || isOwnLeave(check))) {
            membership.apply(check.update, true);
        } else if (direct && local.isInGroup() && check.kind == Kind.DEPARTURE && check.claim.status() == Status.DEAD) {
            referToAccuser(check);
        }
        advance();
    }

    private static boolean isOwnLeave(Check check) {
        return check.asserted && check.claim.status() == Status.LEFT;
    }

    /** A member of another group refutes nothing in this one, so its accuser must see for itself. */
    private void referToAccuser(Check check) {
        Member accuser = local.roster().find(check.sender);
        if (accuser != null) {
            Member accused = check.claim;
            local.send(accuser.address(), new Message.PingRequest(Probe.REFERRAL, accused.id(), accused.address()));
        }
    }

    /** Handles the end of a check's probe that failed. It counts only if the send budget allowed its pings. */
    void onFailure(Check check, Probe probe) {
        check.probing = false;
        if (!probe.throttled) {
            check.failures++;
            check.witnessed += isWitnessed(check, probe) ? 1 : 0;
            check.unresponsive = check.kind == Kind.ACCUSATION || check.kind == Kind.PRESENCE || isProven(check);
        }
        advance();
    }

    /** Returns whether something shows that the probe did not fail by this agent's own fault. */
    private boolean isWitnessed(Check check, Probe probe) {
        if (check.singlePing) {
            return hasHeardSince(probe.startNanos - settings.probeIntervalNanos());
        }
        return probe.relays.length == 0 ? check.usesRelays() : probe.nacks() > 0;
    }

    /** Without a nack, this agent or its relays may be overloaded, so it takes more failures. */
    private boolean isProven(Check check) {
        int needed = witnessesNeeded(check);
        return check.witnessed >= needed
                || check.failures > needed + membership.prober().awareness();
    }

    /**
     * A liar can have many members probed, so that some probes fail by packet loss alone. A second one rules that out.
     * A single ping is lost more easily, and refutations indicate how much is lost.
     */
    private int witnessesNeeded(Check check) {
        if (check.singlePing && credibility.hasRefutations()) {
            return credibility.isDoubtful() ? PINGS_MAX : PINGS_MAX / 2;
        }
        return (check.kind == Kind.DEPARTURE && !check.claim.ephemeral()) || credibility.hasRefutations() ? 2 : 1;
    }

    void onTimer(long turn) {
        if (checks.isDue(turn)) {
            advance();
        }
    }

    private void advance() {
        dropChecksOfFormerGroup();
        for (Check check : checks.advance()) {
            Member current = local.roster().find(check.claim.id());
            switch (check.kind) {
                case SUSPICION -> {
                    if (check.claim.equals(current)) {
                        membership.apply(Update.by(local.id(), verdict(check.claim)), true);
                    }
                }
                case ACCUSATION -> adopt(check, current);
                case DEPARTURE -> {
                    if (current == null || current.address().equals(check.claim.address())) {
                        membership.apply(check.update, true);
                    }
                }
                case PRESENCE -> strike(check, Refusal.ADDRESS);
            }
        }
    }

    /** Returns the claim that a suspect is dead, unless a claim that it has left still awaits its check. */
    private Member verdict(Member suspect) {
        for (Check check : checks.about(suspect.id())) {
            if (check.claim.status() == Status.LEFT) {
                return check.claim;
            }
        }
        return suspect.with(Status.DEAD);
    }

    /** Suspects an accused member that failed a direct probe. */
    private void adopt(Check check, @Nullable Member current) {
        if (current == null || !current.status().live()) {
            return;
        }
        Member suspect = current.with(check.claim.incarnation(), Status.SUSPECT);
        membership.apply(Update.by(local.id(), suspect), true);
        if (check.claim.status() == Status.DEAD) {
            confirmFully(suspect.id());
        } else {
            confirm(suspect.id(), check.update.author());
        }
    }
}
