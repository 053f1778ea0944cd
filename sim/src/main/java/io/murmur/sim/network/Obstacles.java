package io.murmur.sim.network;

import io.murmur.protocol.random.SplitMix64;
import io.murmur.sim.format.Key;
import io.murmur.sim.format.Property;

/**
 * What keeps agents from reaching each other throughout a run. The first three agents, the usual seeds, reach all and
 * are reached by all.
 *
 * @param expiryMillis the time after which a router drops a mapping through which its agent has sent nothing
 */
public record Obstacles(
        @Key("the fraction of the agents that are each behind a router")
        double nat,

        @Key("the fraction of the routers that forward the port, as 1:1 NAT does")
        double forwarded,

        @Key("the fraction of the other routers that use another port for each destination")
        double symmetric,

        @Key(value = "the time after which a router drops an unused mapping, in ms", byDefault = "30000")
        int expiryMillis,

        @Key("the fraction of the pairs of agents that have no link")
        double missingLinks,

        @Key("the fraction of the pairs whose link works in one direction only")
        double oneWayLinks) {
    public static final Obstacles NONE = Property.defaults(Obstacles.class);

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
