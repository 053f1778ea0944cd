package io.murmur.hierarchical.agent;

import io.murmur.crdt.MergingExtension;
import io.murmur.hierarchical.query.gather.question.SignedQuery;
import io.murmur.hierarchical.tree.bridge.FlatEvidence;
import io.murmur.hierarchical.tree.bridge.FlatSide;
import io.murmur.hierarchical.tree.bridge.MarkerKey;
import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Family;
import io.murmur.voting.Decider;
import io.murmur.voting.Decisions;
import io.murmur.voting.VotingProtocols;
import org.jspecify.annotations.Nullable;

/** The protocol extension for a flat swarm: voting, and the agent's part in a switch to a tree. */
public final class FlatSwarm extends MergingExtension implements Bridged, Decider {
    private final FormationSettings tree;
    /** Null until the agent meets a marker or a datagram of a tree. */
    private @Nullable FlatSide side;
    /** Null unless the agent takes part in decisions or censuses. */
    private @Nullable VotingProtocols voting;

    /**
     * Creates the extension.
     *
     * @param tree the settings of the tree that the swarm may become
     * @param decisions null if the agent takes no part in decisions
     */
    public FlatSwarm(AgentContext local, FormationSettings tree, @Nullable Decisions decisions) {
        super(local);
        this.tree = tree;
        this.voting = decisions == null ? null : new VotingProtocols(local, decisions);
    }

    /** Signs this agent's answer for the whole swarm, which needs no gather. */
    public <A> A sign(long nowNanos, SignedQuery<A> query, A answer, int agents) {
        local.now(nowNanos);
        return query.sign(answer, agents, false, local);
    }

    @Override
    public VotingProtocols voting() {
        if (voting == null) {
            voting = new VotingProtocols(local, null);
        }
        return voting;
    }

    private FlatSide side() {
        if (side == null) {
            side = new FlatSide(local, tree);
        }
        return side;
    }

    private void onPossibleMarker(Entry entry) {
        if (MarkerKey.FLAT.matches(entry)) {
            side().onMarker(entry);
        }
    }

    @Override
    public @Nullable FlatEvidence flatAgents() {
        return side == null ? null : side.evidence();
    }

    @Override
    public void start() {
        local.state().forEach(Scope.SWARM, this::onPossiblePart);
        MarkerKey.restore(local, this::onPossibleMarker);
        if (voting != null) {
            voting.start();
        }
    }

    /** A flat agent takes no part in elections, so it must not enter a group of the tree. */
    @Override
    public boolean mayEnter(long group) {
        return group == 0;
    }

    @Override
    public void receivedFromOtherGroup(DatagramReader datagram, Reply reply) {
        side().onTreeDatagram(datagram, reply.to());
    }

    /** During a switch, the tree may have groups that this agent cannot see. */
    @Override
    public boolean allGroupsReachable() {
        return !hasFlatAgents();
    }

    @Override
    public void onEntryApplied(Entry entry) {
        onPossiblePart(entry);
        onPossibleMarker(entry);
        if (voting != null) {
            voting.onEntry(entry);
        }
    }

    @Override
    public void dropped(Entry entry) {
        if (voting != null) {
            voting.onDropped(entry);
        }
    }

    @Override
    public void receive(int index, DatagramReader datagram, Reply reply) {
        switch (datagram.family(index)) {
            case Family.DECISION, Family.COUNTERSIGNATURE, Family.CENSUS ->
                voting().receive(datagram.body(index), datagram.sender(), reply);
            default -> {} // a family of the tree, or of a later release
        }
    }

    @Override
    public void fire(long token) {
        if (Timer.kind(token) == TimerKinds.BRIDGE) {
            side().fire();
        } else if (Timer.kind(token) == TimerKinds.MERGING || Timer.kind(token) == TimerKinds.COUNTERS) {
            merging().fire(token);
        } else {
            voting().fire(token);
        }
    }

    @Override
    public void afterInput() {
        if (voting != null) {
            voting.afterInput();
        }
    }
}
