package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.Loss;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks the agents of one lost group or unit whether they are in this agent's tree. It is found if all of them are, or
 * have been replaced at their addresses. A former member knows the whole group, so it may also list the rest as dead.
 *
 * <p>Many agents know the same group. Each starts a round of requests at random, so that only a few do.
 */
final class LossProbe {
    /** The requests to an agent in one round, a report interval apart. */
    private static final int ATTEMPTS = 3;
    /** About this many agents start their first round in each report interval. */
    private static final int PROBERS = 4;
    /** Later rounds are this many times as rare. */
    private static final int BACKOFF = 8;

    private final AgentContext local;
    private final LocalGroups groups;
    private final long group;
    private final List<Contact> unconfirmed;
    /** Null unless this agent was a member, and knew the group until its end. */
    private final @Nullable Members members;
    /** The estimated number of agents that could run this probe. */
    private final int probers;

    /** The report intervals until the current round ends, or 0 between rounds. */
    private int remaining;

    private boolean failed;
    /** Whether an agent has responded in this round that has yet to reach the top. */
    private boolean arriving;

    /** Whether the current round started after another agent had found the group. */
    private boolean rechecks;

    private long confirmedNanos;

    private record Members(Roster roster, Configuration voters) {}

    private LossProbe(
            AgentContext local,
            LocalGroups groups,
            long group,
            List<Contact> agents,
            @Nullable Members members,
            int probers) {
        this.local = local;
        this.groups = groups;
        this.group = group;
        this.unconfirmed = new ArrayList<>(agents);
        this.members = members;
        this.probers = probers;
        this.confirmedNanos = local.nowNanos();
    }

    /** Returns the probe of a group that this agent has left, with the roster and the voters that it knew there. */
    static LossProbe ofMembers(
            AgentContext local, LocalGroups groups, long group, Roster roster, Configuration voters) {
        List<Contact> agents = new ArrayList<>();
        roster.forEach(member -> {
            if (member.status() != Status.LEFT) {
                agents.add(new Contact(member.id(), member.address()));
            }
        });
        return new LossProbe(
                local,
                groups,
                group,
                agents,
                new Members(roster, voters),
                voters.members().size());
    }

    /** Returns the probe of a group or unit of which this agent knows only the nodes. */
    static LossProbe ofNodes(AgentContext local, LocalGroups groups, Descriptor group) {
        int probers = groups.settings().spread().copies();
        for (Directory directory : groups.tree().directories()) {
            probers *= directory.level() <= Math.min(2, group.level() + 1) ? Math.max(1, directory.size()) : 1;
        }
        return new LossProbe(local, groups, group.group(), group.nodes(), null, probers);
    }

    /** A member's round goes on after another agent has found the group, because the dead must still be listed. */
    boolean isNeeded(LostGroups losses) {
        Loss loss = losses.find(group);
        return loss != null && (loss.isLost() || (members != null && remaining > 0));
    }

    /** Runs once per report interval. Returns whether the group is accounted for. */
    boolean tick(LostGroups losses) {
        unconfirmed.removeIf(this::isPeer);
        boolean ended = remaining > 0 && --remaining == 0;
        Loss loss = losses.find(group);
        if (ended && loss != null && !loss.isLost() && !rechecks) {
            rechecks = true; // the group may have just returned, and its members must not be listed as dead
            start();
            return false;
        }
        if (loss != null && (members == null ? hasAllNodes() : accountsForMembers(members, loss, ended))) {
            if (loss.isLost()) {
                losses.merge(loss.found());
            }
            return true;
        }
        failed |= ended && !arriving;
        if (remaining > 0) {
            unconfirmed.forEach(this::request);
        } else if (!unconfirmed.isEmpty() && ((ended && arriving) || isDrawn())) {
            start();
        }
        return false;
    }

    private boolean isPeer(Contact agent) {
        Member peer = local.roster().find(agent.id());
        return peer != null && peer.status() == Status.ALIVE;
    }

    private boolean isDrawn() {
        return local.random().nextInt(failed ? BACKOFF * probers : probers) < PROBERS;
    }

    /** All nodes must respond, so one request suffices until one does. */
    private void start() {
        arriving = false;
        if (members == null) {
            remaining = 1;
            request(unconfirmed.get(local.random().nextInt(unconfirmed.size())));
        } else {
            remaining = ATTEMPTS;
            unconfirmed.forEach(this::request);
        }
    }

    private void request(Contact agent) {
        Message request = TreeCodec.wrap(
                new TreeMessage.GroupRequest(groups.tree().chain().getLast().group()));
        local.send(agent.address(), request);
    }

    void onResponse(long from, Address address, boolean reachesTop) {
        if (!reachesTop) {
            arriving |= unconfirmed.stream().anyMatch(agent -> agent.id() == from);
        } else if (unconfirmed.removeIf(
                agent -> agent.id() == from || agent.address().equals(address))) {
            confirmedNanos = local.nowNanos();
            remaining = members == null ? ATTEMPTS : remaining;
        }
    }

    /** The nodes get time to learn of the loss, because they may know more of the group than this agent. */
    private boolean hasAllNodes() {
        return unconfirmed.isEmpty()
                && local.nowNanos() - confirmedNanos
                        >= groups.settings().formation().transitNanos();
    }

    /** Lists the members that have not responded as dead, unless they are so many that the group may be running. */
    private boolean accountsForMembers(Members known, Loss loss, boolean ended) {
        if (!unconfirmed.isEmpty() && (!ended || arriving)) {
            return false;
        }
        long[] voters = known.voters.members().toArray();
        long unknown = Arrays.stream(voters).filter(id -> isUnknown(known, id)).count();
        long away = unknown
                + unconfirmed.stream()
                        .filter(agent -> known.voters.contains(agent.id()))
                        .count();
        // The side of a partition that kept the top cannot tell it from a mass failure, which must not stay partial.
        boolean mayRun = away >= known.voters.quorum()
                && (loss.state() == Loss.State.SEPARATED || 3 * away > 2L * voters.length);
        if (mayRun) {
            return false;
        }
        for (Contact agent : unconfirmed) {
            Member member = known.roster.find(agent.id());
            if (member != null && local.roster().find(agent.id()) == null) {
                local.claim(member.with(Status.DEAD));
            }
        }
        if (unknown > 0) {
            groups.markMissing(group);
        }
        return true;
    }

    /** After a restart, this agent may know a voter by its id alone. */
    private boolean isUnknown(Members known, long voter) {
        return known.roster.find(voter) == null && local.roster().find(voter) == null;
    }
}
