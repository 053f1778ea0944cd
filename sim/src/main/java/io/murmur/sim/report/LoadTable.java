package io.murmur.sim.report;

import io.murmur.sim.load.LoadSample;
import io.murmur.sim.run.Availability;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Prints the load of the machines over time, and what it cost the swarm. */
final class LoadTable {
    /** A longer run has several seconds in each row. */
    private static final int ROWS_MAX = 40;

    private final PrintWriter out;

    LoadTable(PrintWriter out) {
        this.out = out;
    }

    void print(List<LoadSample> samples, @Nullable Availability availability) {
        if (samples.isEmpty() || availability == null) {
            return;
        }
        out.println();
        out.println(
                "  until   datagrams per agent and s   CPU busy      dropped     mean lag      max lag   leaderless");
        int seconds = Math.ceilDiv(samples.size(), ROWS_MAX);
        for (int from = 0; from < samples.size(); from += seconds) {
            row(samples.subList(from, Math.min(from + seconds, samples.size())));
        }
        out.printf(
                Locale.ROOT,
                "%n  %s; false deaths: %,d; longest without a leader: %.1f s; elections won: %,d%n",
                availability.healthySeconds() < 0
                        ? "not healthy at the end"
                        : String.format(Locale.ROOT, "healthy from %.1f s", availability.healthySeconds()),
                availability.falseDeaths(),
                availability.leaderlessSeconds(),
                availability.electionsWon());
    }

    private void row(List<LoadSample> part) {
        out.printf(
                Locale.ROOT,
                "  %3d s %27.1f %8.0f %% %,12d %,9.1f ms %,9.1f ms %,12d%n",
                part.getLast().second(),
                part.stream()
                        .mapToDouble(LoadSample::datagramsPerAgent)
                        .average()
                        .orElseThrow(),
                100 * part.stream().mapToDouble(LoadSample::busy).average().orElseThrow(),
                part.stream().mapToLong(LoadSample::dropped).sum(),
                part.stream().mapToDouble(LoadSample::lagMeanMillis).average().orElseThrow(),
                part.stream().mapToDouble(LoadSample::lagMaxMillis).max().orElseThrow(),
                part.stream().mapToInt(LoadSample::leaderless).max().orElseThrow());
    }
}
