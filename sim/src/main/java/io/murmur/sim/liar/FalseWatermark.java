package io.murmur.sim.liar;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.merkle.Trie;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.sync.History;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.LeafSummaries;
import io.murmur.protocol.wire.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The watermark that all colluding liars show: the youngest plausible one, which makes the shortest absence stale.
 * They claim to hold no entry, and serve a false history, so that whatever a stale agent has seems deleted or unseen.
 */
record FalseWatermark(GossipSettings settings) {
    private static final int STEPS = 8;
    private static final int VICTIMS = 16;

    long at(long nowNanos) {
        return Version.of(step(nowNanos) * stepNanos() / NANOS_PER_MILLI, 0);
    }

    boolean isInOddStep(long nowNanos) {
        return step(nowNanos) % 2 == 1;
    }

    private long step(long nowNanos) {
        return (nowNanos + settings.driftNanosMax() - settings.tombstoneNanosMin()) / stepNanos();
    }

    private long stepNanos() {
        return Math.max(1, settings.tombstoneNanosMin() / STEPS);
    }

    /** Returns the root that a state would have after adopting a watermark. */
    private static Hash rootOf(State state, long watermark, Scope reach) {
        Hasher hasher = Scratch.get().hasher();
        State collected = state.collect(watermark);
        return reach == Scope.GROUP
                ? hasher.root(collected.trie().hash(hasher), watermark)
                : collected.root(reach, hasher);
    }

    static Hash rootOfNothing(long watermark) {
        Hasher hasher = Scratch.get().hasher();
        return hasher.root(Trie.<Entry>empty().hash(hasher), watermark);
    }

    /**
     * Returns a message as an agent without entries would send it, or null to drop it.
     *
     * @param matches whether to agree with any digest, which ends a rejoin before it has fetched anything
     */
    @Nullable
    Message alter(Message message, boolean matches, long nowNanos) {
        return switch (message) {
            case Message.Chunk chunk when chunk.content().equals(History.CONTENT) -> history(matches, nowNanos);
            case Message.Push _, Message.Offer _, Message.Fragment _, Message.Chunk _ -> null;
            case Message.Differs differs when matches -> new Message.Same(differs.exchange());
            case Message.Same same when !matches -> new Message.Differs(same.exchange());
            case Message.Nodes nodes -> nothingBelow(nodes.depth(), nodes.path());
            case Message.Leaves leaves -> nothingBelow(leaves.depth(), leaves.path());
            default -> message;
        };
    }

    /** Returns the history of a swarm that has always run, or of one that has only just begun. */
    private Message history(boolean always, long nowNanos) {
        long fromMillis = always ? 0 : Version.millis(at(nowNanos));
        Bytes bytes = new History(List.of(new History.Period(fromMillis, nowNanos / NANOS_PER_MILLI))).bytes();
        return new Message.Chunk(History.CONTENT, bytes.length(), 0, bytes);
    }

    private static Message nothingBelow(int depth, long path) {
        return new Message.Leaves(depth, path, LeafSummaries.of(List.of()));
    }

    /** Shows the watermark to agents, within their group and from outside. */
    void spread(Turn turn) {
        long claimed = at(turn.nowNanos());
        for (Agent victim : turn.victims(VICTIMS)) {
            Scope reach = turn.oneIn(4) && Turn.groupOf(victim) != 0 ? Scope.SWARM : Scope.GROUP;
            long group = reach == Scope.GROUP ? Turn.groupOf(victim) : ~Turn.groupOf(victim);
            DatagramWriter datagram = turn.open(turn.liar().id(), group).reach(reach);
            if (turn.oneIn(2)) {
                datagram.state(claimed, rootOfNothing(claimed)).write(nothingBelow(0, 0));
            } else { // the victim's own entries under the false watermark
                Hash root = rootOf(victim.gossipedState(), claimed, reach);
                datagram.state(claimed, root).write(nothingBelow(DatagramLayout.DEPTH_MAX, Long.MIN_VALUE));
                datagram.digest(turn.random().nextInt(Integer.MAX_VALUE));
            }
            turn.send(victim, datagram);
        }
    }
}
