package io.murmur.sim.run;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.handover.Confirmations;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.audit.ClientLog;
import io.murmur.sim.check.Removals;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.merging.MergingWorkload;
import io.murmur.sim.scenario.Opinions;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.Workload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the workload, acting as the agents' applications. A rejected write is retried before every round until it is
 * accepted. One that lacks room is given up, unless the scenario expects {@code noWriteLost}.
 */
final class WorkloadDriver {
    private static final long PURPOSE = 0x3217;
    private static final long KEY = 1;
    private static final long DELETE = 2;
    private static final long VALUE = 3;
    private static final long ENDING = 4;
    private static final long TTL = 5;
    private static final long EPHEMERAL = 6;
    private static final long CHURN = 7;
    private static final long SIZE = 8;

    private final Workload workload;
    private final Swarm swarm;
    private final UpdateTracker tracker;
    private final SeededChoice choice;
    private final OpinionWorkload opinions;
    private final MergingWorkload merging;
    private final FloodDriver flood;
    private final Removals removals;
    private final boolean waitsForRoom;
    private final boolean awaitsSaves;
    private final ClientLog clients = new ClientLog();
    private final List<String> keys = new ArrayList<>();
    private final Map<Hash, Entry> newest = new LinkedHashMap<>();
    private final List<Write> waiting = new ArrayList<>();
    private long rejections;
    private int lasting;
    private int churned;
    private long lastVersions;

    /** A requested write; a null value is a deletion. */
    private record Write(int writer, Bytes key, @Nullable Bytes value, Lifetime lifetime) {}

    WorkloadDriver(Scenario scenario, Swarm swarm, UpdateTracker tracker, Removals removals) {
        this.removals = removals;
        this.workload = scenario.workload();
        this.waitsForRoom = scenario.expectations().noWriteLost();
        this.awaitsSaves = scenario.expectations().dataIsSafe();
        this.swarm = swarm;
        this.tracker = tracker;
        this.choice = new SeededChoice(swarm, PURPOSE);
        this.opinions = new OpinionWorkload(workload, swarm);
        this.merging = new MergingWorkload(workload.merging(), swarm);
        this.flood = new FloodDriver(scenario, swarm);
    }

    /** Issues the writes that are due before the next round. Returns false if there are none. */
    boolean write() {
        long round = swarm.rounds();
        boolean retried = !waiting.isEmpty();
        waiting.removeIf(write -> !swarm.running(write.writer) || (!swarm.paused(write.writer) && tryWrite(write)));
        if (!workload.writesBefore(round)) {
            return retried;
        }
        for (int i = 0; i < workload.perRound(); i++) {
            long randomBits = choice.randomBits(round, i);
            int writer = choice.member(randomBits);
            if (writer >= 0) {
                nextWrites(writer, randomBits).forEach(this::request);
            }
        }
        for (int i = 0; i < workload.merging().perRound(); i++) {
            long randomBits = choice.randomBits(round, -1 - i);
            int writer = choice.member(randomBits);
            if (writer >= 0 && !merging.change(writer, randomBits)) {
                rejections++;
            }
            if (writer >= 0 && awaitsSaves) {
                swarm.command(
                        writer, agent -> agent.confirmations(swarm.nowNanos()).confirmAll(Removals.UNAUDITED));
            }
        }
        boolean hasOpinions = workload.opinions() != Opinions.NONE;
        if (hasOpinions) {
            writeOpinions(round);
        }
        return retried
                || hasOpinions
                || workload.perRound() > 0
                || workload.merging().perRound() > 0;
    }

    private List<Write> nextWrites(int writer, long randomBits) {
        Bytes value = Bytes.of(value(randomBits));
        if (lasting < workload.lasting()) {
            return List.of(new Write(writer, Bytes.utf8("lasting-" + lasting++), value, Lifetime.FOREVER));
        }
        boolean deletes = swarm.rounds() >= workload.deletesFrom();
        if (deletes && SplitMix64.unit(mix(randomBits, CHURN)) < workload.churn()) {
            Bytes key = Bytes.utf8("churn-" + churned++);
            return List.of(
                    new Write(writer, key, value, Lifetime.FOREVER), new Write(writer, key, null, Lifetime.FOREVER));
        }
        if (deletes && !keys.isEmpty() && SplitMix64.unit(mix(randomBits, DELETE)) < workload.deletes()) {
            Bytes key = Bytes.utf8(keys.get(SeededChoice.below(mix(randomBits, KEY), keys.size())));
            return List.of(new Write(writer, key, null, Lifetime.FOREVER));
        }
        return List.of(new Write(writer, Bytes.utf8(key(randomBits)), value, lifetime(randomBits)));
    }

