package io.murmur.sim.run;

import com.esotericsoftware.kryo.io.Input;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.snapshot.ObjectGraph;
import io.murmur.sim.snapshot.SnapshotException;
import io.murmur.sim.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * A checkpoint file from which a run can resume.
 *
 * @param version Murmur's version, which must match the file's
 */
public record SavedRun(Path file, String version, Head head) {
    /**
     * The metadata of a checkpoint, which can be read without loading its agents.
     *
     * @param shardSize agents per shard
     * @param round the round before which it was saved
     * @param over whether the run had finished
     * @param whole whether exactly the initial agents were running
     */
    public record Head(Scenario scenario, long seed, int shardSize, long round, boolean over, boolean whole) {}

    /**
     * Validates a checkpoint and reads its header.
     *
     * @throws SnapshotException if no run can resume from it
     */
    public static SavedRun open(Path file, String version) {
        try (Input input = input(file, version)) {
            return new SavedRun(file, version, Swarm.graph().read(input));
        }
    }

    private static Input input(Path file, String version) {
        try {
            return SnapshotFile.open(file, version);
        } catch (NoSuchFileException missing) {
            throw new SnapshotException("does not exist", missing);
        } catch (IOException unreadable) {
            throw new SnapshotException("cannot be read: " + unreadable.getMessage(), unreadable);
        }
    }

    /** Reopens the file, positioned after the header. */
    Input content(ObjectGraph graph) {
        Input input = input(file, version);
        graph.<Head>read(input);
        return input;
    }

    /**
     * Applies another scenario's workload, faults, expectations, fanout and loss to this run's agents.
     *
     * @throws SnapshotException if the scenario cannot start from this checkpoint
     */
    public Scenario next(Scenario other) {
        for (Fault fault : head.scenario.faults()) {
            if (fault.from() < head.round && fault.to() >= head.round) { // a fault is lifted only after its last round
                throw new SnapshotException("was saved during a fault, so only its own scenario can resume from it");
            }
        }
        if (other.places() > other.agents()) {
            throw new SnapshotException("has no places for agents that join");
        }
        return other.onSwarmOf(head.scenario);
    }
}
