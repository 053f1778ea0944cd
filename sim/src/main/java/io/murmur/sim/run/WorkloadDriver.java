package io.murmur.sim.run;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.merging.MergingWorkload;
import io.murmur.sim.scenario.Opinions;
import io.murmur.sim.scenario.Workload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Applies the workload, acting as the agents' applications. A rejected write is retried before every round until it is
 * accepted.
 */
final class WorkloadDriver {
    private static final long PURPOSE = 0x3217;
    private static final long KEY = 1;
    private static final long DELETE = 2;
    private static final long VALUE = 3;
    private static final long ENDING = 4;

    private final Workload workload;
    private final Swarm swarm;
    private final UpdateTracker tracker;
    private final SeededChoice choice;
    private final OpinionWorkload opinions;
    private final MergingWorkload merging;
    private final LargeValueReader largeValues;
    private final @Nullable ExpiryChecker expiries;
    private final List<String> keys = new ArrayList<>();
    private final Map<Hash, Entry> newest = new LinkedHashMap<>();
    private final List<Write> waiting = new ArrayList<>();
    private long rejections;

    /** A requested write; a null value is a deletion. */
    private record Write(int writer, Bytes key, @Nullable Bytes value, boolean expires) {}

    /** Takes a null {@code expiries} if the workload has no expiring keys. */
    WorkloadDriver(Workload workload, Swarm swarm, UpdateTracker tracker, @Nullable ExpiryChecker expiries) {
        this.expiries = expiries;
        this.workload = workload;
        this.swarm = swarm;
        this.tracker = tracker;
        this.choice = new SeededChoice(swarm, PURPOSE);
        this.opinions = new OpinionWorkload(workload, swarm);
        this.merging = new MergingWorkload(workload.merging(), swarm);
        this.largeValues = new LargeValueReader(workload, swarm);
    }

    /** Issues the writes that are due before the next round. Returns false if there are none. */
    boolean write() {
        long round = swarm.rounds();
        boolean retried = !waiting.isEmpty();
        waiting.removeIf(write -> !swarm.running(write.writer) || (!swarm.paused(write.writer) && tryWrite(write)));
        if (round > workload.to()) {
            largeValues.read();
        }
        if (round < workload.from() || round > workload.to()) {
            return retried;
        }
        for (int i = 0; i < workload.perRound(); i++) {
            long randomBits = choice.randomBits(round, i);
            int writer = choice.member(randomBits);
            if (writer >= 0) {
                Write write = nextWrite(writer, randomBits);
                if (!tryWrite(write)) {
                    waiting.add(write);
                }
            }
        }
        for (int i = 0; i < workload.merging().perRound(); i++) {
            long randomBits = choice.randomBits(round, -1 - i);
            int writer = choice.member(randomBits);
            if (writer >= 0 && !merging.change(writer, randomBits)) {
                rejections++;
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

    private Write nextWrite(int writer, long randomBits) {
        if (!keys.isEmpty() && SplitMix64.unit(mix(randomBits, DELETE)) < workload.deletes()) {
            return new Write(
                    writer, Bytes.utf8(keys.get(SeededChoice.below(mix(randomBits, KEY), keys.size()))), null, false);
        }
        boolean expires = SplitMix64.unit(mix(randomBits, ENDING)) < workload.ending();
        return new Write(writer, Bytes.utf8(key(randomBits)), Bytes.of(value(randomBits)), expires);
    }

    private void writeOpinions(long round) {
        for (int agent = 0; agent < swarm.capacity(); agent++) {
            if (swarm.running(agent) && !swarm.paused(agent) && opinions.writes(agent, round)) {
                Write write = new Write(agent, opinions.key(agent), opinions.opinion(agent, round), false);
                if (!tryWrite(write)) {
                    waiting.add(write);
                }
            }
        }
    }

    private boolean tryWrite(Write write) {
        switch (Objects.requireNonNull(outcome(write), "the writer is not running")) {
            case Outcome.Written(Entry entry) -> {
                if (expiries != null) {
                    expiries.wrote(entry, write.expires);
                }
                tracker.wrote(entry, write.writer, swarm.rounds(), swarm.nowNanos());
                newest.merge(entry.key(), entry, (before, now) -> now.supersedes(before) ? now : before);
                return true;
            }
            case Outcome.Rejected _ -> {
                rejections++;
                return false;
            }
        }
    }

    private @Nullable Outcome outcome(Write write) {
        byte[] key = write.key.toArray();
        if (write.value == null) {
            return swarm.delete(write.writer, key);
        }
        boolean large = write.value.length() > Limits.VALUE_BYTES_CEILING;
        if (!write.expires && !large) {
            return swarm.put(write.writer, key, write.value.toArray());
        }
        EntryDraft.Content value = large ? swarm.store(write.writer, write.value) : new EntryDraft.Value(write.value);
        Lifetime lifetime = write.expires ? new Lifetime(workload.ttlMillis(), false) : Lifetime.FOREVER;
        return swarm.write(write.writer, new EntryDraft(write.key, value, Scope.SWARM, lifetime));
    }

    LargeValueReader largeValues() {
        return largeValues;
    }

    /** Returns the number of accepted writes that no live agent has, or of whose large value none has a copy. */
    long gone() {
        return tracker.gone(swarm) + largeValues.lost();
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
        return rejections;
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
        byte[] value = new byte[workload.valueBytes()];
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
