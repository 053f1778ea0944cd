package io.murmur.sim.network;

import io.murmur.protocol.random.SplitMix64;

/**
 * A split of the swarm in two. Datagrams from one side to the other are lost. Those in the other direction are lost
 * too, unless the split is one-way.
 */
public sealed interface Cut {
    /** Returns whether an agent is on the near side. */
    boolean near(int agent);

    /** Returns whether only datagrams from the near side to the far side are lost. */
    boolean oneWay();

    /** Returns whether a datagram does not arrive. */
    default boolean severs(int sender, int receiver) {
        boolean from = near(sender);
        return from != near(receiver) && (from || !oneWay());
    }

    /**
     * A split in which each agent may be on either side.
     *
     * @param salt decides which agents are on which side
     * @param share the expected share of agents on the near side, 0..1
     */
    record Random(long salt, double share, boolean oneWay) implements Cut {
        @Override
        public boolean near(int agent) {
            return SplitMix64.unit(SplitMix64.mix(salt, agent)) < share;
        }
    }

    /** A split whose near side is in an area. There a random one decides which agents are on it. */
    record Within(Area area, Random random) implements Cut {
        @Override
        public boolean near(int agent) {
            return area.contains(agent) && random.near(agent);
        }

        @Override
        public boolean oneWay() {
            return random.oneWay();
        }
    }

    /** A split that cuts off one zone. */
    record Off(ZoneRange zone) implements Cut {
        @Override
        public boolean near(int agent) {
            return zone.contains(agent);
        }

        @Override
        public boolean oneWay() {
            return false;
        }
    }
}
