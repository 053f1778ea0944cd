package io.murmur.sim.network;

import io.murmur.protocol.random.SplitMix64;

/**
 * What keeps agents from reaching each other throughout a run. The first three agents, the usual seeds, reach all and
 * are reached by all.
 *
 * @param nat the fraction of the other agents that are each behind a router
 * @param forwarded the fraction of the routers that forward the port, as 1:1 NAT does
 * @param symmetric the fraction of the other routers that use another port for each destination
 * @param expiryMillis the time after which a router drops a mapping through which its agent has sent nothing
 * @param missingLinks the fraction of the pairs of agents that cannot exchange datagrams
 * @param oneWayLinks the fraction of the pairs that can in only one direction
 */
public record Obstacles(
        double nat, double forwarded, double symmetric, int expiryMillis, double missingLinks, double oneWayLinks) {
    public static final Obstacles NONE = new Obstacles(0, 0, 0, 30_000, 0, 0);

    private static final int OPEN_AGENTS = 3;
    private static final long PURPOSE = 0x0B57;

    /** What stands between an agent and the network. */
    public enum Router {
        NONE,
        FORWARDS_PORT,
        KEEPS_PORT,
        CHANGES_PORT
    }

    public boolean isSet() {
        return nat > 0 || breaksLinks();
    }

    boolean breaksLinks() {
        return missingLinks > 0 || oneWayLinks > 0;
    }

    public Router router(long seed, int agent) {
        if (agent < OPEN_AGENTS || draw(seed, agent, -1) >= nat) {
            return Router.NONE;
        }
        if (draw(seed, agent, -2) < forwarded) {
            return Router.FORWARDS_PORT;
        }
        return draw(seed, agent, -3) < symmetric ? Router.CHANGES_PORT : Router.KEEPS_PORT;
    }

    boolean severs(long seed, int sender, int receiver) {
        if (!breaksLinks() || Math.min(sender, receiver) < OPEN_AGENTS || sender == receiver) {
            return false;
        }
        double beyond = draw(seed, Math.min(sender, receiver), Math.max(sender, receiver)) - missingLinks;
        return beyond < 0 || (beyond < oneWayLinks && (beyond < oneWayLinks / 2) == (sender < receiver));
    }

    private static double draw(long seed, int agent, int other) {
        return SplitMix64.unit(SplitMix64.mix(SplitMix64.mix(seed, PURPOSE), agent, other));
    }
}
