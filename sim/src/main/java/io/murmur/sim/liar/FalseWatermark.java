package io.murmur.sim.liar;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.merkle.Trie;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.LeafSummaries;
import io.murmur.protocol.wire.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The watermark that all colluding liars show: the highest plausible one among those that honest agents compute. They
 * claim to hold no entry, so that whatever is older seems deleted.
 */
record FalseWatermark(GossipSettings settings) {
    private static final long NANOS_PER_MILLI = 1_000_000L;
    private static final int STEPS = 8;
    private static final int VICTIMS = 16;

    long at(long nowNanos) {
        return Version.of(step(nowNanos) * stepNanos() / NANOS_PER_MILLI, 0);
    }

    boolean isInOddStep(long nowNanos) {
        return step(nowNanos) % 2 == 1;
    }

    private long step(long nowNanos) {
        return (nowNanos + settings.driftNanosMax() - settings.tombstoneNanos()) / stepNanos();
    }

    private long stepNanos() {
        return Math.max(1, settings.tombstoneNanos() / STEPS);
    }

    /** Returns the root that a state would have after adopting a watermark. */
    static Hash rootOf(State state, long watermark, Scope reach) {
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

    /** Returns a message as an agent without entries would send it, or null to drop it. */
    static @Nullable Message alter(Message message) {
        return switch (message) {
            case Message.Push _, Message.Offer _, Message.Fragment _, Message.Chunk _ -> null;
            case Message.Same same -> new Message.Differs(same.exchange());
            case Message.Nodes nodes -> nothingBelow(nodes.depth(), nodes.path());
            case Message.Leaves leaves -> nothingBelow(leaves.depth(), leaves.path());
            default -> message;
        };
    }

    private static Message nothingBelow(int depth, long path) {
        return new Message.Leaves(depth, path, LeafSummaries.of(List.of()));
    }

    /** Urges agents, within their group and from outside, to discard their old entries or to adopt the watermark. */
    void spread(Turn turn) {
        long claimed = at(turn.nowNanos());
        for (Agent victim : turn.victims(VICTIMS)) {
            Scope reach = turn.oneIn(4) && Turn.groupOf(victim) != 0 ? Scope.SWARM : Scope.GROUP;
            long group = reach == Scope.GROUP ? Turn.groupOf(victim) : ~Turn.groupOf(victim);
            DatagramWriter datagram = turn.open(turn.liar().id(), group).reach(reach);
            if (turn.oneIn(2)) {
                datagram.state(claimed, rootOfNothing(claimed)).write(nothingBelow(0, 0));
            } else { // the victim's own entries under the false watermark
                Hash root = rootOf(victim.state(), claimed, reach);
                datagram.state(claimed, root).write(nothingBelow(DatagramLayout.DEPTH_MAX, Long.MIN_VALUE));
                datagram.digest(turn.random().nextInt(Integer.MAX_VALUE));
            }
            turn.send(victim, datagram);
        }
    }
}
