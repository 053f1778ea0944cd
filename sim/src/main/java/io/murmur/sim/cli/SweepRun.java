package io.murmur.sim.cli;

import io.murmur.sim.report.ProgressLine;
import io.murmur.sim.report.ReplayLine;
import io.murmur.sim.sweep.Part;
import io.murmur.sim.sweep.Sweep;
import io.murmur.sim.sweep.SweepFile;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;

/** Runs a sweep and prints its table once: after the last run, or on an interrupt. */
final class SweepRun {
    private final Sweep sweep;
    private final SweepOutput output;
    private final @Nullable Part part;
    private final SwarmOptions swarm;
    private final PrintWriter out;
    private final PrintWriter err;
    private final SweepFile file;
    private boolean printed;

    /**
     * Opens the sweep's file.
     *
     * @param part the part that the user requested, or null
     */
    SweepRun(
            Sweep sweep,
            SweepOutput output,
            @Nullable Part part,
            SwarmOptions swarm,
            PrintWriter out,
            PrintWriter err) {
        this.sweep = sweep;
        this.output = output;
        this.part = part;
        this.swarm = swarm;
        this.out = out;
        this.err = err;
        this.file = output.open(swarm::usageError);
    }

    /**
     * Runs the missing simulations. Returns whether every run passed. A finished part always succeeds, because a
     * scheduler would retry it otherwise; the merge reports its violations.
     */
    boolean run() {
        int before = sweep.resume(file);
        if (before > 0) {
            err.printf(
                    "murmur sim: %d of %d runs are already finished%n",
                    before, sweep.result().size());
        }
        Thread interrupted = new Thread(this::interrupted);
        Runtime.getRuntime().addShutdownHook(interrupted);
        try {
            try (ProgressLine progress = swarm.showProgress()) {
                progress.text().runs(before, sweep.result().size());
                sweep.run(file, swarm.threads(), progress.text()::runs);
            }
            printTable();
        } finally {
            SimCommand.unhook(interrupted);
        }
        if (part != null) {
            out.printf("Part %s has finished. `%s merge` combines the parts.%n", part, ReplayLine.sim());
            out.flush();
        }
        return part != null || sweep.result().failed() == 0;
    }

    private synchronized void interrupted() {
        if (!printed) {
            out.printf("%nInterrupted. With --json FILE, repeat the command to resume.%n");
            printTable();
        }
    }

    private synchronized void printTable() {
        printed = true;
        output.write(sweep.result(), file, out);
    }
}
