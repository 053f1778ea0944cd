package io.murmur.sim.report;

import io.murmur.sim.run.Progress;
import java.io.PrintWriter;
import java.util.Locale;

/** A progress bar that shows the fraction of agents that have the update. */
public final class ProgressBar implements Progress {
    private static final int WIDTH = 40;
    private static final String CLEAR = "\r\u001b[K";

    private final PrintWriter out;

    public ProgressBar(PrintWriter out) {
        this.out = out;
    }

    @Override
    public void passed(long round, long roundsMax, long holders, long agents) {
        double share = agents == 0 ? 1 : (double) holders / agents;
        int full = (int) (share * WIDTH);
        out.print(CLEAR
                + String.format(
                        Locale.ROOT,
                        "round %d  [%s%s] %6.2f %%",
                        round,
                        "#".repeat(full),
                        ".".repeat(WIDTH - full),
                        100 * share));
        out.flush();
    }

    /** Erases the bar. */
    public void close() {
        out.print(CLEAR);
        out.flush();
    }
}
