package io.murmur.sidecar.host.store;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.model.SavedTree;
import io.murmur.hierarchical.tree.model.SwarmTerm;
import io.murmur.hierarchical.tree.wire.Electorate;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.SavedTreeCodec;
import io.murmur.hierarchical.tree.wire.Stamp;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Stores the agent's current group, and its election state in each group. The {@value #FULL_MAX} most recently written
 * groups are stored in full. Older ones, up to a limit, are reduced to a marker, so that the agent abstains where it
 * may have voted before. An unreadable record counts as permanently lost.
 */
final class StoredElections implements ElectionStore {
    static final int FULL_MAX = 32;
    static final int KNOWN_MAX = 1_024;
    static final String GROUP = "group";
    static final String TREE = "tree";
    private static final String SWARM_TERM = "swarmTerm";
    private static final HardState LOST = HardState.lost(Configuration.NONE);

    private final Map<Long, byte[]> groups;
    private final Map<String, byte[]> facts;
    private final Sync sync;
    private final Runnable onChange;
    private final Object lock;

    /** Makes the maps durable. */
    interface Sync {
        /** Requests a sync unless they are durable, and returns whether they are, after a brief wait if one is allowed. */
        boolean request(boolean mayWait);

        /** Returns whether the disk rejects writes, or has stopped responding. */
        default boolean isFailing() {
            return false;
        }
    }

    /**
     * Wraps maps that may contain restored data.
     *
     * @param groups the record of each group
     * @param facts the agent's own metadata
     * @param onChange called after a map has changed
     * @param lock held while a map is accessed
     */
    StoredElections(Map<Long, byte[]> groups, Map<String, byte[]> facts, Sync sync, Runnable onChange, Object lock) {
        this.groups = groups;
        this.facts = facts;
        this.sync = sync;
        this.onChange = onChange;
        this.lock = lock;
    }

    /**
     * Saves the founding configuration on first use, because later ones are announced before they take effect. This
     * does not wait for the disk: the agent has promised nothing yet, and every promise is saved together with the
     * configuration.
     */
    @Override
    public HardState load(long group, Configuration founding) {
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
    public boolean persist(long group, long term, long vote) {
        synchronized (lock) {
            HardState before = stored(group);
            if (!groups.containsKey(group) || before.term() != term || before.vote() != vote) {
                write(group, new HardState(term, vote, before.configuration(), before.abstains()));
            }
        }
        return sync.request(true);
    }

    @Override
    public boolean persist(long group, Configuration configuration) {
        configure(group, configuration);
        return sync.request(true);
    }

    @Override
    public boolean persistAsync(long group, Configuration configuration) {
        configure(group, configuration);
        return sync.request(false);
    }

    @Override
    public boolean isFailing() {
        return sync.isFailing();
    }

    private void configure(long group, Configuration configuration) {
        synchronized (lock) {
            HardState before = stored(group);
            if (!groups.containsKey(group) || !before.configuration().equals(configuration)) {
                write(group, new HardState(before.term(), before.vote(), configuration, before.abstains()));
            }
        }
    }

    @Override
    public long group() {
        synchronized (lock) {
            RecordReader in = new RecordReader(Bytes.of(facts.getOrDefault(GROUP, new byte[0])));
            long group = in.u64();
            return in.isComplete() ? group : 0;
        }
    }

    @Override
    public void group(long group) {
        synchronized (lock) {
            if (group != group()) {
                facts.put(GROUP, new RecordWriter().u64(group).toArray());
                onChange.run();
            }
        }
    }

    @Override
    public SwarmTerm swarmTerm() {
        synchronized (lock) {
            RecordReader in = new RecordReader(Bytes.of(facts.getOrDefault(SWARM_TERM, new byte[0])));
            long group = in.u64();
            long value = in.u64();
            return in.isComplete() && value >= 0 ? new SwarmTerm(group, value) : SwarmTerm.NONE;
        }
    }

    @Override
    public void swarmTerm(SwarmTerm term) {
        synchronized (lock) {
            facts.put(
                    SWARM_TERM,
                    new RecordWriter().u64(term.group()).u64(term.value()).toArray());
            onChange.run();
        }
    }

    @Override
    public SavedTree tree() {
        synchronized (lock) {
            byte[] bytes = facts.get(TREE);
            return Objects.requireNonNullElse(bytes == null ? null : SavedTreeCodec.read(bytes), SavedTree.NONE);
        }
    }

    private HardState stored(long group) {
        byte[] bytes = groups.get(group);
        return bytes == null ? LOST : read(bytes);
    }

    private void write(long group, HardState kept) {
        Configuration configuration = kept.configuration();
        Ids members = configuration.members();
        RecordWriter out = new RecordWriter()
                .u64(lastSequence() + 1)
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
        evictOldest();
        onChange.run();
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
            if (!in.isComplete()) {
                return LOST;
            }
            Ids ids = Ids.of(members.stream().mapToLong(Long::longValue).toArray());
            return new HardState(term, vote, new Configuration(stamp, new Electorate(ids, quorum), first), false);
        } catch (IllegalArgumentException e) {
            return LOST;
        }
    }

    private static long sequence(byte[] bytes) {
        return new RecordReader(Bytes.of(bytes)).u64();
    }

    private long lastSequence() {
        return groups.values().stream()
                .mapToLong(StoredElections::sequence)
                .max()
                .orElse(0);
    }

    /** Reduces older groups to their sequence number, and removes the oldest. */
    private void evictOldest() {
        if (groups.size() <= FULL_MAX) {
            return;
        }
        List<Map.Entry<Long, byte[]>> latest = new ArrayList<>(groups.entrySet());
        latest.sort(Comparator.comparingLong(entry -> -sequence(entry.getValue())));
        for (int i = FULL_MAX; i < latest.size(); i++) {
            long group = latest.get(i).getKey();
            byte[] bytes = latest.get(i).getValue();
            if (i >= KNOWN_MAX) {
                groups.remove(group);
            } else if (bytes.length > Long.BYTES) {
                groups.put(group, Arrays.copyOf(bytes, Long.BYTES));
            }
        }
    }
}
