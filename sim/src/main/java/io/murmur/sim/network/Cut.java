package io.murmur.sim.network;

import io.murmur.protocol.random.SplitMix64;
import java.util.List;

/**
 * A network partition into a near and a far side. Datagrams from the near side to the far side are dropped, and so are
 * those in the other direction unless the partition is one-way.
 */
public sealed interface Cut {
    /** Returns whether an agent is on the near side. */
    boolean near(int agent);

    /** Returns whether only datagrams from the near side to the far side are dropped. */
    boolean oneWay();

    /** Returns whether the partition drops a datagram. */
    default boolean severs(int sender, int receiver) {
        boolean from = near(sender);
        return from != near(receiver) && (from || !oneWay());
    }

    /**
     * A partition that assigns agents to sides at random.
     *
     * @param salt the seed of the assignment
     * @param share the expected fraction of agents on the near side, 0..1
     */
    record Random(long salt, double share, boolean oneWay) implements Cut {
        @Override
        public boolean near(int agent) {
            return SplitMix64.unit(SplitMix64.mix(salt, agent)) < share;
        }
    }

    /** A random partition whose near side is restricted to an area. */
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

    /** A partition that isolates some agents. */
    record Around(List<Integer> agents) implements Cut {
        @Override
        public boolean near(int agent) {
            return agents.contains(agent);
        }

        @Override
        public boolean oneWay() {
            return false;
        }
    }

    /** A partition that isolates one zone. */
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
