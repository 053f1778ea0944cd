package io.murmur.sim.audit;

import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Version;
import io.murmur.sim.check.DurabilityChecker;
import io.murmur.sim.check.Removals;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the expectation {@code dataIsSafe}: each lost write, each key that vanishes for a while and each undone
 * deletion needs a {@link Limit}. It judges by acknowledged writes, what agents store, and the injected faults, and
 * never by what an agent believes about its peers.
 */
public final class DataAudit {
    /** The time within which agents that a fault has separated are promised to meet again. */
    private static final long REUNION_MILLIS = 120_000;

    private final Scenario scenario;
    private final Swarm swarm;
    private final ClientLog clients;
    private final Removals removals;
    private final EntryLog log;
    private final Absences absences;
    private final Revivals revivals;
    private final CollectionCheck collection;
    private final Processes processes;
    private final ValueLog largeValues;
    private final ReadyValuesCheck readiness;
    private final HandoverCheck handovers;
    private final BitSet judged = new BitSet();

    /** Those of the judged agents that have readers, because they are not incomplete. */
    private final BitSet serving = new BitSet();

    /** The latest version of each counter part that no base covers yet. */
    private final Map<Hash, Copies> unfolded = new LinkedHashMap<>();

    private final Set<Limit> limits = new HashSet<>();

    /** The names of the merging values of which a part has met a limit. */
    private final Set<String> inexact = new HashSet<>();

    private final Map<String, Violation> violations = new TreeMap<>();

    public DataAudit(Scenario scenario, Swarm swarm, Removals removals, ClientLog clients) {
        this.scenario = scenario;
        this.swarm = swarm;
        this.clients = clients;
        this.removals = removals;
        swarm.trackSaves();
        log = new EntryLog(swarm, clients, scenario.faults().stream().anyMatch(Fault.Clock.class::isInstance));
        absences = new Absences(scenario, swarm);
        revivals = new Revivals(scenario, swarm, absences);
        collection = new CollectionCheck(scenario, swarm);
        processes = new Processes(scenario, swarm);
        largeValues = new ValueLog(swarm, processes);
        readiness = new ReadyValuesCheck(swarm, processes, largeValues);
        handovers = new HandoverCheck(swarm, processes, log);
    }

    /** Records a round, after which these agents are live and honest. */
    public void check(IntStream agents) {
        judged.clear();
        agents.forEach(judged::set);
        serving.clear();
        judged.stream().filter(index -> !agent(index).sync().isIncomplete()).forEach(serving::set);
        absences.update();
        log.update(removals);
        log.fresh().forEach(this::noteFold);
        log.all().forEach(this::noteWitness);
        log.drops().forEach(drop -> checkDrop(drop.copies(), drop.agent()));
        revivals.update(log.all());
        collection.check(serving);
        processes.update();
        largeValues.update(log.fresh());
        log.fresh().forEach(this::noteOverwrite);
        readiness.check();
        if (swarm.allHonest()) {
            removals.confirmed().forEach(this::checkSaved);
            processes.justLeft().forEach(leaver -> handovers.onLeft(leaver, removals.takeAtRisk(leaver)));
            processes.justLeft().forEach(this::checkHandover);
        }
    }

    /** A writer has just been told that its write is saved. */
    private void checkSaved(long number) {
        Copies value = log.find(clients.all().get((int) number).entry());
        if (value == null || !isWorthKeeping(value)) {
            return;
        }
        ValueLog.Value bytes = value.value;
        if (!log.wasSaved(value, index -> bytes == null || bytes.wasEverAt(index))) {
            judge(value, null, "an acknowledged write is saved", "is on no disk");
        }
    }

    /** Notes whether a large value replaces one that its writer had, while a lasting peer could have stored both. */
    private void noteOverwrite(Copies fresh) {
        ValueLog.Value bytes = fresh.value;
        long sinceMillis = swarm.trueMillis() - Absences.MARGIN_MILLIS;
        if (bytes != null
                && !absences.wasAwayAfter(fresh.author, sinceMillis)
                && absences.senders(fresh.author)
                        .anyMatch(peer -> !absences.wasAwayAfter(peer, sinceMillis)
                                && !agent(peer).lifecycle().leaving()
                                && LargeValues.isKeeper(swarm, peer, fresh.entry))) {
            bytes.previous = log.versions(fresh)
                    .filter(other -> other.reached.get(fresh.author) && fresh.entry.supersedes(other.entry))
                    .reduce((one, other) -> one.entry.supersedes(other.entry) ? one : other)
                    .orElse(null);
        }
    }