    private Lifetime lifetime(long randomBits) {
        double range = Math.max(1, (double) workload.ttlMillisMax() / workload.ttlMillis());
        long millis = (long) (workload.ttlMillis() * StrictMath.pow(range, SplitMix64.unit(mix(randomBits, TTL))));
        return new Lifetime(
                SplitMix64.unit(mix(randomBits, ENDING)) < workload.ending() ? millis : 0,
                SplitMix64.unit(mix(randomBits, EPHEMERAL)) < workload.ephemeral());
    }

    private void request(Write write) {
        if (!tryWrite(write)) {
            waiting.add(write);
        }
    }

    private void writeOpinions(long round) {
        for (int agent = 0; agent < swarm.capacity(); agent++) {
            if (swarm.running(agent) && !swarm.paused(agent) && opinions.writes(agent, round)) {
                request(new Write(agent, opinions.key(agent), opinions.opinion(agent, round), Lifetime.FOREVER));
            }
        }
    }

    /** Returns false if the write is to be retried. */
    private boolean tryWrite(Write write) {
        Agent agent = Objects.requireNonNull(swarm.agent(write.writer));
        switch (outcome(write)) {
            case null -> {
                return !waitsForRoom;
            }
            case Outcome.Written(Entry entry) -> {
                if (awaitsSaves) {
                    int number = clients.all().size();
                    swarm.command(
                            write.writer,
                            writer -> writer.confirmations(swarm.nowNanos())
                                    .confirm(number, List.of(entry), 1, Confirmations.TIMEOUT_NANOS));
                }
                clients.acknowledged(entry, write.writer, write.lifetime, agent.wallMillis());
                if (write.lifetime.expires()) {
                    removals.expiresFrom(
                            entry, agent.wallMillis() + (write.lifetime.withOwner() ? 0 : write.lifetime.millis()));
                }
                tracker.wrote(entry, write.writer, swarm.rounds(), swarm.nowNanos());
                newest.merge(entry.key(), entry, (before, now) -> now.supersedes(before) ? now : before);
                return true;
            }
            case Outcome.Rejected(WriteRejection reason) -> {
                rejections++;
                if (reason == WriteRejection.FULL && write.value == null) {
                    clients.refusedDeletion(agent, write.key, write.writer, swarm.rounds());
                }
                return reason == WriteRejection.FULL && !waitsForRoom;
            }
        }
    }

    /** Returns null if a large value does not fit in its writer's store. */
    private @Nullable Outcome outcome(Write write) {
        byte[] key = write.key.toArray();
        if (write.value == null) {
            return swarm.delete(write.writer, key);
        }
        boolean large = write.value.length() > Limits.VALUE_BYTES_CEILING;
        if (!write.lifetime.expires() && !large) {
            return swarm.put(write.writer, key, write.value.toArray());
        }
        EntryDraft.Content value = large ? swarm.store(write.writer, write.value) : new EntryDraft.Value(write.value);
        if (value instanceof EntryDraft.LargeValue stored && !swarm.upload(write.writer, key, stored)) {
            return new Outcome.Rejected(WriteRejection.BUSY);
        }
        return value == null
                ? null
                : swarm.write(write.writer, new EntryDraft(write.key, value, Scope.SWARM, write.lifetime));
    }

    /** Returns whether an owner may have renewed a key that ends with it, since the last call. */
    boolean ownersRenewed() {
        if (workload.ephemeral() == 0) {
            return false;
        }
        long before = lastVersions;
        lastVersions = IntStream.range(0, swarm.capacity())
                .mapToObj(swarm::agent)
                .filter(Objects::nonNull)
                .mapToLong(Agent::lastVersion)
                .sum();
        return lastVersions != before;
    }

    ClientLog clients() {
        return clients;
    }

    FloodDriver flood() {
        return flood;
    }

    MergingWorkload merging() {
        return merging;
    }

    /** Returns the number of writes that are waiting for a retry. */
    int waiting() {
        return waiting.size();
    }

    /** Returns the number of rejections so far. */
    long rejections() {
        return rejections + flood.rejections();
    }

    private String key(long randomBits) {
        if (workload.keys() > 0 && keys.size() == workload.keys()) {
            return keys.get(SeededChoice.below(mix(randomBits, KEY), keys.size()));
        }
        String key = "key-" + keys.size();
        keys.add(key);
        return key;
    }

    private byte[] value(long randomBits) {
        int spread = Math.max(0, workload.valueBytesMax() - workload.valueBytes());
        byte[] value = new byte[workload.valueBytes() + SeededChoice.below(mix(randomBits, SIZE), spread + 1)];
        for (int i = 0; i < value.length; i++) {
            value[i] = (byte) mix(randomBits, VALUE, i);
        }
        return value;
    }

    /** Returns the tombstones of the currently deleted keys. */
    List<Entry> deletions() {
        return newest.values().stream().filter(Entry::isTombstone).toList();
    }
}
