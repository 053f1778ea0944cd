package io.murmur.sim.scenario;

import io.murmur.hierarchical.group.FormationSettings;
import io.murmur.hierarchical.group.HierarchySettings;
import io.murmur.hierarchical.spread.SpreadSettings;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.gossip.GossipSettings;

/**
 * Overrides of the agents' LAN defaults. A value of 0 keeps the default.
 *
 * @param tombstoneMillis how long tombstones are retained
 * @param newsMax the maximum number of unsent writes before further ones are rejected
 * @param payloadsMax in a tree, the maximum number of datagrams with entries that an agent sends per interval
 * @param datagramsMax in a tree, the maximum number of datagrams of any kind that an agent sends per interval
 * @param groupMax the maximum size of a group; the minimum is a quarter of it
 * @param bandwidth in a tree, the maximum number of bytes that an agent sends per second
 * @param pairKeys whether pair keys prove the sender of each datagram
 */
public record Tuning(
        long tombstoneMillis,
        int newsMax,
        int payloadsMax,
        int datagramsMax,
        int groupMax,
        int bandwidth,
        boolean pairKeys) {
    /** No overrides. */
    public static final Tuning NONE = new Tuning(0, 0, 0, 0, 0);

    /** The agent's default for {@code security.sendersMax}. */
    private static final int PAIRS_MAX = 4_096;

    private static final long MILLI = 1_000_000L;

    /** Creates overrides that keep the default bandwidth. */
    public Tuning(long tombstoneMillis, int newsMax, int payloadsMax, int datagramsMax, int groupMax) {
        this(tombstoneMillis, newsMax, payloadsMax, datagramsMax, groupMax, 0, false);
    }

    Tuning withPairKeys(boolean used) {
        return new Tuning(tombstoneMillis, newsMax, payloadsMax, datagramsMax, groupMax, bandwidth, used);
    }

    /** Returns the number of pair keys that an agent retains; 0 if it uses none. */
    public int pairsMax() {
        return pairKeys ? PAIRS_MAX : 0;
    }

    /** Returns the settings of all agents. */
    public Settings settings(int fanout) {
        Settings lan = Settings.lan();
        GossipSettings gossip = lan.gossip().withFanout(fanout).withConvergenceSamples(0);
        return lan.with(tuned(gossip));
    }

    /** Returns the settings of the tree. */
    HierarchySettings hierarchy() {
        HierarchySettings lan = HierarchySettings.lan();
        SpreadSettings spread = lan.spread();
        FormationSettings formation = lan.formation();
        return lan.with(spread.withBounds(bandwidth == 0 ? spread.bandwidth() : bandwidth, payloadsMax, datagramsMax))
                .with(groupMax == 0 ? formation : formation.withGroups(groupMax, groupMax / 4));
    }

    private GossipSettings tuned(GossipSettings gossip) {
        return new GossipSettings(
                gossip.fanout(),
                gossip.intervalNanos(),
                gossip.newsIntervalNanos(),
                gossip.hotIntervalNanos(),
                gossip.quietRounds(),
                gossip.quietIntervalNanosMax(),
                gossip.uniformShare(),
                newsMax == 0 ? gossip.newsMax() : newsMax,
                gossip.datagramsPerContact(),
                gossip.repairsPerInterval(),
                gossip.driftNanosMax(),
                tombstoneMillis == 0 ? gossip.tombstoneNanos() : tombstoneMillis * MILLI,
                gossip.contentBytesMax(),
                gossip.convergenceSamples());
    }
}
