package io.murmur.sim.audit;

import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.sim.check.DurabilityChecker;
import io.murmur.sim.check.Removals;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Scenario;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the expectation {@code dataIsSafe}: each lost write and each undone deletion needs a {@link Limit}. */
public final class DataAudit {
    private final Swarm swarm;
    private final Removals removals;
    private final EntryLog log;
    private final Absences absences;
    private final CollectionCheck collection;
    private final BitSet judged = new BitSet();

    /** The latest version of each counter part that no base covers yet. */
    private final Map<Hash, Copies> unfolded = new LinkedHashMap<>();

    private final Set<Limit> limits = new HashSet<>();

    /** The names of the merging values of which a part has met a limit. */
    private final Set<String> inexact = new HashSet<>();

    private final Map<String, Violation> violations = new TreeMap<>();

    public DataAudit(Scenario scenario, Swarm swarm, Removals removals) {
        this.swarm = swarm;
        this.removals = removals;
        log = new EntryLog(swarm);
        absences = new Absences(scenario, swarm);
        collection = new CollectionCheck(scenario, swarm);
    }

    /** Records a round, after which these agents are live and honest. */
    public void check(IntStream agents) {
        judged.clear();
        agents.forEach(judged::set);
        log.update(removals).forEach(this::noteFold);
        absences.update(log.all());
        collection.check(judged);
    }

    private void noteFold(Copies fresh) {
        Part part = Part.read(fresh.entry);
        if (part == null || part.kind() != ValueKind.COUNTER) {
            return;
        }
        for (Copies other : List.copyOf(unfolded.values())) {
            boolean folded = DurabilityChecker.isFolded(other.entry, fresh.entry);
            if (folded ? !hasHad(fresh.author, other) : DurabilityChecker.isFolded(fresh.entry, other.entry)) {
                excuse(fresh, Limit.LATE_SHARE);
            }
            if (folded) {
                unfolded.remove(other.entry.key());
            }
        }
        unfolded.put(fresh.entry.key(), fresh);
    }

    /** Several agents may write the same base. A part that arrived in the round of the fold may have followed it. */
    private boolean hasHad(int agent, Copies part) {
        return agent >= 0
                && log.versions(part)
                        .anyMatch(each -> each.disks.get(agent)
                                && !each.arrived.get(agent)
                                && isSameValue(each.entry, part.entry));
    }

    /** Returns whether the run may end. */
    public boolean isOver() {
        return collection.isOver();
    }

    /** Judges every value at the end of the run, and returns the first violation of each kind. */
    public List<Violation> finish() {
        for (Copies value : log.all()) {
            boolean held = value.holders.intersects(judged);
            if (held && value.deletion != null && hasArrived(value.deletion, value)) {
                judge(
                        value,
                        whyUndone(value, value.deletion),
                        "no deletion is undone",
                        "has outlasted " + value.deletion.entry);
            } else if (!held && !value.entry.isTombstone() && !isObsolete(value)) {
                judge(
                        value,
                        whyLost(value),
                        "no write is lost",
                        value.savedBy.isEmpty() ? "is gone" : "was set aside by " + value.savedBy);
            }
        }
        return Stream.concat(violations.values().stream(), collection.violations().stream())
                .toList();
    }

    /** A deletion need not cross a partition that never ends. */
    private boolean hasArrived(Copies deletion, Copies value) {
        return !swarm.isPartitioned() || deletion.disks.intersects(value.holders);
    }

    /** A version from a wrong clock is replaced by a lower one with the same value. */
    private boolean isObsolete(Copies value) {
        return log.versions(value)
                        .anyMatch(other -> other.entry.supersedes(value.entry)
                                || (other.holders.intersects(judged) && isSameValue(other.entry, value.entry)))
                || log.hasExpired(value.entry)
                || unfolded.values().stream().anyMatch(base -> DurabilityChecker.isFolded(value.entry, base.entry));
    }

    private static boolean isSameValue(Entry one, Entry other) {
        return one.kind() == other.kind()
                && switch (one.kind()) {
                    case INLINE -> Arrays.equals(one.value(), other.value());
                    case REFERENCE -> one.reference().equals(other.reference());
                    case TOMBSTONE -> false;
                };
    }

    private @Nullable Limit whyLost(Copies value) {
        if (!value.disks.intersects(judged)) {
            return Limit.LOST_DISK;
        }
        if (log.versions(value).anyMatch(each -> each.skewed)) {
            return Limit.WRONG_CLOCK;
        }
        // an agent publishes what it wrote while it was cut off, unless a liar told it that it was not
        boolean mayDoubt = !value.isUnshared() || !swarm.allHonest();
        boolean saved = value.disks.stream()
                .filter(judged::get)
                .allMatch(index -> value.savedBy.get(index) && absences.wasAbsentSince(index, value.entry));
        return mayDoubt && saved ? Limit.SET_ASIDE : null;
    }

    private @Nullable Limit whyUndone(Copies value, Copies deletion) {
        if (!deletion.disks.intersects(judged)) {
            return Limit.LOST_DISK;
        }
        if (value.skewed || deletion.skewed) {
            return Limit.WRONG_CLOCK;
        }
        if (deletion.holders.intersects(judged)) {
            return null;
        }
        if (value.replacedBy.isEmpty()) {
            return Limit.OFFLINE_WRITE; // the side that deleted the key never had this value
        }
        // an agent publishes the deletions that it made while it was cut off
        return deletion.isUnshared() ? deletion.excuse : value.excuse;
    }

    private void judge(Copies value, @Nullable Limit limit, String rule, String what) {
        if (limit == null) {
            violations.putIfAbsent(
                    rule, new Violation(rule, swarm.rounds(), value.entry + " of agent " + value.author + " " + what));
        } else {
            excuse(value, limit);
        }
    }

    private void excuse(Copies value, Limit limit) {
        limits.add(limit);
        Part part = Part.read(value.entry);
        if (part != null) {
            inexact.add(part.name());
        }
    }

    /** Returns whether a merging value must include every accepted change. Call after {@link #finish}. */
    public boolean isExact(String name) {
        return !inexact.contains(name);
    }

    /** Returns the limits that have cost a write or a deletion. Call after {@link #finish}. */
    public List<Limit> limits() {
        return limits.stream().sorted().toList();
    }
}
