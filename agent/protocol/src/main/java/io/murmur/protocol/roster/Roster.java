package io.murmur.protocol.roster;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One agent's membership list for its group, including itself. Immutable, sorted by id and split into blocks, so that
 * an update copies one block and the block index. Members that died or left stay until they are forgotten, because they
 * may return after a partition.
 *
 * <p>The digest is the sum of the live members' fingerprints, so equal rosters have equal digests, and an update
 * adjusts it in constant time.
 */
public final class Roster {
    private static final int BLOCK_MAX = 256;
    private static final long[][] NO_IDS = {};
    private static final Roster EMPTY = new Roster(new Member[0][], NO_IDS, Totals.NONE);

    private final Member[][] blocks;
    /**
     * The member ids of each block, so that a search avoids a cache miss per member. Empty if there is only one block,
     * where copying them on every update would cost more than it saves.
     */
    private final long[][] ids;

    private final long layout;
    private final Totals totals;

    private Roster(Member[][] blocks, long[][] ids, Totals totals) {
        this(blocks, ids, layout(blocks), totals);
    }

    private Roster(Member[][] blocks, long[][] ids, long layout, Totals totals) {
        this.blocks = blocks;
        this.ids = ids;
        this.layout = layout;
        this.totals = totals;
    }

    public static Roster empty() {
        return EMPTY;
    }

    /** Returns a roster of these members, whose ids must be distinct. */
    public static Roster of(List<Member> members) {
        Member[] sorted = members.toArray(new Member[0]);
        Arrays.sort(sorted, (a, b) -> Long.compareUnsigned(a.id(), b.id()));
        Member[][] blocks = new Member[(sorted.length + BLOCK_MAX - 1) / BLOCK_MAX][];
        for (int b = 0; b < blocks.length; b++) {
            blocks[b] = Arrays.copyOfRange(sorted, b * BLOCK_MAX, Math.min(sorted.length, (b + 1) * BLOCK_MAX));
        }
        Totals totals = Totals.NONE;
        for (int i = 0; i < sorted.length; i++) {
            if (i > 0 && sorted[i].id() == sorted[i - 1].id()) {
                throw new IllegalArgumentException("duplicate member id " + Long.toHexString(sorted[i].id()));
            }
            totals = totals.plus(sorted[i]);
        }
        return new Roster(blocks, ids(blocks, new Member[0][], NO_IDS), totals);
    }

    /** Returns the id arrays of the blocks, reusing those of unchanged blocks. */
    @SuppressWarnings("ReferenceEquality") // an identical block has identical ids
    private static long[][] ids(Member[][] blocks, Member[][] before, long[][] idsBefore) {
        if (blocks.length < 2) {
            return NO_IDS;
        }
        long[][] ids = new long[blocks.length][];
        int shift = blocks.length - before.length;
        for (int b = 0; b < blocks.length; b++) {
            if (b < idsBefore.length && blocks[b] == before[b]) {
                ids[b] = idsBefore[b];
            } else if (b >= shift && b - shift < idsBefore.length && blocks[b] == before[b - shift]) {
                ids[b] = idsBefore[b - shift];
            } else {
                ids[b] = Arrays.stream(blocks[b]).mapToLong(Member::id).toArray();
            }
        }
        return ids;
    }

    private long idAt(int block, int index) {
        return ids.length == 0 ? blocks[block][index].id() : ids[block][index];
    }

    /** Hashes the first id of each block. Together with the members, that determines every member's slot. */
    private static long layout(Member[][] blocks) {
        long layout = 0;
        for (Member[] block : blocks) {
            layout = 31 * layout + block[0].id();
        }
        return layout;
    }

    /** Returns the number of members of any status. */
    public int size() {
        return totals.size();
    }

    /** Returns the number of members that are alive or suspect. */
    public int live() {
        return totals.live();
    }

    /** Returns the number of live members that are ephemeral. */
    public int ephemeral() {
        return totals.ephemeral();
    }

    /** Returns whether some live members are ephemeral, and some are not. */
    public boolean isMixed() {
        return ephemeral() > 0 && ephemeral() < live();
    }

    /** Returns whether a member is live and ephemeral. */
    public boolean isEphemeral(long id) {
        Member member = ephemeral() == 0 ? null : find(id);
        return member != null && member.status().live() && member.ephemeral();
    }

    /** Returns the live and lasting member with the lowest id, or null. */
    public @Nullable Member firstLasting() {
        for (int slot = 0; slot < slots(); slot++) {
            Member member = at(slot);
            if (member != null && member.status().live() && !member.ephemeral()) {
                return member;
            }
        }
        return null;
    }

    public boolean isFirstLasting(long id) {
        Member first = firstLasting();
        return first != null && first.id() == id;
    }

    /** Returns the number of dead members that may return, which excludes ephemeral ones. */
    public int dead() {
        return totals.dead();
    }

