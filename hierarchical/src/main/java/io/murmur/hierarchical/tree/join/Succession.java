package io.murmur.hierarchical.tree.join;

import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Message;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Chooses who founds the successor of a group that can elect no leader, because too many voters have left. The
 * remaining members ask the live one with the lowest id to let them join. It founds the group once a majority of them
 * have, so that only one side of a partition does.
 *
 * <p>The group cannot lower its own quorum instead: voters that left may restart with their configuration.
 */
final class Succession {
    private final AgentContext local;
    private final LocalGroups groups;
    private final long group;
    private final long startedNanos;

    /** The remaining members that have not asked this agent. Dead ones count, because they may be partitioned. */
    private final Set<Long> silent = new LinkedHashSet<>();

    private final int remaining;
    /** Stays the same when it leaves the group, which it does by founding the next. */
    private Member founder;

    Succession(AgentContext local, LocalGroups groups, LocalGroup membership) {
        this.local = local;
        this.groups = groups;
        this.group = membership.group();
        this.startedNanos = local.nowNanos();
        this.founder = local.self();
        for (long voter : membership.election().configuration().members().toArray()) {
            silent.add(voter);
        }
        local.roster().forEach(this::consider);
        this.remaining = silent.size();
        silent.remove(local.id());
    }

    private void consider(Member member) {
        if (member.isGone() || (member.ephemeral() && local.roster().isMixed())) {
            silent.remove(member.id());
        } else if (member.status().live()) {
            silent.add(member.id());
            boolean yields = founder.ephemeral() && !member.ephemeral();
            founder = yields || Long.compareUnsigned(member.id(), founder.id()) < 0 ? member : founder;
        }
    }

    /** Returns false if the choice is for another group, or has had its time. */
    boolean isOf(LocalGroup membership) {
        return membership.group() == group
                && local.nowNanos() - startedNanos
                        < groups.settings().formation().orphanNanos();
    }

    boolean isFounder(long agent) {
        return founder.id() == agent;
    }

    void onRequest(long member) {
        silent.remove(member);
    }

    /** Runs once per report interval. Returns whether this agent is to found the successor now. */
    boolean tick() {
        if (founder.id() != local.id()) {
            local.send(founder.address(), new Message.Join(local.self()));
            return false;
        }
        // Voters that are still leaving can elect a leader, which must not act for the swarm beside the founder.
        FormationSettings formation = groups.settings().formation();
        long waitNanos = groups.tree().top() == 0 ? formation.vanishedNanos() : formation.reportNanos() * 3 / 2;
        return 2 * silent.size() < remaining && local.nowNanos() - startedNanos >= waitNanos;
    }
}
