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
 * Changes what lying members send, on its way out of their hosts. The members themselves follow the protocol, and have
 * the keys of genuine ones. Each datagram has one lie, if there is room for it.
 */
final class FalseDatagrams {
    private static final int KINDS = 6;
    private static final long NANOS_PER_MILLI = 1_000_000L;
    private static final long YEAR_MILLIS = 365L * 24 * 3600 * 1000;
    /** How many orders of magnitude the false terms have, each 16 bits apart. */
    private static final int TERM_SCALES = 4;

    private static final long LEASE_NANOS = 1_300_000_000L;

    private final DatagramReader reader;
    private final DatagramWriter writer = new DatagramWriter();
    private final byte[] buffer = new byte[Shard.DATAGRAM_BYTES_MAX];
    private final Hasher hasher = new Hasher();
    private final BitSet liars;
    private final long seed;
    private long told;

    /**
     * Which agents of a shard lie.
     *
     * @param places of the liars
     * @param seed of the lies
     * @param told how many lies there were
     */
    record Liars(BitSet places, long seed, long told) {
        static Liars none(long seed) {
            return new Liars(new BitSet(), seed, 0);
        }
    }

    FalseDatagrams(Liars before) {
        liars = before.places();
        seed = before.seed();
        told = before.told();
        reader = new DatagramReader(this::decode);
    }

    /** Reads entries without the memory that honest agents share. */
    private @Nullable Entry decode(byte[] bytes, int offset, int length) {
        return Entry.decode(bytes, offset, length, hasher, Limits.DEFAULT) instanceof Entry.Decoding.Decoded decoded
                ? decoded.entry()
                : null;
    }

    Liars liars() {
        return new Liars(liars, seed, told);
    }

    /** Has the agent at a place of the shard lie from now on, or no longer. */
    void lie(int place, boolean lies) {
        liars.set(place, lies);
    }

    boolean lies(int place) {
        return liars.get(place);
    }

    /** Returns how many lies were told. */
    long told() {
        return told;
    }

    /**
     * Returns a datagram with a lie in place of an honest one.
     *
     * @param sequence how many datagrams the liar has sent before
     */
    DatagramWriter instead(DatagramWriter honest, Agent liar, int sequence, long nowNanos) {
        if (reader.read(honest.bytes(), honest.offset(), honest.length()) != null) {
            throw new IllegalStateException("agent " + liar.id() + " sends what nobody can read");
        }
        long luck = mix(seed, liar.id(), sequence);
        int kind = below(mix(luck, 1), KINDS);
        long watermark = kind == 0 ? watermark(luck, nowNanos) : reader.watermark();
        Hash root = kind == 1 ? Hash.of(luck, ~luck, luck, luck) : reader.root();
        long digest = kind == 1 ? luck : reader.rosterDigest();
        writer.lend(buffer, 0, buffer.length);
        writer.header(reader.sender(), reader.group(), digest, watermark, root).reach(reader.reach());
        for (Message message : reader.messages()) {
            writer.write(kind == 2 ? changed(message, luck) : message);
        }
        told += switch (kind) {
            case 0, 1 -> 1;
            case 2 -> reader.messages().stream().anyMatch(Message.Push.class::isInstance) ? 1 : 0;
            case 3 -> claimsLeadership(liar, luck) ? 1 : 0;
            default -> slanders(liar, luck) ? 1 : 0;
        };
        return writer;
    }

    private static int below(long luck, int bound) {
        return (int) (SplitMix64.unit(luck) * bound);
    }

    /** Returns a watermark of any time from the beginning of the swarm to a year from now. */
    private static long watermark(long luck, long nowNanos) {
        long sinceMillis = (nowNanos - Swarm.EPOCH_NANOS) / NANOS_PER_MILLI;
        long most = SplitMix64.unit(mix(luck, 2)) < 0.5 ? sinceMillis : YEAR_MILLIS;
        return Version.of(Swarm.EPOCH_NANOS / NANOS_PER_MILLI + (long) (SplitMix64.unit(mix(luck, 3)) * most), 0);
    }

    /** Returns a message with another entry, below which the owner's seal still stands. */
    private Message changed(Message message, long luck) {
        if (!(message instanceof Message.Push push)) {
            return message;
        }
        byte[] bytes = new byte[push.entry().encodedLength()];
        push.entry().encode(bytes, 0);
        int sealed = bytes.length - push.entry().sealLength();
        bytes[sealed - 1 - below(mix(luck, 2), Math.max(1, push.entry().valueLength()))] ^= 1;
        Entry forged = decode(bytes, 0, bytes.length);
        return forged == null ? message : new Message.Push(push.hops(), forged, push.context());
    }

    /** Says of a member that it is dead or alive, at its own incarnation or at one that it never had. */
    private boolean slanders(Agent liar, long luck) {
        Member victim = liar.roster().draw(mix(luck, 2));
        if (victim == null || victim.id() == liar.id()) {
            return false;
        }
        long dice = mix(luck, 3);
        int bits = below(mix(luck, 4), 2 * Long.SIZE);
        long ahead = bits < Long.SIZE ? dice >>> 1 >>> bits : victim.status().live() ? 0 : 1;
        long incarnation =
                ahead > Long.MAX_VALUE - victim.incarnation() ? Long.MAX_VALUE : victim.incarnation() + ahead;
        int least = ahead == 0 ? Status.SUSPECT.code() : Status.ALIVE.code();
        Status status = victim.status().live()
                ? Status.ofCode(least + below(mix(luck, 5), Status.CODE_MAX + 1 - least))
                : Status.ALIVE;
        Member accuser = liar.roster().draw(mix(luck, 6));
        return writer.update(victim.with(incarnation, status), accuser == null ? liar.id() : accuser.id());
    }

    /** Says that the liar leads one of its groups, in the next term or in one far ahead. */
    private boolean claimsLeadership(Agent liar, long luck) {
        List<GroupView> groups =
                liar.extension() instanceof Hierarchy tree ? tree.view().memberships() : List.of();
        if (groups.isEmpty()) {
            return false;
        }
        GroupView group = groups.get(below(mix(luck, 2), groups.size()));
        int steps = below(mix(luck, 4), TERM_SCALES);
        long ahead = SplitMix64.unit(mix(luck, 3)) < 0.5 ? 1 : ElectionMessage.TERM_MAX >> (Short.SIZE * steps);
        long term = Math.clamp(group.term() + ahead, 1, ElectionMessage.TERM_MAX);
        ElectionMessage claim = new ElectionMessage.Heartbeat(
                group.group(), term, liar.id(), Slice.NONE, 1, LEASE_NANOS, 1, Ids.NONE, Electorate.NONE);
        return writer.extension(Bytes.of(ElectionWriter.write(claim)));
    }
}
