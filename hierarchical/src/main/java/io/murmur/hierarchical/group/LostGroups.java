package io.murmur.hierarchical.group;

import io.murmur.hierarchical.tree.Loss;
import io.murmur.hierarchical.tree.MissingGroup;
import io.murmur.hierarchical.wire.TopMessage;
import io.murmur.protocol.host.AgentContext;
import java.util.ArrayList;
import java.util.Collections;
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

    /** The maximum number of groups that are remembered as found or gone. */
    static final int RESOLVED_MAX = 128;

    private final AgentContext local;
    private final ValueInterner interner;
    private final long forgetMillis;
    /** In the order of their versions. */
    private final List<Versioned> records = new ArrayList<>(1);

    private long version;
    private long foundNanos = Long.MIN_VALUE;
    private List<MissingGroup> lost = List.of();

    private record Versioned(Loss loss, long version) {}

    LostGroups(AgentContext local, ValueInterner interner, long forgetMillis) {
        this.local = local;
        this.interner = interner;
        this.forgetMillis = forgetMillis;
    }

    /** Returns the groups that are lost, oldest first. */
    public List<MissingGroup> lost() {
        return lost;
    }

    /** Returns the record of a group, or null. */
    public @Nullable Loss find(long group) {
        for (Versioned held : records) {
            if (held.loss.group() == group) {
                return held.loss;
            }
        }
        return null;
    }

    /** Returns whether a group has left or was forgotten. */
    public boolean isGone(long group) {
        Loss held = find(group);
        return held != null && held.state() == Loss.State.GONE;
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
        return (int) stream(true)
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
        record(new Loss(group, Loss.State.GONE, local.nowMillis(), null));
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
        Loss held = find(loss.group());
        if (isExpired(loss) || (held != null && !loss.isAfter(held))) {
            return;
        }
        boolean wasLost = held != null && held.isLost();
        records.removeIf(each -> each.loss.group() == loss.group());
        boolean admitted = makeRoom(loss, wasLost);
        if (admitted) {
            records.add(new Versioned(interner.intern(loss), ++version));
        }
        index();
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
        List<Loss> alike = stream(loss.isLost()).toList();
        if (alike.size() < (loss.isLost() ? LOST_MAX : RESOLVED_MAX)) {
            return true;
        }
        Loss oldest = Collections.min(alike, Comparator.comparingLong(Loss::atMillis));
        boolean newer = wasLost || loss.atMillis() > oldest.atMillis();
        if (newer) {
            records.removeIf(each -> each.loss.group() == oldest.group());
        }
        return newer;
    }

    /** Drops the records that are older than the retention. */
    public void expire() {
        List<MissingGroup> before = lost;
        if (records.removeIf(each -> isExpired(each.loss))) {
            index();
            before.stream()
                    .filter(missing -> find(missing.group()) == null)
                    .forEach(missing -> local.observe(new TopEvent.GroupResolved(missing.group(), true)));
        }
    }

    /** A time far in the future counts too, or the record could never expire. */
    private boolean isExpired(Loss loss) {
        return loss.atMillis() < local.nowMillis() - forgetMillis || loss.atMillis() > local.nowMillis() + forgetMillis;
    }

    private Stream<Loss> stream(boolean areLost) {
        return records.stream().map(Versioned::loss).filter(loss -> loss.isLost() == areLost);
    }

    private void index() {
        lost = interner.intern(stream(true)
                .sorted(Comparator.comparingLong(Loss::atMillis).thenComparingLong(Loss::group))
                .map(Loss::asMissing)
                .toList());
    }

    /** Returns the version of the latest record that is held, or 0. */
    public long version() {
        return records.isEmpty() ? 0 : records.getLast().version;
    }

    /** Returns the first records after a version, which must be below {@link #version}. */
    public TopMessage.Losses after(long acknowledged) {
        List<Versioned> page = records.stream()
                .filter(each -> each.version > acknowledged)
                .limit(TopMessage.LOSSES_MAX)
                .toList();
        return new TopMessage.Losses(
                page.getLast().version, page.stream().map(Versioned::loss).toList());
    }
}
