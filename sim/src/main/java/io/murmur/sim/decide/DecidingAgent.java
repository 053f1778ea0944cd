package io.murmur.sim.decide;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.engine.Backup;
import io.murmur.sim.store.InMemoryRecordStore;
import io.murmur.voting.Decider;
import io.murmur.voting.Decisions;
import io.murmur.voting.chain.DecisionEvent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** An agent of a {@link DecisionsSwarm}, with what the engine does not keep for it across restarts. */
final class DecidingAgent {
    private static final int SEEDS_MAX = 16;

    private final int index;
    private final DecisionsSwarm swarm;
    private RecordStore records = new InMemoryRecordStore();
    private long knownBlocks;

    /** The copy from which it starts next. Null if it is running, or its disk is as it left it. */
    private @Nullable Disk restored;

    private int starts;
    private int crashesInForce;
    private long aheadNanos;
    private boolean isVoter;
    private boolean isForked;

    /** A copy of an agent's disk. */
    record Disk(Backup kernel, Map<String, Bytes> records, long knownBlocks) {}

    DecidingAgent(int index, DecisionsSwarm swarm) {
        this.index = index;
        this.swarm = swarm;
    }

    int index() {
        return index;
    }

    boolean isRunning() {
        return swarm.engine().running(index);
    }

    /** Returns how often the agent has started. */
    int starts() {
        return starts;
    }

    /** Returns whether it is a former voter on a forked chain. No guarantee applies to it. */
    boolean isForked() {
        return isForked;
    }

    /** Returns whether it has a vote in its current epoch. */
    boolean isVoter() {
        return isVoter;
    }

    /** Returns the length of the chain up to its last known result. */
    long knownBlocks() {
        return knownBlocks;
    }

    RecordStore records() {
        return records;
    }

    Agent agent() {
        return Objects.requireNonNull(isRunning() ? swarm.engine().agent(index) : null, "the agent is down");
    }

    Decisions decisions() {
        return Objects.requireNonNull(((Decider) agent().extension()).decisions());
    }

    void start() {
        isVoter = false;
        starts++;
        restored = null;
        List<Integer> seeds = IntStream.range(
                        0, Math.min(SEEDS_MAX, swarm.agents().size()))
                .filter(seed -> seed != index)
                .boxed()
                .toList();
        swarm.engine().start(index, seeds, true, aheadNanos);
        swarm.report();
    }

    /** Kills the agent. Crashes may overlap: it stays down until each has ended. */
    void crash() {
        crashesInForce++;
        swarm.engine().crash(index);
    }

    void endCrash() {
        if (--crashesInForce == 0) {
            start();
        }
    }

    /** Adds its voting records to the engine's backup. */
    Disk backUp(Backup kernel) {
        return restored == null ? new Disk(kernel, records.readAll(), knownBlocks) : restored;
    }

    /** Replaces the disk of a crashed agent. */
    void restore(Disk copy) {
        restored = copy;
        swarm.engine().restore(index, copy.kernel());
        records = new InMemoryRecordStore();
        var _ = records.persist(copy.records());
        knownBlocks = copy.knownBlocks();
    }

    void fork() {
        isForked = true;
    }

    void shiftClock(long nanos) {
        aheadNanos += nanos;
        swarm.engine().setClockOffset(index, aheadNanos);
        swarm.report();
    }

    /** Delivers an input unless the agent is down. */
    void input(Consumer<Agent> input) {
        swarm.engine().command(index, input);
        swarm.report();
    }

    void observe(Event event) {
        if (event instanceof DecisionEvent.Decided result) {
            knownBlocks = Math.max(knownBlocks, result.height() + 1);
        } else if (event instanceof DecisionEvent.EpochStarted epoch) {
            isVoter = epoch.isVoter();
        }
    }
}
