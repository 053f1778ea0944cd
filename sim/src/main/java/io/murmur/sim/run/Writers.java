package io.murmur.sim.run;

import static io.murmur.protocol.random.SplitMix64.mix;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.ending.Lifetime;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Opinions;
import io.murmur.sim.scenario.Workload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The applications. They let their agents write what the workload says. If an agent refuses a write, it is tried again
 * before each round until the agent takes it.
 */
final class Writers {
    private static final long PURPOSE = 0x3217;
    private static final long KEY = 1;
    private static final long DELETE = 2;
    private static final long VALUE = 3;
    private static final long ENDING = 4;

    private final Workload workload;
    private final Swarm swarm;
    private final UpdateTracker tracker;
    private final SeededChoice choice;
    private final OpinionWriters opinions;
    private final @Nullable EndedKeys ended;
    private final List<String> keys = new ArrayList<>();
    private final Map<Hash, Entry> newest = new LinkedHashMap<>();
    private final List<Write> waiting = new ArrayList<>();
    private long refused;

    /** A write that an application wants of its agent. */
    private record Write(int writer, Bytes key, @Nullable Bytes value, boolean ends) {}

    /** @param ended is told of all writes if some of them end by themselves; else null */
    Writers(Workload workload, Swarm swarm, UpdateTracker tracker, @Nullable EndedKeys ended) {
        this.ended = ended;
        this.workload = workload;
        this.swarm = swarm;
        this.tracker = tracker;
        this.choice = new SeededChoice(swarm, PURPOSE);
        this.opinions = new OpinionWriters(workload, swarm);
    }

    /** Makes the writes that are due before the next round. Returns false if there are none. */
    boolean write() {
        long round = swarm.rounds();
        boolean late = !waiting.isEmpty();
        waiting.removeIf(write -> !swarm.running(write.writer) || (!swarm.halted(write.writer) && taken(write)));
        if (round < workload.from() || round > workload.to()) {
            return late;
        }
        for (int i = 0; i < workload.perRound(); i++) {
            long luck = choice.luck(round, i);
            int writer = choice.member(luck);
            if (writer >= 0) {
                Write write = wanted(writer, luck);
                if (!taken(write)) {
                    waiting.add(write);
                }
            }
        }
        boolean said = workload.opinions() != Opinions.NONE;
        if (said) {
            sayOpinions(round);
        }
        return late || said || workload.perRound() > 0;
    }

    private Write wanted(int writer, long luck) {
        if (!keys.isEmpty() && SplitMix64.unit(mix(luck, DELETE)) < workload.deletes()) {
            return new Write(writer, bytes(keys.get(SeededChoice.below(mix(luck, KEY), keys.size()))), null, false);
        }
        boolean ends = SplitMix64.unit(mix(luck, ENDING)) < workload.ending();
        return new Write(writer, bytes(key(luck)), Bytes.of(value(luck)), ends);
    }

    private static Bytes bytes(String key) {
        return Bytes.of(key.getBytes(UTF_8));
    }

    private void sayOpinions(long round) {
        for (int agent = 0; agent < swarm.places(); agent++) {
            if (swarm.running(agent) && !swarm.halted(agent) && opinions.speaks(agent, round)) {
                Write write = new Write(agent, opinions.key(agent), opinions.opinion(agent, round), false);
                if (!taken(write)) {
                    waiting.add(write);
                }
            }
        }
    }

    private boolean taken(Write write) {
        switch (Objects.requireNonNull(outcome(write), "a member that does not run")) {
            case Outcome.Written(Entry entry) -> {
                if (ended != null) {
                    ended.wrote(entry, write.ends);
                }
                tracker.wrote(entry, swarm.rounds(), swarm.nowNanos());
                newest.merge(entry.key(), entry, (before, now) -> now.supersedes(before) ? now : before);
                return true;
            }
            case Outcome.Refused _ -> {
                refused++;
                return false;
            }
        }
    }

    private @Nullable Outcome outcome(Write write) {
        byte[] key = write.key.toArray();
        if (write.value == null) {
            return swarm.delete(write.writer, key);
        }
        if (!write.ends) {
            return swarm.put(write.writer, key, write.value.toArray());
        }
        EntryDraft.Value value = new EntryDraft.Value(write.value);
        Lifetime lifetime = new Lifetime(workload.ttlMillis(), false);
        return swarm.write(write.writer, new EntryDraft(write.key, value, Scope.SWARM, lifetime));
    }

    /** Returns how many writes were refused and wait to be tried again. */
    int waiting() {
        return waiting.size();
    }

    /** Returns how often a write was refused. */
    long refused() {
        return refused;
    }

    private String key(long luck) {
        if (workload.keys() > 0 && keys.size() == workload.keys()) {
            return keys.get(SeededChoice.below(mix(luck, KEY), keys.size()));
        }
        String key = "key-" + keys.size();
        keys.add(key);
        return key;
    }

    private byte[] value(long luck) {
        byte[] value = new byte[workload.valueBytes()];
        for (int i = 0; i < value.length; i++) {
            value[i] = (byte) mix(luck, VALUE, i);
        }
        return value;
    }

    /** Returns the newest entries of the keys that are deleted. */
    List<Entry> deletions() {
        return newest.values().stream().filter(Entry::isTombstone).toList();
    }
}
