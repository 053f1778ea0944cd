package io.murmur.hierarchical.agent;

import io.murmur.hierarchical.query.gather.Gather;
import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.hierarchical.query.gather.question.Page;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;

/**
 * A search of the whole tree for a group's dead members. One that has returned at a new address, and in another group,
 * responds to nothing that its former group sends.
 */
final class StrayMembers {
    /** The mean report intervals between two searches of the whole swarm, if every group has dead members. */
    private static final int INTERVALS = 2;

    /** The same for one group, at least. */
    private static final int GROUP_INTERVALS = 5;

    /** In a larger tree only leaders search. */
    private static final int RECHECKED_GROUPS_MAX = 1_024;

    private static final long WITHIN_NANOS = 4_000_000_000L;

    private final AgentContext local;
    private final Gather.Pending<Page<MemberQuery.Row>> pending;

    StrayMembers(AgentContext local, Gather gather) {
        List<Long> dead = new ArrayList<>();
        local.roster().forEach(member -> {
            if (member.isAbsent()) {
                dead.add(member.id());
            }
        });
        while (dead.size() > MemberFilter.IDS_MAX) {
            dead.remove(local.random().nextInt(dead.size()));
        }
        MemberFilter filter = new MemberFilter(Zone.NONE, List.of(), "", dead, MemberFilter.Liveness.LIVE);
        this.local = local;
        this.pending = gather.start(0, new MemberQuery(filter, 0, MemberFilter.IDS_MAX), WITHIN_NANOS);
    }

    /** Draws whether this agent searches in this report interval. An unknown unit counts as full. */
    static boolean isDue(AgentContext local, LocalGroups groups, int reach) {
        LocalGroup own = groups.at(0);
        if (local.roster().dead() == 0 || reach < Math.max(1, groups.tree().top()) || own == null || !own.isLed()) {
            return false;
        }
        double intervals = INTERVALS;
        for (int level = 1; level <= groups.tree().top(); level++) {
            intervals *= groups.size(level) == 0 ? groups.settings().formation().groupMax() : groups.size(level);
        }
        return (intervals <= INTERVALS * RECHECKED_GROUPS_MAX && groups.rechecksDead())
                || (own.leads() && local.random().nextDouble() * Math.max(GROUP_INTERVALS, intervals) < 1);
    }

    /** Marks those as left that were found. Returns false while the search is running. */
    boolean finish() {
        Gathered<Page<MemberQuery.Row>> result = pending.result();
        if (result == null) {
            return false;
        }
        for (MemberQuery.Row row : result.answer().rows()) {
            Member known = local.roster().find(row.member().id());
            if (known == null || known.status() != Status.DEAD || row.group() == local.group()) {
                continue;
            }
            if (row.member().overrides(known)) {
                local.claim(known.with(Status.LEFT));
            } else {
                // Either the row is stale, or the member could not save its incarnation. Only its response shows which.
                DatagramWriter datagram = local.open(row.member().address(), Scope.SWARM);
                datagram.write(new Message.Ping(0, known.id()));
                local.send(row.member().address(), datagram);
            }
        }
        return true;
    }
}
