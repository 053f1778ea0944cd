package io.murmur.sim.run;

import io.murmur.sim.engine.Swarm;
import io.murmur.sim.snapshot.ObjectGraph;
import io.murmur.sim.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Saves one checkpoint of a run: before a given round, or at the end if that round is never reached. */
public final class Checkpointer {
    private final @Nullable Path file;
    private final String version;
    private final long round;
    private boolean done;

    /**
     * Creates a checkpointer.
     *
     * @param file the file to write, or null to save nothing
     * @param version Murmur's version
     * @param round the round before which to save, or -1 for the end of the run
     */
    public Checkpointer(@Nullable Path file, String version, long round) {
        this.file = file;
        this.version = version;
        this.round = round;
    }

    /** Returns a checkpointer that saves nothing. */
    public static Checkpointer none() {
        return new Checkpointer(null, "", -1);
    }

    /** Saves the run if the checkpoint is due. Called between rounds. */
    void saveIfDue(Simulation run, long now, boolean over) {
        if (file == null || done || (now != round && !over)) {
            return;
        }
        done = true;
        ObjectGraph graph = Swarm.graph();
        try {
            SnapshotFile.write(file, version, to -> run.write(graph, to, over));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot save the swarm to " + file + ": " + e.getMessage(), e);
        }
    }
}
