package io.murmur.sidecar.store;

import io.murmur.hierarchical.election.Configuration;
import io.murmur.hierarchical.election.HardState;
import io.murmur.hierarchical.group.ElectionStore;
import io.murmur.hierarchical.wire.Electorate;
import io.murmur.hierarchical.wire.Ids;
import io.murmur.hierarchical.wire.Stamp;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.Arrays;import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Stores what an agent must remember of its groups' elections, and the group that it is a member of. The last {@value
 * #WHOLE_MAX} groups are stored in full. Of some older groups only the membership is stored, so that the agent does not vote
 * again where it may have voted before. Data that cannot be read counts as lost for good.
 */
final class StoredElections implements ElectionStore {
    static final int WHOLE_MAX = 32;
    static final int KNOWN_MAX = 1_024;
    static final String GROUP = "group";private static final HardState LOST = HardState.lost(Configuration.NONE);

    private final Map<Long, byte[]> groups;
    private final Map<String, byte[]> facts;
    private final BooleanSupplier durable;
    private final Object lock;

    /**
     * Uses these maps, which may hold earlier data.
     *
     * @param groups the data of each group
     * @param facts data about the agent itself
     * @param durable returns whether the data is on the disk, and may wait for it a little
     * @param lock held while a map is changed
     */
    StoredElections(Map<Long, byte[]> groups, Map<String, byte[]> facts, BooleanSupplier durable, Object lock) {
        this.groups = groups;
        this.facts = facts;
        this.durable = durable;
        this.lock = lock;
    }

    /**
     * Stores the first configuration when it is given, because later ones are announced before they hold. The agent has
     * promised nothing in it yet, and each promise is stored together with it. So there is no need to wait for the disk here.
     */
    @Override
    public HardState kept(long group, Configuration founding) {
        synchronized (lock) {
            byte[] bytes = groups.get(group);
            if (bytes == null) {
                HardState fresh = HardState.fresh(founding);
                write(group, fresh);
                return fresh;
            }
            HardState kept = read(bytes);
            return kept.abstains() ? HardState.lost(founding) : kept;
        }
    }

    @Override
    public boolean keep(long group, long term, long vote) {
        synchronized (lock) {
            HardState before = known(group);
            if (!groups.containsKey(group) || before.term() != term || before.vote() != vote) {
                write(group, new HardState(term, vote, before.configuration(), before.abstains()));
            }
        }
        return durable.getAsBoolean();
    }

    @Override
    public boolean keep(long group, Configuration configuration) {
        synchronized (lock) {
            HardState before = known(group);
            if (!groups.containsKey(group) || !before.configuration().equals(configuration)) {
                write(group, new HardState(before.term(), before.vote(), configuration, before.abstains()));
            }
        }
        return durable.getAsBoolean();
    }

    @Override
    public long group() {
        synchronized (lock) {
            RecordReader in = new RecordReader(Bytes.of(facts.getOrDefault(GROUP, new byte[0])));
long group = in.u64();
return in.isWhole() ? group : 0;
        }
    }

    @Override
    public void group(long group) {
        synchronized (lock) {
            if (group != group()) {
                facts.put(GROUP, new RecordWriter().u64(group).toArray());
            }
        }
    }

    private HardState known(long group) {
        byte[] bytes = groups.get(group);
        return bytes == null ? LOST : read(bytes);
    }

    private void write(long group, HardState kept) {
        Configuration configuration = kept.configuration();
        Ids members = configuration.members();
        RecordWriter out = new RecordWriter()
                .u64(lastTurn() + 1)
                .u8(kept.abstains() ? 1 : 0)
                .u64(kept.term())
                .u64(kept.vote())
                .u64(configuration.stamp().term())
                .u32(configuration.stamp().number())
                .u64(configuration.first())
                .u32(configuration.quorum())
                .u32(members.size());
        for (int i = 0; i < members.size(); i++) {
            out.u64(members.at(i));
        }
        groups.put(group, out.toArray());
        forgetOldest();
    }

    private static HardState read(byte[] bytes) {
        RecordReader in = new RecordReader(Bytes.of(bytes));
try {
in.check(in.u64() > 0 && in.u8() == 0); // a valid sequence number, and the agent does not abstain
            long term = in.u64();
            long vote = in.u64();
            Stamp stamp = new Stamp(in.u64(), in.u32());
            long first = in.u64();
            int quorum = in.u32();
            int count = in.u32();
            in.check(count >= 0 && count <= Ids.MAX);
List<Long> members = in.list(count, RecordReader::u64);
if (!in.isWhole()) {
return LOST;
}
Ids ids = Ids.of(members.stream().mapToLong(Long::longValue).toArray());
return new HardState(term, vote, new Configuration(stamp, new Electorate(ids, quorum), first), false);
} catch (IllegalArgumentException e) {
return LOST;
}
    }

    private static long turn(byte[] bytes) {
        return new RecordReader(Bytes.of(bytes)).u64();
    }

    private long lastTurn() {
        return groups.values().stream().mapToLong(StoredElections::turn).max().orElse(0);
    }

    /** Reduces older groups to their membership, and removes the oldest. */
    private void forgetOldest() {
        if (groups.size() <= WHOLE_MAX) {
            return;
        }
        List<Map.Entry<Long, byte[]>> latest = new ArrayList<>(groups.entrySet());
        latest.sort(Comparator.comparingLong(entry -> -turn(entry.getValue())));
        for (int i = WHOLE_MAX; i < latest.size(); i++) {
            long group = latest.get(i).getKey();
            byte[] bytes = latest.get(i).getValue();
            if (i >= KNOWN_MAX) {
                groups.remove(group);
            } else if (bytes.length > Long.BYTES) {
                groups.put(
                        group,
                        Arrays.copyOf(bytes, Long.BYTES));
            }
        }
    }
}