    /** Returns the sum of the fingerprints of the live members. */
    public long digest() {
        return totals.digest();
    }

    /**
     * Returns a 64-bit hash of all claims and their slots. Rosters with equal hashes are interchangeable. Not
     * collision-resistant against an attacker.
     */
    public long mark() {
        return totals.claims() ^ layout;
    }

    public @Nullable Member find(long id) {
        int block = blockOf(id);
        if (block < 0) {
            return null;
        }
        int index = indexIn(block, id);
        return index >= 0 ? blocks[block][index] : null;
    }

    public boolean isLive(long id) {
        Member member = find(id);
        return member != null && member.status().live();
    }

    /**
     * Returns the member in a random slot, or null if the slot is vacant. Retrying until a member is found is uniform
     * over all members. Each attempt uses 64 random bits.
     */
    public @Nullable Member draw(long randomBits) {
        return size() == 0 ? null : at(slotFor(randomBits));
    }

    /** Returns the slot that {@link #draw} reads. The roster must not be empty. */
    private int slotFor(long randomBits) {
        int width = blocks.length == 1 ? blocks[0].length : BLOCK_MAX;
        int block = (int) (((randomBits >>> 32) * blocks.length) >>> 32);
        return block * BLOCK_MAX + (int) (((randomBits & 0xFFFFFFFFL) * width) >>> 32);
    }

    /** Returns the member in a slot, 0 to {@link #slots()} - 1, or null if the slot is vacant. */
    public @Nullable Member at(int slot) {
        Member[] block = blocks[slot / BLOCK_MAX];
        int index = slot % BLOCK_MAX;
        return index < block.length ? block[index] : null;
    }

    /** Returns the slot of the member with this id, or -1. */
    public int slotOf(long id) {
        int block = blockOf(id);
        int index = block < 0 ? -1 : indexIn(block, id);
        return index < 0 ? -1 : block * BLOCK_MAX + index;
    }

    /** Returns the number of slots, including vacant ones. */
    public int slots() {
        return blocks.length == 1 ? blocks[0].length : blocks.length * BLOCK_MAX;
    }

    public void forEach(Consumer<? super Member> action) {
        for (Member[] block : blocks) {
            for (Member member : block) {
                action.accept(member);
            }
        }
    }

    /** Returns the matching members in id order, as a new, modifiable list. */
    public List<Member> select(Predicate<? super Member> predicate) {
        List<Member> selected = new ArrayList<>();
        for (Member[] block : blocks) {
            for (Member member : block) {
                if (predicate.test(member)) {
                    selected.add(member);
                }
            }
        }
        return selected;
    }

