package io.murmur.hierarchical.tree.top;

import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.hierarchical.tree.group.KnownTerm;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.protocol.host.AgentContext;

/** The duties of the top group's leader: it drops a level that has a single group, and keeps its term the highest. */
final class TopDuties {
    private final AgentContext local;
    private final LocalGroups groups;
    private final FormationSettings settings;
    private final KnownTerm known;
    /** The top unit that this agent leads and that has a single group, or 0. */
    private long single;

    private long singleSinceNanos;
    /** Since when this agent has led a tree of one group that the swarm's term does not name. */
    private long aloneSinceNanos = Long.MAX_VALUE;

    TopDuties(AgentContext local, LocalGroups groups, FormationSettings settings) {
        this.local = local;
        this.groups = groups;
        this.settings = settings;
        this.known = new KnownTerm(local, groups);
    }

    void tick() {
        LocalGroup top = known.top();
        if (top == null || !top.holdsLease() || top.isRetired()) {
            single = 0;
            aloneSinceNanos = Long.MAX_VALUE;
        } else if (isSingleForLong(top)) {
            groups.dropTop();
            single = 0;
        } else if (!known.isCurrent(top) && !maySeekItsUnit()) {
            groups.absences().former().giveUp();
            known.raise(top);
        }
    }

    /** The delay lets the groups of a new unit report, and a group return from a short outage. */
    private boolean isSingleForLong(LocalGroup top) {
        LocalGroup below = groups.at(top.level() - 1);
        if (below == null || !below.holdsLease() || groups.size(top.level()) > 1) {
            single = 0;
        } else if (single != top.group()) {
            single = top.group();
            singleSinceNanos = local.nowNanos();
        }
        return single != 0 && local.nowNanos() - singleSinceNanos > settings.orphanNanos();
    }

    /**
     * Returns whether the group may be part of a tree that this agent has yet to find. It
     * would then be a second leader of the swarm.
     */
    private boolean maySeekItsUnit() {
        if (!groups.mayBeDetached()) {
            return false;
        }
        aloneSinceNanos = Math.min(aloneSinceNanos, local.nowNanos());
        return local.nowNanos() - aloneSinceNanos < settings.orphanNanos();
    }
}
