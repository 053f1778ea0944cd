package io.murmur.protocol.membership;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.Message.Update;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies claims about other members to the roster, in SWIM's order: the later incarnation wins, then the more severe
 * status. It trusts them, so they must be harmless, verified, or this agent's own. Each change is reported to the host,
 * to gossip, and to the parts of membership that depend on it.
 */
final class RosterUpdater {
    /** The largest roster to whose members the registrar sends the deaths of ephemeral members directly. */
    private static final int ANNOUNCED_MAX = 256;

    private final MutableContext local;
    private final Membership membership;

    /** Null until a member joins or returns. */
    private @Nullable RecentArrivals recent;

    RosterUpdater(MutableContext local, Membership membership) {
        this.local = local;
        this.membership = membership;
    }

    /**
     * Applies a claim if it is new.
     *
     * @param current the roster's entry for that member
     * @param isGossip whether the claim is news to pass on, rather than an entry of a roster
     */
    void apply(Update update, @Nullable Member current, boolean isGossip) {
        Member claimed = update.member();
        if (current == null) {
            if (isWorthListing(update) && membership.hasRoom()) {
                change(update, null, isGossip && claimed.status().live());
            }
        } else if (claimed.overrides(current)) {
            change(update, current.status(), isGossip || mustSpread(update));
        } else if (claimed.incarnation() == current.incarnation()
                && !claimed.address().equals(current.address())) {
            // a notification is such a claim, so without the pause two agents could exchange them for ever
            membership.duplicates().warn(current, claimed, membership.settings().probeIntervalNanos());
        } else if (claimed.status() == Status.SUSPECT && claimed.incarnation() == current.incarnation()) {
            confirm(update);
        } else if (claimed.status() == Status.DEAD && current.status() == Status.LEFT) {
            membership.claims().requeue(current); // otherwise members that missed the leave would keep waiting for it
        }
    }

    private boolean isWorthListing(Update update) {
        return update.member().status().live()
                || membership.replaces(update.member())
                || DepartedMembers.isRecentDeath(update, local.wallMillis(), membership.settings());
    }

    /** Bad news spreads even from a roster, except a leave that the member announces to all by itself. */
    private static boolean mustSpread(Update update) {
        return switch (update.member().status()) {
            case ALIVE -> false;
            case SUSPECT, DEAD -> true;
            case LEFT -> update.author() != update.member().id();
        };
    }

    /** Suspects a member that failed this agent's own probe. */
    void suspect(Member target) {
        Member current = local.roster().find(target.id());
        if (current == null || !current.status().live() || current.incarnation() != target.incarnation()) {
            return;
        }
        Update suspicion = Update.by(local.id(), current.with(Status.SUSPECT));
        if (current.status() == Status.SUSPECT) {
            confirm(suspicion);
        } else {
            change(suspicion, current.status(), true);
        }
    }

    /** Counts a confirmation. In a mass failure it is not gossiped, which would multiply the claims in flight. */
    private void confirm(Update suspicion) {
        ClaimVerifier verifier = membership.verifier();
        if (verifier.confirm(suspicion.member().id(), suspicion.author())
                && !verifier.checks().isCrowded()) {
            membership.claims().add(suspicion);
        }
    }

    /**
     * Changes the roster unconditionally.
     *
     * @param before the member's status so far, or null if it is unlisted
     * @param spreads whether to gossip the change
     */
    void change(Update update, @Nullable Status before, boolean spreads) {
        boolean replaced = membership.replaces(update.member());
        Update applied =
                normalised(replaced ? Update.by(local.id(), update.member().with(Status.LEFT)) : update);
        Member member = applied.member();
        local.applyClaim(member);
        local.observe(new Event.MemberChanged(member, before));
        if (member.status() == Status.ALIVE && (before == null || !before.live())) {
            onArrival(member);
        } else if (member.status() == Status.ALIVE && recent != null && hasJustArrived(member)) {
            recent.add(member.id(), local.nowNanos()); // it has refuted a suspicion, so it may still stall
        }
        if (spreads && before == null && member.status() == Status.ALIVE) {
            membership.claims().addJoin(applied);
        } else if (spreads || replaced) {
            membership.claims().add(applied);
        }
        if (announcesDeathOf(member)) {
            membership.arrivals().add(member);
        }
        onChanged(member, member.status() == Status.DEAD ? applied.deathMillis() : local.wallMillis());
        if (before == Status.DEAD && member.status().live()) {
            membership.rosters().onRevived();
        } else if (before == null && member.isAbsent()) {
            membership.discovery().onDeadInherited();
            membership.extension().onDeadInherited();
        }
        if (member.status() == Status.SUSPECT) {
            startSuspicion(applied);
        }
    }

    /**
     * Returns a claim as it is kept and forwarded, with the shared copy of its member. A time of death that is unknown
     * counts as now. So does one in the future, or it would hold tombstones back for longer.
     */
    private Update normalised(Update update) {
        Member member = local.tools().members().apply(update.member());
        if (member.status() != Status.DEAD) {
            return update.about(member);
        }
        long nowMillis = local.wallMillis();
        boolean known = DepartedMembers.isRecentDeath(update, nowMillis, membership.settings());
        return Update.diedAt(known ? Math.min(update.deathMillis(), nowMillis) : nowMillis, member);
    }

    /** Gossip alone is too slow: it has no budget for the many deaths of ephemeral members, and goes to the dead. */
    private boolean announcesDeathOf(Member member) {
        return member.status() == Status.DEAD
                && member.ephemeral()
                && local.roster().live() <= ANNOUNCED_MAX
                && local.roster().isFirstLasting(local.id());
    }

    /** A few probes at once bring the confirmations that shorten the timeout. Probes by all would flood the suspect. */
    private void startSuspicion(Update suspicion) {
        ClaimVerifier verifier = membership.verifier();
        verifier.suspect(suspicion);
        int live = local.roster().live();
        boolean eager =
                local.random().nextDouble() * live < membership.settings().eagerProbes();
        if (suspicion.author() != local.id() && eager && !verifier.checks().isCrowded()) {
            membership.prober().probeEagerly(suspicion.member());
        }
    }

    /** Adds unlisted, alive members, which are in the order of their ids. The roster changes once for all of them. */
    void addAll(List<Member> members) {
        local.roster(local.roster().withNew(members));
        for (Member member : members) {
            local.observe(new Event.MemberChanged(member, null));
            onArrival(member);
            onChanged(member, local.wallMillis());
        }
    }

    private void onChanged(Member member, long sinceMillis) {
        ClaimVerifier verifier = membership.verifierOrNull();
        if (verifier != null) {
            verifier.onApplied(member);
        }
        membership.discovery().onClaim(member, sinceMillis);
    }

    /** Records a member that has joined or returned. Those that a starting agent finds were there before it. */
    private void onArrival(Member member) {
        local.onArrival();
        if (!membership.isStarting()) {
            recent = recent == null ? new RecentArrivals() : recent;
            recent.add(member.id(), local.nowNanos());
        }
    }

    boolean hasJustArrived(Member member) {
        return recent != null && recent.contains(member.id(), local.nowNanos());
    }
}