    /** Returns whether any member matches. */
    public boolean any(Predicate<? super Member> predicate) {
        for (Member[] block : blocks) {
            for (Member member : block) {
                if (predicate.test(member)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns this roster with {@code member} added, or replacing the claim with the same id. */
    public Roster with(Member member) {
        if (size() == 0) {
            return of(List.of(member));
        }
        int block = blockOf(member.id());
        int index = indexIn(block, member.id());
        if (index < 0) {
            return insert(block, -index - 1, member);
        }
        Member before = blocks[block][index];
        if (before.equals(member)) {
            return this;
        }
        Member[] changed = blocks[block].clone();
        changed[index] = member;
        Member[][] copy = blocks.clone();
        copy[block] = changed;
        return new Roster(copy, ids, layout, totals.minus(before).plus(member));
    }

    /** Returns this roster with new members, which are in the order of their ids. A small roster is copied once. */
    public Roster withNew(List<Member> members) {
        if (blocks.length != 1 || size() + members.size() > BLOCK_MAX) {
            Roster grown = this;
            for (Member member : members) {
                grown = grown.with(member);
            }
            return grown;
        }
        Member[] merged = new Member[size() + members.size()];
        Totals sum = totals;
        int copied = 0;
        for (int i = 0; i < members.size(); i++) {
            Member member = members.get(i);
            int index = -indexIn(0, member.id()) - 1;
            System.arraycopy(blocks[0], copied, merged, copied + i, index - copied);
            merged[index + i] = member;
            copied = index;
            sum = sum.plus(member);
        }
        System.arraycopy(blocks[0], copied, merged, copied + members.size(), size() - copied);
        return new Roster(new Member[][] {merged}, NO_IDS, sum);
    }

    /** Returns the roster of the live members alone. */
    public Roster withoutDeparted() {
        if (live() == size()) {
            return this;
        }
        return of(select(member -> member.status().live()));
    }

    /** Returns this roster without the member with that id. */
    public Roster without(long id) {
        int block = blockOf(id);
        int index = block < 0 ? -1 : indexIn(block, id);
        if (index < 0) {
            return this;
        }
        Member before = blocks[block][index];
        Member[] rest = new Member[blocks[block].length - 1];
        System.arraycopy(blocks[block], 0, rest, 0, index);
        System.arraycopy(blocks[block], index + 1, rest, index, rest.length - index);
        Member[][] fewer = shrunk(block, rest);
        return new Roster(fewer, ids(fewer, blocks, ids), totals.minus(before));
    }

    /**
     * Returns the blocks with one of them shrunk. A small block is merged with a neighbour, to keep most slots
     * occupied.
     */
    private Member[][] shrunk(int block, Member[] rest) {
        if (rest.length == 0) {
            return withoutBlock(block);
        }
        int neighbour = block > 0 ? block - 1 : block + 1;
        boolean join = rest.length < BLOCK_MAX / 4
                && neighbour < blocks.length
                && rest.length + blocks[neighbour].length <= BLOCK_MAX * 3 / 4;
        if (!join) {
            Member[][] copy = blocks.clone();
            copy[block] = rest;
            return copy;
        }
        Member[] head = neighbour < block ? blocks[neighbour] : rest;
        Member[] tail = neighbour < block ? rest : blocks[neighbour];
        Member[] joined = Arrays.copyOf(head, head.length + tail.length);
        System.arraycopy(tail, 0, joined, head.length, tail.length);
        Member[][] copy = withoutBlock(block);
        copy[Math.min(block, neighbour)] = joined;
        return copy;
    }

    private Member[][] withoutBlock(int block) {
        Member[][] copy = new Member[blocks.length - 1][];
        System.arraycopy(blocks, 0, copy, 0, block);
        System.arraycopy(blocks, block + 1, copy, block, copy.length - block);
        return copy;
    }

    private Roster insert(int block, int index, Member member) {
        Member[] old = blocks[block];
        Member[] grown = new Member[old.length + 1];
        System.arraycopy(old, 0, grown, 0, index);
        grown[index] = member;
        System.arraycopy(old, index, grown, index + 1, old.length - index);
        Member[][] copy;
        if (grown.length <= BLOCK_MAX) {
            copy = blocks.clone();
            copy[block] = grown;
        } else {
            copy = new Member[blocks.length + 1][];
            System.arraycopy(blocks, 0, copy, 0, block);
            copy[block] = Arrays.copyOfRange(grown, 0, grown.length / 2);
            copy[block + 1] = Arrays.copyOfRange(grown, grown.length / 2, grown.length);
            System.arraycopy(blocks, block + 1, copy, block + 2, blocks.length - block - 1);
        }
        return new Roster(copy, ids(copy, blocks, ids), totals.plus(member));
    }

    /** Returns the last block whose first id is not above {@code id}, or the first block. Returns -1 if there is none. */
    private int blockOf(long id) {
        int low = 1;
        int high = blocks.length - 1;
        int at = (int) Math.unsignedMultiplyHigh(id, blocks.length);
        for (int step = 1; low <= high; step *= 2) {
            at = within(at, low, high);
            if (Long.compareUnsigned(ids[at][0], id) <= 0) {
                low = at + 1;
                at += step;
            } else {
                high = at - 1;
                at -= step;
            }
        }
        return high;
    }

    /** Returns the index of {@code id} in a block, or -(insertion point) - 1. */
    private int indexIn(int block, long id) {
        int low = 0;
        int high = (ids.length == 0 ? blocks[block].length : ids[block].length) - 1;
        int at = expectedIndex(block, id);
        for (int step = 1; low <= high; step *= 2) {
            at = within(at, low, high);
            int order = Long.compareUnsigned(idAt(block, at), id);
            if (order == 0) {
                return at;
            }
            if (order < 0) {
                low = at + 1;
                at += step;
            } else {
                high = at - 1;
                at -= step;
            }
        }
        return -low - 1;
    }

    /**
     * Returns the starting point for an interpolation search. Ids are hashes, so the guess is usually close. The search
     * then gallops, so skewed ids cost at most twice a binary search.
     */
    private int expectedIndex(int block, long id) {
        return (int) Math.unsignedMultiplyHigh(ids.length == 0 ? id : id - ids[block][0], size());
    }

    /** Returns the index if it is within the bounds, otherwise their midpoint. */
    private static int within(int index, int low, int high) {
        return index >= low && index <= high ? index : (low + high) >>> 1;
    }

    /**
     * Splits the digest into buckets by id prefix. Two agents compare these sums to locate roster differences.
     *
     * @param bits the prefix length, 0..10; the result has 2^bits sums
     */
    public Sums sums(int bits) {
        long[] sums = new long[1 << bits];
        for (Member[] block : blocks) {
            for (Member member : block) {
                sums[bucket(member.id(), bits)] += member.fingerprint();
            }
        }
        return Sums.of(sums);
    }

    /** Returns the bucket of an id among 2^bits buckets. */
    public static int bucket(long id, int bits) {
        return bits == 0 ? 0 : (int) (id >>> (64 - bits));
    }

    @Override
    public String toString() {
        return "Roster[" + live() + " live of " + size() + ", " + Long.toHexString(digest()) + "]";
    }
}
