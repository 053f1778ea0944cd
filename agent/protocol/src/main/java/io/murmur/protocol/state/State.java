package io.murmur.protocol.state;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.merkle.Proof;
import io.murmur.protocol.merkle.Trie;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An agent's replica of the key-value map: an immutable, state-based CRDT with a Merkle root.
 *
 * <p>States with the same watermark form a join-semilattice under {@link #join}. Agents that have
 * received the same entries therefore have the same state, regardless of order and duplication. For each key and scope
 * the last writer wins, as {@link Entry#supersedes} defines.
 *
 * <p><b>Scopes.</b> One half of the trie stores swarm-scoped entries, the other group-scoped ones ({@link Scope#position}).
 * Members of one group compare the full root. Agents of different groups compare the root of the swarm half.
 *
 * <p><b>Garbage collection.</b> A deletion leaves a tombstone, which is dropped when the watermark passes it. The
 * watermark has no effect on values.
 *
 * <p>Every tombstone is newer than the watermark. Equal roots imply equal states.
 */
public final class State {

    private final Trie<Entry> trie;
    private final Trie<Entry> marked;
    private final long watermark;
    private final Root root;
    private final long bytes;
    private final int tombstones;
    private final long tombstoneBytes;
    private final Reserve reserve;
    private final Lineage lineage;
    private final Limits limits;

    private State(
            Trie<Entry> trie,
            Trie<Entry> marked,
            long watermark,
            Root root,
            long bytes,
            int tombstones,
            long tombstoneBytes,
            Reserve reserve,
            Lineage lineage,
            Limits limits) {
        assert tombstones >= 0 && tombstones <= trie.size() && bytes >= 0 : "entries are miscounted";
        this.trie = trie;
        this.marked = marked;
        this.watermark = watermark;
        this.root = root;
        this.bytes = bytes;
        this.tombstones = tombstones;
        this.tombstoneBytes = tombstoneBytes;
        this.reserve = reserve;
        this.lineage = lineage;
        this.limits = limits;
    }

    /** Returns an empty state. */
    public static State empty(Limits limits) {
        return new State(
                Trie.empty(),
                Trie.empty(),
                Version.NEVER,
                new Root(Trie.empty(), Version.NEVER),
                0,
                0,
                0,
                Reserve.EMPTY,
                Lineage.NONE,
                limits);
    }

    /** Returns a state with these entries, and no limits but the hard ones. */
    public static State of(List<Entry> entries) {
        return empty(Limits.UNLIMITED).apply(entries);
    }

    /** Returns {@link Hasher#root} of {@link #trie} and {@link #watermark}, computed lazily. */
    public Hash root(Hasher hasher) {
        return root(Scope.GROUP, hasher);
    }

    /**
     * Returns the root of what two agents share: everything within a group, and the swarm-scoped entries across groups.
     * The latter is the <i>swarm root</i>, {@link Hasher#swarmRoot}. It excludes the watermark, because each group
     * raises its own.
     *
     * @param reach {@link Scope#GROUP} or {@link Scope#SWARM}
     */
    public Hash root(Scope reach, Hasher hasher) {
        return root.get(reach, hasher);
    }

    /** Like {@link #root(Hasher)}, but allocates a hasher if the root has not been computed yet. */
    public Hash root() {
        Hash known = root.known();
        return known == null ? root(new Hasher()) : known;
    }

    /** Returns the number of entries, including tombstones. */
    public int size() {
        return trie.size();
    }

    /** Returns the total encoded size of all entries, in bytes. */
    public long bytes() {
        return bytes;
    }

    /** Returns the number of tombstones. */
    public int tombstones() {
        return tombstones;
    }

    /** Returns their part of {@link #bytes}. */
    public long tombstoneBytes() {
        return tombstoneBytes;
    }

    private static int tombstoneBytes(@Nullable Entry entry) {
        return entry != null && entry.isTombstone() ? entry.accountedLength() : 0;
    }

    /** Returns the version up to which tombstones have been collected, or {@link Version#NEVER}. */
    public long watermark() {
        return watermark;
    }

    /** Returns the highest version of any entry, or the watermark if that is higher. Scans the state. */
    public long lastVersion() {
        long[] last = {watermark};
        trie.forEach(entry -> last[0] = Math.max(last[0], entry.version()));
        return last[0];
    }

    /** Returns the entries by trie position. */
    public Trie<Entry> trie() {
        return trie;
    }

    /** Returns the {@linkplain Entry#isMarked marked} entries. An index that follows these ignores ordinary writes. */
    public Trie<Entry> marked() {
        return marked;
    }

    /** Visits the entries of a scope in trie order. */
    public void forEach(Scope scope, Consumer<Entry> action) {
        trie.forEachAt(1, scope.half(), action);
    }

    /** Returns the number of entries in a scope, including tombstones. */
    public int size(Scope scope) {
        return trie.sizeAt(1, scope.half());
    }

    public Limits limits() {
        return limits;
    }

    /** Returns the fraction of the tightest limit that the entries take. Peers can take it up to {@link Limits#ROOM}. */
    public double fill() {
        return limits.fill(size(), bytes);
    }

    /** Returns the entries that govern the swarm. */
    public Reserve reserve() {
        return reserve;
    }

    /** Returns the entry for a key in a scope, which may be a tombstone, or null. */
    public @Nullable Entry get(Scope scope, byte[] key, Hasher hasher) {
        return trie.get(scope.position(key, hasher));
    }

    /** Returns the entry at this {@link Scope#position}, which may be a tombstone, or null. */
    public @Nullable Entry get(Hash key) {
        return trie.get(key);
    }

    /** Proves inclusion or absence at a trie position, against {@link #root(Scope, Hasher)}. */
    public Proof prove(Hash key, Scope reach, Hasher hasher) {
        return reach == Scope.SWARM ? trie.proveInSwarm(key, hasher) : trie.prove(key, watermark, hasher);
    }

    /** Returns what {@link #apply(List)} would do with an entry. */
    public Verdict judge(Entry entry) {
        return new Merge(this, limits, Limits.ROOM).judge(entry, trie.get(entry.key()));
    }

    /** Returns whether entries of different keys are all fresh, and fit within a fraction of some limits. */
    public boolean admits(List<Entry> entries, Limits within, double fillMax) {
        return new Merge(this, within, fillMax).fresh(entries).size() == entries.size();
    }

    /** Returns this state with the fresh entries applied. */
    public State apply(List<Entry> entries) {
        return with(new Merge(this, limits, Limits.ROOM).fresh(entries));
    }

    /**
     * Returns the winning entries of two states, after both have collected up to the higher watermark. Ignores the
     * limits, because a bounded join would not be associative.
     */
    public State join(State other) {
        State mine = collect(other.watermark);
        List<Entry> fresh = new ArrayList<>();
        mine.trie.forEachMissing(other.collect(watermark).trie, entry -> {
            Entry own = mine.get(entry.key());
            if (own == null || entry.supersedes(own)) {
                fresh.add(entry);
            }
        });
        return mine.with(fresh);
    }

    /** Raises the watermark to a version, and drops the tombstones up to it. A lower version has no effect. */
    public State collect(long watermark) {
        if (watermark <= this.watermark) {
            return this;
        }
        List<Hash> dead = new ArrayList<>();
        if (tombstones > 0) {
            trie.forEach(entry -> {
                if (entry.isTombstone() && entry.version() <= watermark) {
                    dead.add(entry.key());
                }
            });
        }
        return without(dead, watermark);
    }

    /**
     * Returns the delta from the state with this root to this state, or null if that root is not in the lineage.
     *
     * @param reach what the root covers: {@link Scope#GROUP} or {@link Scope#SWARM}
     */
    public @Nullable List<Entry> since(Hash root, Scope reach, Hasher hasher) {
        if (root.equals(root(reach, hasher))) {
            return List.of();
        }
        List<Entry> delta = lineage.since(root, reach, hasher);
        if (delta != null) {
            delta.removeIf(entry -> !entry.scope().reaches(reach) || !entry.equals(trie.get(entry.key())));
        }
        return delta;
    }

    public State withoutWatermark() {
        return watermark == Version.NEVER ? this : without(List.of(), Version.NEVER);
    }

    /** Removes entries without leaving tombstones. A peer that has them sends them again. */
    public State without(List<Hash> keys) {
        return without(keys, watermark);
    }

    /**
     * Returns the contents of {@code after} with this state's lineage extended by one step. For hosts that memoise
     * transitions across agents.
     *
     * @param after the result of one step from a state equal to this one
     */
    public State followedBy(State after) {
        return after.equals(this)
                ? this
                : new State(
                        after.trie,
                        after.marked,
                        after.watermark,
                        after.root,
                        after.bytes,
                        after.tombstones,
                        after.tombstoneBytes,
                        after.reserve,
                        lineage.followedBy(root, after.lineage),
                        after.limits);
    }

    /** Returns whether both states have the same entries and watermark. Limits and lineage are ignored. */
    @Override
    public boolean equals(@Nullable Object object) {
        return this == object
                || (object instanceof State other && watermark == other.watermark && trie.equals(other.trie));
    }

    @Override
    public int hashCode() {
        return 31 * trie.hashCode() + Long.hashCode(watermark);
    }

    @Override
    public String toString() {
        return "State[" + size() + " entries, " + bytes + " bytes, watermark " + Version.text(watermark) + ", " + root()
                + "]";
    }

    private State with(List<Entry> fresh) {
        if (fresh.isEmpty()) {
            return this;
        }
        long total = bytes;
        int dead = tombstones;
        long deadBytes = tombstoneBytes;
        Reserve reserved = reserve;
        for (Entry entry : fresh) {
            Entry own = trie.get(entry.key());
            total += Merge.growth(entry, own);
            reserved = reserved.replace(own, entry);
            dead += (entry.isTombstone() ? 1 : 0) - (own != null && own.isTombstone() ? 1 : 0);
            deadBytes += tombstoneBytes(entry) - tombstoneBytes(own);
        }
        Trie<Entry> changed = trie.update(fresh, List.of());
        Root after = new Root(changed, watermark);
        Lineage longer = lineage.then(root, fresh);
        return new State(
                changed, markedWith(fresh), watermark, after, total, dead, deadBytes, reserved, longer, limits);
    }

    private Trie<Entry> markedWith(List<Entry> fresh) {
        for (Entry entry : fresh) {
            if (entry.isMarked()) {
                return marked.update(fresh.stream().filter(Entry::isMarked).toList(), List.of());
            }
        }
        return marked;
    }

    private State without(List<Hash> keys, long raised) {
        long total = bytes;
        int dead = tombstones;
        long deadBytes = tombstoneBytes;
        Reserve reserved = reserve;
        for (Hash key : keys) {
            Entry own = trie.get(key);
            if (own != null) {
                total -= own.accountedLength();
                reserved = reserved.replace(own, null);
                dead -= own.isTombstone() ? 1 : 0;
                deadBytes -= tombstoneBytes(own);
            }
        }
        Trie<Entry> changed = trie.update(List.of(), keys);
        Trie<Entry> index = marked.update(List.of(), keys);
        Root after = new Root(changed, raised);
        return new State(changed, index, raised, after, total, dead, deadBytes, reserved, Lineage.NONE, limits);
    }
}
