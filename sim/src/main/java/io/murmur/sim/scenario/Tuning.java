package io.murmur.sim.scenario;

import io.murmur.hierarchical.tree.election.ElectionSettings;
import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.spread.SpreadSettings;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.membership.MembershipSettings;
import io.murmur.protocol.state.Limits;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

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
 * @param slowdown the factor on the intervals of probes, reports and heartbeats, and on the timeouts that depend on them
 * @param forgetMillis how long dead members and lost groups are remembered
 * @param entriesMax the maximum number of entries
 * @param entriesByAgent the same for each agent in turn
 * @param memoryByAgent the maximum memory of each agent's entries in turn, in bytes
 * @param capacityBytes the swarm's capacity, as memory
 * @param eagerBytesMax the size up to which large values are fetched without a read
 * @param storeByAgent the total size of the large values that each agent in turn can store
 */
public record Tuning(
        long tombstoneMillis,
        int newsMax,
        int payloadsMax,
        int datagramsMax,
        int groupMax,
        int bandwidth,
        boolean pairKeys,
        int slowdown,
        long forgetMillis,
        int entriesMax,
        List<Integer> entriesByAgent,
        List<Integer> memoryByAgent,
        int capacityBytes,
        int eagerBytesMax,
        List<Integer> storeByAgent) {
    /** No overrides. */
    public static final Tuning NONE = new Tuning(0, 0, 0, 0, 0);

    /** A lease lasts at most a minute. */
    static final int SLOWDOWN_MAX = 40;

    /** The agent's default for {@code security.sendersMax}. */
    private static final int PAIRS_MAX = 4_096;

    private static final long MILLI = 1_000_000L;

    /** Creates overrides that keep the default bandwidth. */
    public Tuning(long tombstoneMillis, int newsMax, int payloadsMax, int datagramsMax, int groupMax) {
        this(
                tombstoneMillis,
                newsMax,
                payloadsMax,
                datagramsMax,
                groupMax,
                0,
                false,
                1,
                0,
                0,
                List.of(0),
                List.of(0),
                0,
                0,
                List.of(0));
    }

    Tuning withPairKeys(boolean used) {
        return new Tuning(
                tombstoneMillis,
                newsMax,
                payloadsMax,
                datagramsMax,
                groupMax,
                bandwidth,
                used,
                slowdown,
                forgetMillis,
                entriesMax,
                entriesByAgent,
                memoryByAgent,
                capacityBytes,
                eagerBytesMax,
                storeByAgent);
    }

    /** Returns the limits of each agent in turn, or none if all have those of {@link #settings}. */
    public List<Limits> limitsByAgent() {
        Limits all = settings(0).limits();
        List<Limits> each = IntStream.range(0, entriesByAgent.size() * memoryByAgent.size())
                .mapToObj(index -> limited(
                        all,
                        entriesByAgent.get(index % entriesByAgent.size()),
                        memoryByAgent.get(index % memoryByAgent.size())))
                .toList();
        return each.stream().allMatch(all::equals) ? List.of() : each;
    }

    /** Returns the limits at which all writers stop, or null if each has only its own. */
    public @Nullable Limits swarmCapacity() {
        return capacityBytes == 0 ? null : limited(Limits.DEFAULT, 0, capacityBytes);
    }

    private static Limits limited(Limits all, int entries, long memoryBytes) {
        return new Limits(
                all.keyBytesMax(),
                all.valueBytesMax(),
                entries == 0 ? all.entriesMax() : entries,
                all.stateBytesMax(),
                memoryBytes == 0 ? all.memoryBytesMax() : memoryBytes);
    }

    /** Returns the number of pair keys that an agent retains; 0 if it uses none. */
    public int pairsMax() {
        return pairKeys ? PAIRS_MAX : 0;
    }

    /** Returns the settings of all agents. */
    public Settings settings(int fanout) {
        Settings lan = Settings.lan();
        GossipSettings gossip = lan.gossip().withFanout(fanout).withConvergenceSamples(0);

        return new Settings(
                tuned(gossip),
                slowed(lan.membership()),
                limited(lan.limits(), entriesMax, 0),
                lan.allowance(),
                lan.leaveNanos());
    }

    private long forgetNanos(long byDefault) {
        return forgetMillis == 0 ? byDefault : forgetMillis * MILLI;
    }

    /** Returns the settings of the tree. */
    HierarchySettings hierarchy() {
        HierarchySettings lan = HierarchySettings.lan();
        SpreadSettings spread = lan.spread();
        FormationSettings formation = slowed(lan.formation());
        return new HierarchySettings(
                spread.withBounds(bandwidth == 0 ? spread.bandwidth() : bandwidth, payloadsMax, datagramsMax),
                slowed(lan.election()),
                groupMax == 0 ? formation : formation.withGroups(groupMax, groupMax / 4),
                lan.priority(),
                lan.intervalNanos());
    }

    private MembershipSettings slowed(MembershipSettings lan) {
        return new MembershipSettings(
                lan.probeIntervalNanos() * slowdown,
                lan.probeTimeoutNanos(),
                lan.indirectProbes(),
                lan.suspicionScale(),
                lan.suspicionFactorMax(),
                lan.confirmations(),
                lan.eagerProbes(),
                lan.awarenessMax(),
                lan.joinRetryNanos(),
                lan.healIntervalNanos(),
                forgetNanos(lan.forgetNanos()),
                lan.membersMax());
    }

    private ElectionSettings slowed(ElectionSettings lan) {
        return new ElectionSettings(
                lan.heartbeatNanos() * slowdown,
                lan.leaseNanos() * slowdown,
                lan.clockDrift(),
                lan.candidacyNanos(),
                lan.stepNanos(),
                lan.spreadNanos(),
                lan.handOverMargin(),
                lan.handOverAfterNanos(),
                lan.directMax(),
                lan.collectNanos());
    }

    private FormationSettings slowed(FormationSettings lan) {
        return new FormationSettings(
                lan.groupMax(),
                lan.groupMin(),
                lan.reportNanos() * slowdown,
                lan.vanishedNanos() * slowdown,
                lan.orphanNanos() * slowdown,
                lan.nearNanos(),
                forgetNanos(lan.forgetNanos()),
                lan.tellings(),
                lan.relays());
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
                tombstoneMillis == 0 && forgetMillis == 0 ? gossip.horizonNanos() : 0,
                eagerBytesMax == 0 ? gossip.contentBytesMax() : eagerBytesMax,
                gossip.convergenceSamples());
    }
}
