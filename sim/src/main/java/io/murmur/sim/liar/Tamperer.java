package io.murmur.sim.liar;

import static io.murmur.protocol.random.SplitMix64.mix;
import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.agent.TreeView.GroupView;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.ElectionWriter;
import io.murmur.hierarchical.tree.wire.Electorate;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.Slice;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import io.murmur.sim.engine.Interceptor;
import io.murmur.sim.engine.Swarm;
import java.util.List;

/** Adds one random forgery to each datagram of an agent, if it fits. */
record Tamperer(long seed) implements Interceptor {
    private static final int KINDS = 6;
    private static final long YEAR_MILLIS = 365L * 24 * 3600 * 1000;
    /** The number of magnitudes for forged terms, 16 bits apart. */
    private static final int TERM_SCALES = 4;

    private static final long LEASE_NANOS = 1_300_000_000L;

    @Override
    public void onSend(Port port, Address to, DatagramWriter honest) {
        Agent liar = port.agent();
        DatagramReader reader = Scratch.get().read(honest);
        long randomBits = mix(seed, liar.id(), port.sequence());
        int kind = below(mix(randomBits, 1), KINDS);
        long watermark = kind == 0 ? watermark(randomBits, port.nowNanos()) : reader.watermark();
        Hash root = kind == 1 ? Hash.of(randomBits, ~randomBits, randomBits, randomBits) : reader.root();
        long digest = kind == 1 ? randomBits : reader.rosterDigest();
        DatagramWriter writer = Scratch.get().writer();
        writer.header(reader.sender(), reader.group(), digest, watermark, root).reach(reader.reach());
        for (Message message : reader.messages()) {
            writer.write(kind == 2 ? corrupt(message, randomBits) : message);
        }
        boolean forged = switch (kind) {
            case 0, 1 -> true;
            case 2 -> reader.messages().stream().anyMatch(Message.Push.class::isInstance);
            case 3 -> forgeLeaderClaim(writer, liar, randomBits);
            default -> forgeMemberClaim(writer, liar, randomBits);
        };
        if (forged) {
            port.countLie();
        }
        port.send(to, writer);
    }

    private static int below(long randomBits, int bound) {
        return (int) (SplitMix64.unit(randomBits) * bound);
    }

    /** Returns a watermark between the start of the simulation and either now or one year after the start. */
    private static long watermark(long randomBits, long nowNanos) {
        long sinceMillis = (nowNanos - Swarm.EPOCH_NANOS) / NANOS_PER_MILLI;
        long rangeMillis = SplitMix64.unit(mix(randomBits, 2)) < 0.5 ? sinceMillis : YEAR_MILLIS;
        return Version.of(
                Swarm.EPOCH_NANOS / NANOS_PER_MILLI + (long) (SplitMix64.unit(mix(randomBits, 3)) * rangeMillis), 0);
    }

    /** Flips a bit in a pushed entry, leaving the owner's seal unchanged. */
    private static Message corrupt(Message message, long randomBits) {
        if (!(message instanceof Message.Push push)) {
            return message;
        }
        byte[] bytes = push.entry().encode();
        int sealed = bytes.length - push.entry().sealLength();
        bytes[sealed - 1 - below(mix(randomBits, 2), Math.max(1, push.entry().valueLength()))] ^= 1;
        Entry forged = Scratch.get().decode(bytes, 0, bytes.length);
        return forged == null ? message : new Message.Push(push.hops(), forged, push.context());
    }

    /** Adds a false claim that a member is dead or alive, at its real incarnation or at one that it never had. */
    private static boolean forgeMemberClaim(DatagramWriter writer, Agent liar, long randomBits) {
        Member victim = liar.roster().draw(mix(randomBits, 2));
        if (victim == null || victim.id() == liar.id()) {
            return false;
        }
        long jump = mix(randomBits, 3);
        int bits = below(mix(randomBits, 4), 2 * Long.SIZE);
        long ahead = bits < Long.SIZE ? jump >>> 1 >>> bits : victim.status().live() ? 0 : 1;
        long incarnation =
                ahead > Long.MAX_VALUE - victim.incarnation() ? Long.MAX_VALUE : victim.incarnation() + ahead;
        int minCode = ahead == 0 ? Status.SUSPECT.code() : Status.ALIVE.code();
        Status status = victim.status().live()
                ? Status.ofCode(minCode + below(mix(randomBits, 5), Status.CODE_MAX + 1 - minCode))
                : Status.ALIVE;
        Member accuser = liar.roster().draw(mix(randomBits, 6));
        return writer.update(victim.with(incarnation, status), accuser == null ? liar.id() : accuser.id());
    }

    /** Adds a claim that the sender leads one of its groups, in the next term or a much later one. */
    private static boolean forgeLeaderClaim(DatagramWriter writer, Agent liar, long randomBits) {
        List<GroupView> groups =
                liar.extension() instanceof Hierarchy tree ? tree.view().memberships() : List.of();
        if (groups.isEmpty()) {
            return false;
        }
        GroupView group = groups.get(below(mix(randomBits, 2), groups.size()));
        int steps = below(mix(randomBits, 4), TERM_SCALES);
        long ahead = SplitMix64.unit(mix(randomBits, 3)) < 0.5 ? 1 : ElectionMessage.TERM_MAX >> (Short.SIZE * steps);
        long term = Math.clamp(group.term() + ahead, 1, ElectionMessage.TERM_MAX);
        ElectionMessage claim = new ElectionMessage.Heartbeat(
                group.group(), term, liar.id(), Slice.NONE, 1, LEASE_NANOS, 1, Ids.NONE, Electorate.NONE);
        return writer.extension(Bytes.of(ElectionWriter.write(claim)));
    }
}
