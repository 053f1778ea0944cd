package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.model.Loss;
import io.murmur.hierarchical.tree.model.MissingGroup;
import io.murmur.hierarchical.tree.wire.TopMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.ValueInterner;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An agent's replica of the swarm's lost groups: the latest {@link Loss} of each group, numbered in the order in which
 * this agent learned of them. Bounded; evicts the oldest first.
 */
public final class LostGroups {
    /** The maximum number of lost groups: the siblings of an agent's group and of its unit. */
    public static final int LOST_MAX = 256;

    /**
     * The maximum number of groups that are remembered as found or gone. All lost ones may be found at once, and each
     * record must last until it has been passed on.
     */
    static final int RESOLVED_MAX = 2 * LOST_MAX;

    private final AgentContext local;
    private final ValueInterner interner;
    private final long forgetMillis;
    /** In the order of their versions. */
    private final List<Loss> records = new ArrayList<>(1);
    /** The version of each record. Every agent has a replica, so a record costs no object of its own. */
    private long[] versions = {};

    private long version;
    private int lostCount;
    private long foundNanos = Long.MIN_VALUE;
    /** Null until it is read after a change. */
    private @Nullable List<MissingGroup> lost;

    private @Nullable List<Loss> snapshot;

    LostGroups(AgentContext local, ValueInterner interner, long forgetMillis) {
        this.local = local;
        this.interner = interner;
        this.forgetMillis = forgetMillis;
    }

    /** Returns the groups that are lost, oldest first. */
    public List<MissingGroup> lost() {
        if (lost == null) {
            lost = interner.intern(stream()
                    .sorted(Comparator.comparingLong(Loss::atMillis).thenComparingLong(Loss::group))
                    .map(Loss::asMissing)
                    .toList());
        }
        return lost;
    }

    /** Returns the number of groups that are lost. */
    public int count() {
        return lostCount;
    }

    /** Returns all records. The list is the same object until they change. */
    List<Loss> records() {
        if (snapshot == null) {
            snapshot = List.copyOf(records);
        }
        return snapshot;
    }

    /** Returns the record of a group, or null. */
    public @Nullable Loss find(long group) {
        int index = indexOf(group);
        return index < 0 ? null : records.get(index);
    }

    private int indexOf(long group) {
        for (int i = 0; i < records.size(); i++) {
            if (records.get(i).group() == group) {
                return i;
            }
        }
        return -1;
    }

    /** Returns whether a group has left or was forgotten. */
    public boolean isGone(long group) {
        Loss held = find(group);
        return held != null && held.state() == Loss.State.GONE;
    }

    boolean isLost(long group) {
        Loss held = find(group);
        return held != null && held.isLost();
    }

    /**
     * Returns whether a lost group was found since {@code sinceNanos}. The record of that can arrive before the group
     * has reported to its new unit.
     */
    public boolean wasFoundSince(long sinceNanos) {
        return foundNanos >= sinceNanos;
    }

    /** Counts the groups that were separated from this agent, or were lost since {@code sinceMillis}. */
    public int countUncertain(long sinceMillis) {
        return (int) stream()
                .filter(loss -> loss.state() == Loss.State.SEPARATED || loss.atMillis() >= sinceMillis)
                .count();
    }

    /** Records this agent's own observation, which supersedes any record that it holds. */
    public void record(Loss loss) {
        Loss held = find(loss.group());
        if (held == null) {
            merge(loss);
        } else if (held.state() != loss.state() && held.state() != Loss.State.GONE) {
            merge(new Loss(loss.group(), loss.state(), Math.max(loss.atMillis(), held.atMillis() + 1), loss.last()));
        }
    }

    /** Records that a group has left, or is to be forgotten. */
    public void markGone(long group) {
        record(new Loss(group, Loss.State.GONE, local.wallMillis(), null));
    }

    /** Records that a group is in the tree, if it was lost or gone. */
    public void markFound(long group) {
        Loss held = find(group);
        if (held != null && held.state() != Loss.State.FOUND) {
            merge(held.found());
        }
    }