    private void checkHandover(int leaver) {
        List<Copies> writes = log.all().stream()
                .filter(each -> each.holders.get(leaver) && isWorthKeeping(each))
                .filter(each -> each.author == leaver || !Swarm.isEphemeral(agent(leaver))) // it confirms nothing
                .toList();
        handovers.check(leaver, writes);
    }

    /** Returns whether an entry is a client's latest write or deletion, and is meant to outlive its author. */
    private boolean isWorthKeeping(Copies each) {
        boolean lasts = each.write == null
                ? !each.entry.isTombstone()
                : !each.write.lifetime().withOwner();
        return lasts && !isObsolete(each) && log.versions(each).noneMatch(other -> other.skewed);
    }

    private void noteWitness(Copies value) {
        if (!value.mayBeShared && value.isUnshared() && value.holders.get(value.author)) {
            long watermark = agent(value.author).state().watermark();
            // a datagram may still have been on its way to an author that was just cut off
            value.mayBeShared = !absences.isAwaySince(value.author, value.millis - Absences.MARGIN_MILLIS - 1_000)
                    && swarm.trueMillis() - value.millis <= 1_000;
            value.mayBeShared |= absences.senders(value.author)
                    .anyMatch(other -> agent(other).state().watermark() <= watermark);
        }
        if (value.witnessedMillis == Long.MAX_VALUE
                && !value.arrived.isEmpty()
                && !witnesses(value).isEmpty()) {
            value.witnessedMillis = swarm.trueMillis();
        }
    }

    /** Returns the holders of a value that have not been away since it was written. */
    private BitSet witnesses(Copies value) {
        BitSet witnesses = new BitSet();
        value.holders.stream()
                .filter(index -> !absences.wasAwayAfter(index, value.millis))
                .forEach(witnesses::set);
        return witnesses;
    }

    /** A reader of this agent has just seen a value disappear. */
    private void checkDrop(Copies value, int agent) {
        if (value.write != null
                && !value.entry.isTombstone()
                && !value.write.lifetime().withOwner()
                && swarm.honest(agent)
                && !isObsolete(value)
                && !isAhead(value, agent)
                && value.write.endMillis() > agent(agent).wallMillis() // a TTL ends by each agent's clock
                && !maySetAside(value, agent)) {
            judge(value, null, "no live key vanishes", "has vanished at agent " + agent);
        }
    }

    /** A version that is ahead of true time or of an agent's clock is withdrawn until it is corrected. */
    private boolean isAhead(Copies value, int agent) {
        long driftMillis = scenario.settings().gossip().driftNanosMax() / 1_000_000;
        return log.versions(value).anyMatch(each -> each.skewed)
                || Version.millis(value.entry.version()) > agent(agent).wallMillis() + driftMillis;
    }

