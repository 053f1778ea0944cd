package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks the nodes of a lost group or unit whether they are in this agent's tree. It is found if all of them are, or have
 * been replaced at their addresses.
 *
 * <p>Many agents know the same nodes. Each starts a round of requests at random, so that only a few do.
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
    private final List<Contact> unconfirmed;

    /** The estimated number of agents that could run this probe. */
    private int probers;

    /** The report intervals until the current round ends, or 0 between rounds. */
    private int remaining;

    private boolean failed;

    /** Whether an agent has responded in this round that has yet to reach the top. */
    private boolean arriving;

    private long confirmedNanos;

    LossProbe(AgentContext local, LocalGroups groups, Descriptor group) {
        this.local = local;
        this.groups = groups;
        this.unconfirmed = new ArrayList<>(group.nodes());
        this.confirmedNanos = local.nowNanos();
        this.probers = groups.settings().spread().copies();
        for (Directory directory : groups.tree().directories()) {
            probers *= directory.level() <= Math.min(2, group.level() + 1) ? Math.max(1, directory.size()) : 1;
        }
    }

    /** Runs once per report interval. Returns whether the group is accounted for. */
    boolean tick() {
        unconfirmed.removeIf(this::isPeer);
        if (unconfirmed.isEmpty()) {
            // the nodes get time to learn of the loss, because they may know more of the group than this agent
            return local.nowNanos() - confirmedNanos
                    >= groups.settings().formation().transitNanos();
        }
        boolean ended = remaining > 0 && --remaining == 0;
        failed |= ended && !arriving;
        if (remaining > 0) {
            unconfirmed.forEach(this::request);
        } else if ((ended && arriving) || local.random().nextInt(failed ? BACKOFF * probers : probers) < PROBERS) {
            start();
        }
        return false;
    }

    private boolean isPeer(Contact agent) {
        Member peer = local.roster().find(agent.id());
        return peer != null && peer.status() == Status.ALIVE;
    }

    /** All nodes must respond, so one request suffices until one does. */
    private void start() {
        arriving = false;
        remaining = 1;
        request(unconfirmed.get(local.random().nextInt(unconfirmed.size())));
    }

    private void request(Contact agent) {
        Message request = TreeCodec.wrap(
                new TreeMessage.GroupRequest(groups.tree().chain().getLast().group()));
        local.send(agent.address(), request);
    }

    /** Handles a response. An agent that names no leader is still cut off, so the probe waits for it. */
    void onResponse(long from, Address address, boolean reachesTop) {
        if (!reachesTop) {
            arriving |= unconfirmed.stream().anyMatch(agent -> agent.id() == from);
        } else if (unconfirmed.removeIf(
                agent -> agent.id() == from || agent.address().equals(address))) {
            confirmedNanos = local.nowNanos();
            remaining = ATTEMPTS;
        }
    }
}