    /** Adopts a record unless it is superseded or expired, or is the one that would be evicted. */
    public void merge(Loss loss) {
        int index = indexOf(loss.group());
        Loss held = index < 0 ? null : records.get(index);
        if (isExpired(loss) || (held != null && !loss.isAfter(held))) {
            return;
        }
        if (held != null && held.state() == Loss.State.GONE && loss.state() == Loss.State.SEPARATED) {
            merge(new Loss(loss.group(), Loss.State.GONE, loss.atMillis(), null)); // its writer's view was outdated
            return;
        }
        boolean wasLost = held != null && held.isLost();
        if (held != null) {
            remove(index);
        }
        boolean admitted = makeRoom(loss, wasLost);
        if (admitted) {
            append(interner.intern(loss));
        }
        if (admitted && loss.isLost() && !wasLost) {
            local.observe(new TopEvent.GroupLost(loss.asMissing()));
        } else if (wasLost && !loss.isLost()) {
            foundNanos = loss.state() == Loss.State.FOUND ? local.nowNanos() : foundNanos;
            local.observe(new TopEvent.GroupResolved(loss.group(), loss.state() == Loss.State.GONE));
        }
    }

    /**
     * Evicts the oldest record of the same kind if necessary. Returns false if that would be the new record, unless it
     * resolves a loss and so must be passed on.
     */
    private boolean makeRoom(Loss loss, boolean wasLost) {
        if (loss.isLost() ? lostCount < LOST_MAX : records.size() - lostCount < RESOLVED_MAX) {
            return true;
        }
        int oldest = -1;
        for (int i = 0; i < records.size(); i++) {
            Loss held = records.get(i);
            if (held.isLost() == loss.isLost()
                    && (oldest < 0 || held.atMillis() < records.get(oldest).atMillis())) {
                oldest = i;
            }
        }
        boolean newer = wasLost || loss.atMillis() > records.get(oldest).atMillis();
        if (newer) {
            remove(oldest);
        }
        return newer;
    }

    private void append(Loss loss) {
        if (records.size() == versions.length) {
            versions = Arrays.copyOf(versions, versions.length + 1 + versions.length / 4);
        }
        versions[records.size()] = ++version;
        records.add(loss);
        changed(loss, 1);
        assert lostCount <= LOST_MAX && lostCount == stream().count() : "lost groups are miscounted";
    }

    private void remove(int index) {
        changed(records.remove(index), -1);
        System.arraycopy(versions, index + 1, versions, index, records.size() - index);
    }

    private void changed(Loss loss, int by) {
        snapshot = null;
        if (loss.isLost()) {
            lostCount += by;
            lost = null;
        }
    }

    /** Drops the records that are older than the retention. */
    public void expire() {
        for (int i = records.size() - 1; i >= 0; i--) {
            Loss held = records.get(i);
            if (isExpired(held)) {
                remove(i);
                if (held.isLost()) {
                    local.observe(new TopEvent.GroupResolved(held.group(), true));
                }
            }
        }
    }

    /** A time far in the future counts too, or the record could never expire. */
    private boolean isExpired(Loss loss) {
        return loss.atMillis() < local.wallMillis() - forgetMillis
                || loss.atMillis() > local.wallMillis() + forgetMillis;
    }

    /** Returns the records of the lost groups, in the order of their versions. */
    Stream<Loss> stream() {
        return records.stream().filter(Loss::isLost);
    }

    /** Returns the version of the latest record that is held, or 0. */
    public long version() {
        return records.isEmpty() ? 0 : versions[records.size() - 1];
    }

    /** Returns the first records after a version, which must be below {@link #version}. */
    public TopMessage.Losses after(long acknowledged) {
        int index = Arrays.binarySearch(versions, 0, records.size(), acknowledged);
        int from = index < 0 ? -index - 1 : index + 1;
        int to = Math.min(records.size(), from + TopMessage.LOSSES_PAGE);
        return new TopMessage.Losses(versions[to - 1], List.copyOf(records.subList(from, to)));
    }
}
