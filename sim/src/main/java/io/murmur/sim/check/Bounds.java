package io.murmur.sim.check;

import io.murmur.config.Copy;
import io.murmur.protocol.agent.Settings;
import io.murmur.sim.oracle.Theory;

/**
 * The limits that the checkers enforce. A calm round is one without writes or faults.
 *
 * @param agreementRounds calm rounds after which all live agents must have the same root
 * @param reunionRounds the same for agents that a fault may have separated
 * @param deathRounds calm rounds after which all live agents must have detected a crash
 * @param refutationRounds calm rounds for which a live agent may be marked dead
 * @param datagramsPerRound the maximum that one agent may send in a round
 * @param settings the agents' own limits
 */
public record Bounds(
        int agreementRounds,
        int reunionRounds,
        int deathRounds,
        int refutationRounds,
        int datagramsPerRound,
        Settings settings) {
    /** Heal intervals within which an agent must notice a healed partition. It contacts dead members once in each. */
    private static final int HEAL_INTERVALS = 6;

    /** The two minutes within which a swarm is promised to be one again. */
    private static final long REUNION_NANOS = 120_000_000_000L;

    /** Returns the longest time between two probes of one agent, in rounds. */
    public int probeRounds() {
        long nanos = (1 + settings.membership().awarenessMax())
                * settings.membership().probeIntervalNanos();
        return (int) Math.ceilDiv(nanos, settings.gossip().intervalNanos());
    }

    /** Multiplies the convergence bound. An update larger than a datagram needs several datagrams for each hop. */
    public Bounds withSlowness(int times) {
        return Copy.with(this, Bounds::agreementRounds, times * agreementRounds);
    }

    /**
     * Derives the bounds from gossip theory and the settings, for a swarm of the given size and loss rate.
     *
     * @param faults whether the run injects any fault
     * @param degraded whether agents may miss enough acknowledgements to degrade their local health
     */
    public static Bounds of(Settings settings, int agents, double loss, boolean faults, boolean degraded) {
        long interval = settings.gossip().intervalNanos();
        int fanout = settings.gossip().fanout() > 0 ? settings.gossip().fanout() : 3;
        int spread = Theory.roundsMax(agents, fanout, loss);
        int heal = (int) (HEAL_INTERVALS * settings.membership().healIntervalNanos() / interval);
        int agreement = spread + (faults ? heal : 0);
        double decades = Math.max(1, Math.log10(Math.max(10, agents)));
        double suspicion = settings.membership().suspicionFactorMax() * decades;
        int slowness = degraded
                ? 1 + settings.membership().awarenessMax()
                : 1; // an agent that misses acknowledgements probes less often
        double probes = slowness * (decades + 3) + suspicion;
        int death = (int) Math.ceil(probes * settings.membership().probeIntervalNanos() / interval);
        int datagrams = 2 * settings.allowance().datagramsMax();
        return new Bounds(
                agreement,
                faults ? (int) (REUNION_NANOS / interval) : 0,
                death + spread,
                heal + spread,
                datagrams,
                settings);
    }
}
