package io.murmur.sim.oracle;

import java.util.ArrayList;
import java.util.List;

/** Analytical results for push-pull gossip with k contacts per round. */
public final class Theory {
    private static final int ROUNDS_MAX = 1_000;

    private Theory() {}

    /**
     * Returns the mean number of rounds for an update to reach all n agents: log_{2k+1} n + log_{k+1} ln n. This
     * matches simulations to within one round. The first term is the growth while few agents are informed, and the
     * second the square-root decay of the last uninformed ones (Karp et al. 2000, §2).
     *
     * @param agents at least 1
     * @param fanout contacts per round, at least 1
     */
    public static double rounds(int agents, int fanout) {
        if (agents < 3) {
            return agents - 1.0;
        }
        double size = Math.log(agents);
        return size / Math.log(2.0 * fanout + 1) + Math.log(size) / Math.log(fanout + 1.0);
    }

    /**
     * Returns the expected fraction of informed agents after each round, until less than half an agent is uninformed.
     * An agent stays uninformed if it neither contacts nor is contacted by an informed one.
     *
     * @param agents at least 1
     * @param fanout contacts per round, at least 1
     */
    public static List<Double> curve(int agents, int fanout) {
        List<Double> holding = new ArrayList<>();
        double lacking = 1 - 1.0 / agents;
        while (2 * lacking * agents >= 1 && holding.size() < ROUNDS_MAX) {
            holding.add(1 - lacking);
            lacking *= Math.pow(lacking, fanout) * Math.exp(-fanout * (1 - lacking));
        }
        holding.add(1 - lacking);
        return holding;
    }

    /** Returns the lower bound on rounds if an agent pushes to at most {@code fanout} peers per round. */
    public static int pushRoundsMin(int agents, int fanout) {
        return (int) Math.ceil(Math.log(agents) / Math.log(fanout + 1.0) - 1e-9);
    }

    /**
     * Returns the number of rounds beyond which dissemination counts as failed. Losing either datagram aborts an
     * exchange, so loss counts twice. A few rounds are added for variance.
     *
     * @param loss the fraction of datagrams lost, 0..1
     */
    public static int roundsMax(int agents, int fanout, double loss) {
        double arrives = Math.max(0.05, (1 - loss) * (1 - loss));
        return (int) Math.ceil(rounds(agents, fanout) / arrives) + 6;
    }
}
