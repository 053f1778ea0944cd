package io.murmur.hierarchical.join;

import io.murmur.hierarchical.election.Configuration;
import io.murmur.hierarchical.group.HierarchySettings;
import io.murmur.hierarchical.group.LocalGroup;
import io.murmur.hierarchical.group.LocalGroups;
import io.murmur.hierarchical.tree.Contact;
import io.murmur.hierarchical.wire.Ids;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.wire.Message;

/**
 * How an agent starts that was given no place in a tree. There are three ways into a first group:
 *
 * <ul>
 *   <li>Resume: if the host kept a group, the agent is a member of it again at once. It waits there for a leader. If
 *       the group has ended, members that know so tell it. If it hears of no leader for long, it gives the group up.
 *   <li>Join: an agent with seeds asks them for a group, and becomes a member of the first that answers.
 *   <li>Found: an agent without seeds founds the first group at once. If all agents have seeds, one that others ask
 *       founds it after a while, unless one of its own seeds with a lower id also looks for the swarm. If two found a
 *       group all the same, their trees merge later. An agent whose configuration names no other agent, or no longer
 *       does, also founds one when its search times out.
 * </ul>
 */
public final class Startup {
    /** An agent looks for a group for this many times the time between reports before it founds one. */
    private static final int SEARCH_REPORTS = 2;
    /** An agent gives its old group up after this many times the time after which others may take it in. */
    private static final int RESUME_TIMES = 6;

    private final AgentContext local;
    private final HierarchySettings settings;
    private final LocalGroups groups;
    private final GroupMoves moves;

    /** The agent is in the group that its host kept, and has not heard of a leader there. */
    private boolean resumes;
    /** The agent started without a group, or gave its old one up. */
    private boolean searches;
    /** When the agent last heard of a swarm, or began to look for one. */
    private long sinceNanos;
    /** When the agent last left it to a seed to found the first group. */
    private long yieldedNanos = Long.MIN_VALUE / 2;
    /** Whether others look for the swarm through this agent. */
    private boolean asked;

    public Startup(AgentContext local, HierarchySettings settings, LocalGroups groups, GroupMoves moves) {
        this.local = local;
        this.settings = settings;
        this.groups = groups;
        this.moves = moves;
    }

    /** Resumes the group that the host kept, or begins to look for one. */
    public void begin() {
        long kept = groups.store().group();
        if (kept == 0) {
            search();
        } else {
            resumes = true;
            groups.join(kept, Configuration.NONE);
        }
    }

    private void search() {
        searches = true;
        sinceNanos = local.nowNanos();
        if (local.lifecycle() == Lifecycle.READY) { // it has no seeds, so nobody could answer
            found();
        }
    }

    private void found() {
        long group = SplitMix64.next(local.id() ^ local.random().nextLong()) | 1;
        groups.join(group, Configuration.founding(Ids.of(local.id())));
    }

    /**
     * Takes the question of an agent that looks for the swarm, while this one has no group. Asks back if that one has a
     * group.
     */
    public void asked(Contact by, long group, Reply reply) {
        if (searches) {
            asked = true;
            if (moves.seeds().contains(by.address()) && Long.compareUnsigned(by.id(), local.id()) < 0) {
                yieldedNanos = local.nowNanos();
            }
        }
        if (group != 0 && local.lifecycle() == Lifecycle.JOINING) {
            reply.say(new Message.Join(local.self()));
        }
    }

    /** Waits anew, since somebody knows of a swarm. */
    public void heard() {
        sinceNanos = local.nowNanos();
    }

    /** Returns whether nobody should join this agent's group, because the group may have ended. */
    public boolean hides() {
        return resumes && isLeaderlessFor(1);
    }

    /**
     * Does what is due. Returns whether the start is over: the agent has a group, and waits for no leader of an old
     * one.
     */
    public boolean tick() {
        if (resumes) {
            resume();
        } else if (searches && local.group() == 0) {
            foundIfNobodyElseDoes();
        }
        return !resumes && local.group() != 0;
    }

    private void resume() {
        LocalGroup membership = groups.at(0);
        if (membership != null && membership.leads() && local.lifecycle() == Lifecycle.JOINING) {
            local.enter(Lifecycle.READY); // a leader has no mates to wait for
        }
        if (membership == null || membership.isLed()) {
            resumes = false;
        } else if (isLeaderlessFor(RESUME_TIMES)) {
            resumes = false;
            local.enter(moves.giveUp() ? Lifecycle.JOINING : Lifecycle.READY);
            search();
        }
    }

    private boolean isLeaderlessFor(int times) {
        LocalGroup membership = groups.at(0);
        return membership != null
                && membership.leaderlessNanos() > times * settings.formation().orphanNanos();
    }

    private void foundIfNobodyElseDoes() {
        long beforeNanos =
                local.nowNanos() - SEARCH_REPORTS * settings.formation().reportNanos();
        boolean timedOut = !moves.seedRequired()
                && local.nowNanos() - sinceNanos >= settings.formation().orphanNanos();
        boolean looks = (asked || timedOut) && local.lifecycle() == Lifecycle.JOINING;
        if (looks && sinceNanos <= beforeNanos && yieldedNanos <= beforeNanos) {
            found();
            local.enter(Lifecycle.READY);
        }
    }
}