    /** Returns whether an agent has saved a value that the swarm lacks, or has only just received. */
    private boolean maySetAside(Copies value, int agent) {
        boolean known = value.witnessedMillis <= swarm.trueMillis() - Absences.MARGIN_MILLIS;
        return value.savedBy.get(agent)
                && !(known && serving.get(agent) && swarm.allHonest() && absences.meets(agent, witnesses(value)));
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
                                && EntryLog.isSameValue(each.entry, part.entry));
    }

    /** Returns whether the run may end. */
    public boolean isOver() {
        return collection.isOver();
    }

    /** Judges every value at the end of the run, and returns the first violation of each kind. */
    public List<Violation> finish() {
        for (Copies value : log.all()) {
            boolean held = value.holders.intersects(judged);
            if (value.holders.intersects(serving)
                    && value.deletion != null
                    && hasEnded(value.deletion)
                    && hasArrived(value.deletion, value)) {
                judge(
                        value,
                        whyUndone(value, value.deletion),
                        "no deletion is undone",
                        "has outlasted " + value.deletion.entry);
            } else if (!held && !hasEnded(value) && !isObsolete(value)) {
                judge(
                        value,
                        whyLost(value),
                        "no write is lost",
                        value.savedBy.isEmpty() ? "is gone" : "was set aside by " + value.savedBy);
            } else if (!value.holders.intersects(serving)
                    && !serving.isEmpty()
                    && !hasEnded(value)
                    && !isObsolete(value)) {
                judge(value, null, "no ready agent lacks a value", "is only at incomplete agents");
            }
        }
        largeValues.all().forEach(this::judgeBytes);
        return Stream.of(
                        violations.values(),
                        handovers.violations(),
                        readiness.violations(),
                        clients.violations(),
                        collection.violations())
                .flatMap(Collection::stream)
                .toList();
    }

    /** Finds bytes that a running agent has dropped, and an entry that has replaced a value without its bytes. */
    private void judgeBytes(ValueLog.Value bytes) {
        Copies value = bytes.copies;
        if (value.holders.intersects(judged)
                && judged.stream().noneMatch(bytes::isAt)
                && !hasEnded(value)
                && !isObsolete(value)) {
            judge(value, whyBytesAreLost(bytes), "no write is lost", "has outlasted its large value");
        }
    }

    private @Nullable Limit whyBytesAreLost(ValueLog.Value bytes) {
        if (!bytes.wasDropped()) {
            boolean shared = IntStream.range(0, swarm.capacity())
                    .anyMatch(index -> index != bytes.copies.author && !swarm.isJob(index) && bytes.wasEverAt(index));
            boolean destroys = bytes.previous != null && !hasEnded(bytes.previous) && !shared;
            return destroys ? null : Limit.LOST_DISK;
        }
        if (log.versions(bytes.copies).anyMatch(each -> each.skewed)) {
            return Limit.WRONG_CLOCK;
        }
        return bytes.copies.savedBy.isEmpty() ? null : Limit.SET_ASIDE;
    }

    /** Returns whether an entry is a tombstone, or has ended with its TTL or its owner. */
    private boolean hasEnded(Copies each) {
        return each.entry.isTombstone()
                || (each.write != null
                        && (log.hasExpired(each) || (each.write.lifetime().withOwner() && !hasOwner(each))));
    }

    /** An owner that has crashed publishes its keys again if it has kept its disk. One that has left need not. */
    private boolean hasOwner(Copies value) {
        return judged.get(value.author)
                && agent(value.author).id() == value.entry.owner()
                && value.disks.get(value.author)
                && !(absences.wasAwayAfter(value.author, value.millis)
                        && scenario.faults().stream().anyMatch(Fault.Leave.class::isInstance));
    }

    /** A deletion need not cross a partition that never ends. */
    private boolean hasArrived(Copies deletion, Copies value) {
        return !swarm.isPartitioned() || deletion.disks.intersects(value.holders);
    }

    /** A version from a wrong clock is replaced by a lower one with the same value. */
    private boolean isObsolete(Copies value) {
        return log.versions(value)
                        .anyMatch(other -> other.entry.supersedes(value.entry)
                                || (value.write == null
                                        && other.holders.intersects(judged)
                                        && EntryLog.isSameValue(other.entry, value.entry)))
                || log.hasExpired(value)
                || unfolded.values().stream().anyMatch(base -> DurabilityChecker.isFolded(value.entry, base.entry));
    }

    private @Nullable Limit whyLost(Copies value) {
        if (!value.disks.intersects(judged)) {
            return Limit.LOST_DISK;
        }
        if (log.versions(value).anyMatch(each -> each.skewed)) {
            return Limit.WRONG_CLOCK;
        }
        // an agent publishes what it wrote while it was cut off, unless a liar told it that it was not
        boolean mayDoubt = !value.isUnshared() || value.mayBeShared || !swarm.allHonest();
        boolean saved = value.disks.stream()
                .filter(judged::get)
                .allMatch(index ->
                        value.savedBy.get(index) && absences.wasAwayAfter(index, value.millis - REUNION_MILLIS));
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
        boolean offline = deletion.entry.isTombstone() && deletion.isUnshared() && !deletion.mayBeShared;
        boolean returnsWithOwner = value.write != null && value.write.lifetime().withOwner() && value.excuse != null;
        return offline && !returnsWithOwner ? deletion.excuse : value.excuse;
    }

    private Agent agent(int index) {
        return Objects.requireNonNull(swarm.agent(index));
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
