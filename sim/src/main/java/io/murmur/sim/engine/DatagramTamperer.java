package io.murmur.sim.engine;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.agent.TreeView.GroupView;
import io.murmur.hierarchical.wire.ElectionMessage;
import io.murmur.hierarchical.wire.ElectionWriter;
import io.murmur.hierarchical.wire.Electorate;
import io.murmur.hierarchical.wire.Ids;
import io.murmur.hierarchical.wire.Slice;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tampers with the outgoing datagrams of Byzantine agents. The agents themselves follow the protocol and have valid
 * keys. Each datagram gets one forgery, if it fits.
 */
final class DatagramTamperer {
    private static final int KINDS = 6;
    private static final long NANOS_PER_MILLI = 1_000_000L;
    private static final long YEAR_MILLIS = 365L * 24 * 3600 * 1000;
    /** The number of magnitudes for forged terms, 16 bits apart. */
    private static final int TERM_SCALES = 4;

    private static final long LEASE_NANOS = 1_300_000_000L;

    private final DatagramReader reader;
    private final DatagramWriter writer = new DatagramWriter();
    private final byte[] buffer = new byte[Shard.DATAGRAM_BYTES_MAX];
    private final Hasher hasher = new Hasher();
    private final BitSet liars;
    private final long seed;
    private long forgeries;

    /**
     * The checkpointed state of a shard's Byzantine agents.
     *
     * @param agents their local indices
     * @param seed the seed for forgeries
     * @param forgeries the number of forgeries so far
     */
    record Snapshot(BitSet agents, long seed, long forgeries) {
        static Snapshot none(long seed) {
            return new Snapshot(new BitSet(), seed, 0);
        }
    }

    DatagramTamperer(Snapshot before) {
        liars = before.agents();
        seed = before.seed();
        forgeries = before.forgeries();
        reader = new DatagramReader(this::decode);
    }

    /** Decodes an entry without the cache that honest agents share. */
    private @Nullable Entry decode(byte[] bytes, int offset, int length) {
        return Entry.decode(bytes, offset, length, hasher, Limits.DEFAULT) instanceof Entry.Decoding.Decoded decoded
                ? decoded.entry()
                : null;
    }

    Snapshot snapshot() {
        return new Snapshot(liars, seed, forgeries);
    }

    /** Makes an agent Byzantine, or honest again. */
    void setByzantine(int local, boolean lies) {
        liars.set(local, lies);
    }

    boolean isByzantine(int local) {
        return liars.get(local);
    }

    /** Returns the number of forgeries so far. */
    long forgeries() {
        return forgeries;
    }

    /**
     * Returns a tampered copy of a datagram.
     *
     * @param sequence how many datagrams the agent has sent before
     */
    DatagramWriter tamper(DatagramWriter honest, Agent liar, int sequence, long nowNanos) {
        if (reader.read(honest.bytes(), honest.offset(), honest.length()) != null) {
            throw new IllegalStateException("agent " + liar.id() + " sent a malformed datagram");
        }
        long randomBits = mix(seed, liar.id(), sequence);
        int kind = below(mix(randomBits, 1), KINDS);
        long watermark = kind == 0 ? watermark(randomBits, nowNanos) : reader.watermark();
        Hash root = kind == 1 ? Hash.of(randomBits, ~randomBits, randomBits, randomBits) : reader.root();
        long digest = kind == 1 ? randomBits : reader.rosterDigest();
        writer.lend(buffer, 0, buffer.length);
        writer.header(reader.sender(), reader.group(), digest, watermark, root).reach(reader.reach());
        for (Message message : reader.messages()) {
            writer.write(kind == 2 ? corrupt(message, randomBits) : message);
        }
        forgeries += switch (kind) {
            case 0, 1 -> 1;
            case 2 -> reader.messages().stream().anyMatch(Message.Push.class::isInstance) ? 1 : 0;
            case 3 -> forgeLeaderClaim(liar, randomBits) ? 1 : 0;
            default -> forgeMemberClaim(liar, randomBits) ? 1 : 0;
        };
        return writer;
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
    private Message corrupt(Message message, long randomBits) {
        if (!(message instanceof Message.Push push)) {
            return message;
        }
        byte[] bytes = new byte[push.entry().encodedLength()];
        push.entry().encode(bytes, 0);
        int sealed = bytes.length - push.entry().sealLength();
        bytes[sealed - 1 - below(mix(randomBits, 2), Math.max(1, push.entry().valueLength()))] ^= 1;
        Entry forged = decode(bytes, 0, bytes.length);
        return forged == null ? message : new Message.Push(push.hops(), forged, push.context());
    }

    /** Adds a false claim that a member is dead or alive, at its real incarnation or at one that it never had. */
    private boolean forgeMemberClaim(Agent liar, long randomBits) {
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
    private boolean forgeLeaderClaim(Agent liar, long randomBits) {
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
