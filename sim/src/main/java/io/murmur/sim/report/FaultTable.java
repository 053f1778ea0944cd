package io.murmur.sim.report;

import io.murmur.sim.run.FaultSummary;
import io.murmur.sim.run.Incident;
import io.murmur.sim.run.Result;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Prints a scenario's summary, its faults and the recovery time of each. */
final class FaultTable {
    private static final int WIDTH = 110;
    /** A scenario may repeat a fault a thousand times. */
    private static final int LINES_MAX = 24;

    private final PrintWriter out;

    FaultTable(PrintWriter out) {
        this.out = out;
    }

    /** Prints the scenario's summary, if it has one. */
    void summary(FaultSummary aftermath) {
        StringBuilder line = new StringBuilder();
        for (String word : aftermath.summary().strip().split("\\s+", -1)) {
            if (line.length() + word.length() > WIDTH) {
                out.println(line.toString().stripTrailing());
                line = new StringBuilder();
            }
            line.append(word).append(' ');
        }
        if (!line.toString().isBlank()) {
            out.println(line.toString().stripTrailing());
            out.println();
        }
    }

    /** Prints each fault with its recovery time, and the number of lost writes. */
    void incidents(Result result) {
        List<Incident> all = result.aftermath().incidents();
        if (all.isEmpty()) {
            return;
        }
        List<Incident> incidents =
                all.stream().filter(incident -> incident.agents() > 0).toList();
        out.println();
        double seconds = result.swarmSeconds() / Math.max(1, result.elapsedRounds());
        incidents.stream()
                .sorted(Comparator.comparingInt(incident -> incident.fault().from()))
                .limit(LINES_MAX)
                .forEach(incident -> print(incident, seconds));
        if (incidents.size() > LINES_MAX) {
            out.println("  and " + (incidents.size() - LINES_MAX) + " more");
        }
        if (incidents.size() < all.size()) {
            out.println("  " + FaultDescriptions.plural(all.size() - incidents.size(), "fault") + " affected no agent");
        }
        out.printf(
                Locale.ROOT,
                "%n  writes lost: %,d of %,d%n",
                result.aftermath().lost(),
                result.aftermath().written());
        result.aftermath().limits().forEach(limit -> out.println("  stated limit met: " + limit.word()));
        if (result.aftermath().lies() > 0) {
            out.printf(
                    Locale.ROOT,
                    "  Byzantine actions: %,d; entries, claims and messages rejected as a result: %,d%n",
                    result.aftermath().lies(),
                    result.aftermath().refused());
        }
    }

    private void print(Incident incident, double seconds) {
        long rounds = incident.recoveredRounds();
        String recovered = rounds < 0
                ? rounds == Incident.NOT_MEASURED
                        ? "not measured; add recoveredWithinRounds"
                        : "not recovered by roundsMax"
                : String.format(
                        Locale.ROOT,
                        "recovered after %d round%s, %.1f s",
                        rounds,
                        rounds == 1 ? "" : "s",
                        rounds * seconds);
        out.printf(
                "  %-20s %-54s %s%n",
                FaultDescriptions.when(incident.fault()),
                FaultDescriptions.what(incident),
                incident.fault().isPermanent() ? "until the end" : recovered);
    }
}
