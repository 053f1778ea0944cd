package io.murmur.hierarchical.group;

import io.murmur.hierarchical.election.Configuration;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.Directory;
import io.murmur.hierarchical.tree.Loss;
import io.murmur.hierarchical.wire.Ids;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Accounts for lost groups that will never report again, because this agent was in them when they ended. A group that
 * was split or merged is found. A unit that was split, merged or abandoned is replaced by its groups. A group that lost
 * its quorum is replaced by its unreachable members, which become dead members of this agent's present group.
 */
final class Witness {
    private static final int DEPARTURES_MAX = 16;

    /** Stale directories list an abandoned unit for as long as the partitions that caused its end. */
    private static final long UNIT_SLACK_MILLIS = 600_000;

    private final AgentContext local;
    private final ValueInterner interner;
    private final RecentGroups<Departure> departures = new RecentGroups<>(DEPARTURES_MAX);

    private sealed interface Departure {}

    private record Dissolved() implements Departure {}

    /**
     * A departure from a unit.
     *
     * @param dissolved whether it was split or merged. An abandoned unit may have carried on without this agent
     */
    private record FromUnit(long atMillis, Directory groups, boolean dissolved) implements Departure {}

    /**
     * A departure from a leaderless group.
     *
     * @param away the voters that this agent has not been in contact with since
     * @param dead the dead members that it has yet to carry into its present group
     */
    private record FromGroup(long atMillis, Ids away, int quorum, List<Member> dead) implements Departure {}

    Witness(AgentContext local, ValueInterner interner) {
        this.local = local;
        this.interner = interner;
    }

    void dissolved(long group) {
        departures.put(group, interner.intern(new Dissolved()));
    }

    void leftUnit(Directory groups, boolean dissolved) {
        departures.put(groups.unit(), new FromUnit(local.nowMillis(), groups, dissolved));
    }

    /** Records the departure from the level-0 group. Must be called while the roster is still that group's. */
    void leftGroup(long group, Configuration voters) {
        List<Member> dead = new ArrayList<>();
        local.roster().forEach(member -> {
            if (member.status() == Status.DEAD) {
                dead.add(member);
            }
        });
        departures.put(group, new FromGroup(local.nowMillis(), stillAway(voters.members()), voters.quorum(), dead));
    }

    /** Returns the groups and units that this agent may account for. */
    long[] groups() {
        return departures.groups();
    }

    /**
     * Resolves a lost group if this agent can account for it.
     *
     * @param slackMillis how long after this agent's departure from a level-0 group its loss may have been noticed.
     *     A group that is lost later had carried on without this agent
     * @return whether the group was resolved although some members are neither back nor listed as dead
     */
    boolean resolve(Loss loss, LostGroups losses, long slackMillis) {
        switch (departures.get(loss.group())) {
            case Dissolved _ -> losses.merge(loss.found());
            case FromUnit left
            when accountsFor(left, loss, slackMillis) -> {
                replace(loss, left, losses);
                losses.merge(loss.found());
            }
            case FromGroup left
            when loss.atMillis() <= left.atMillis + slackMillis -> {
                return resolve(loss, left, losses);
            }
            case null, default -> {}
        }
        return false;
    }

    /**
     * A unit that falls silent long after this agent abandoned it was reporting meanwhile, with groups that this agent
     * does not know. The slack is doubled because the parent may first have to elect a leader.
     */
    private static boolean accountsFor(FromUnit left, Loss loss, long slackMillis) {
        long limitMillis = loss.state() == Loss.State.SILENT ? 2 * slackMillis : UNIT_SLACK_MILLIS;
        return left.dissolved || loss.atMillis() <= left.atMillis + limitMillis;
    }

    /** The groups count as lost since this agent last knew of them, so that their own witnesses are in time. */
    private static void replace(Loss unit, FromUnit left, LostGroups losses) {
        Directory groups = left.groups;
        long sinceMillis = Math.min(unit.atMillis(), left.atMillis);
        for (int i = 0; i < groups.size(); i++) {
            Descriptor group = groups.at(i);
            if (!losses.isGone(group.group())) {
                losses.merge(new Loss(group.group(), unit.state(), sinceMillis, group.node(0)));
            }
        }
    }

    /** On what may be the smaller side of a partition, a group stays lost while it may have a quorum elsewhere. */
    private boolean resolve(Loss loss, FromGroup left, LostGroups losses) {
        left.dead.stream()
                .filter(member -> local.roster().find(member.id()) == null)
                .forEach(local::claim);
        Ids away = stillAway(left.away);
        departures.put(loss.group(), new FromGroup(left.atMillis, away, left.quorum, List.of()));
        if (loss.state() == Loss.State.SEPARATED && away.size() >= left.quorum) {
            return false;
        }
        losses.merge(loss.found());
        return Arrays.stream(away.toArray())
                .anyMatch(id ->
                        local.roster().find(id) == null && left.dead.stream().noneMatch(member -> member.id() == id));
    }

    private Ids stillAway(Ids members) {
        return Ids.of(Arrays.stream(members.toArray())
                .filter(id -> {
                    Member member = local.roster().find(id);
                    return member == null || member.status() == Status.DEAD;
                })
                .toArray());
    }
}
