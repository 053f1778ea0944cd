package io.murmur.sim.run;

import io.murmur.sim.engine.Swarm;
import io.murmur.sim.snapshot.ObjectGraph;
import io.murmur.sim.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Saves a run once: before a round, or at its end if that round never comes. */
public final class Checkpointer {
    private final @Nullable Path file;
    private final String version;
    private final long round;
    private boolean done;

    /**
     * Makes a keeper.
     *
     * @param file null to save nothing
     * @param version of this program
     * @param round before which the run is saved, or -1 for its end
     */
    public Checkpointer(@Nullable Path file, String version, long round) {
        this.file = file;
        this.version = version;
        this.round = round;
    }

    /** Returns one that saves nothing. */
    public static Checkpointer none() {
        return new Checkpointer(null, "", -1);
    }

    /** Looks at a run between two rounds. */
    void look(Simulation run, long now, boolean over) {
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
