package io.murmur.sim.scenario;

import io.murmur.config.Copy;
import io.murmur.hierarchical.tree.election.ElectionSettings;
import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.spread.SpreadSettings;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.membership.MembershipSettings;
import io.murmur.protocol.state.Limits;
import io.murmur.sim.format.Key;
import io.murmur.sim.format.Property;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Overrides of the agents' LAN defaults. A value of 0 keeps the default.
 *
 * @param groupMax the maximum size of a group; the minimum is a quarter of it
 */
public record Tuning(
        @Key("how long tombstones are retained, in ms; if this and `forgetMillis` are 0, they stay for 30 days or"
                + " until room is short")
        long tombstoneMillis,

        @Key("the maximum number of unsent writes before an agent rejects more; 0 for the agent's default")
        int newsMax,

        @Key("in a tree, a further send limit per round for datagrams with entries; 0 for none")
        int payloadsMax,

        @Key("in a tree, a further send limit per round for all datagrams; 0 for none")
        int datagramsMax,

        @Key(value = "the maximum size of a group; 0 for the agent's default", max = Ids.MAX)
        int groupMax,

        @Key("in a tree, the send limit in bytes per second, at least 262144; 0 for the agent's default")
        int bandwidth,

        @Key("whether pair keys prove the sender of each datagram, as with `security.envelopeMin: 3`")
        boolean pairKeys,

        @Key(
                value = "multiplies `membership.probeInterval`, and `report`, `heartbeat`, `lease`, `vanished` and"
                        + " `orphan` of `tree`, so that an idle swarm costs less to simulate",
                byDefault = "1",
                min = 1,
                max = Tuning.SLOWDOWN_MAX)
        int slowdown,

        @Key("how long dead members and lost groups are remembered, in ms; 0 for the agent's default")
        long forgetMillis,

        @Key(
                value = "the number of entries, including tombstones, at which writes stop; 0 for the agent's default",
                max = Limits.ENTRIES_CEILING)
        int entriesMax,

        @Key(
                value = "a list with the `entriesMax` of each agent, which repeats if it is too short; 0 for"
                        + " `entriesMax`",
                byDefault = "0",
                max = Limits.ENTRIES_CEILING,
                oneOrMore = true,
                range = "numbers")
        List<Integer> entriesByAgent,

        @Key(
                value = "such a list with the memory for each agent's entries, in bytes, of which an entry takes its"
                        + " length and 256; 0 for no limit",
                byDefault = "0",
                oneOrMore = true,
                range = "numbers")
        List<Integer> memoryByAgent,

        @Key("the swarm's capacity, counted as in `memoryByAgent`: writes stop there instead of at each agent's own"
                + " limits; 0 for none")
        int capacityBytes,

        @Key("`gossip.contentMax`: the size up to which large values are fetched without a read, in bytes; 0 for the"
                + " agent's default")
        int eagerBytesMax,

        @Key(
                value = "such a list as `entriesByAgent` with the total size of the large values that each agent can"
                        + " store, in bytes; a write that does not fit is given up; 0 for no limit",
                byDefault = "0",
                oneOrMore = true,
                range = "numbers")
        List<Integer> storeByAgent) {
    /** No overrides. */
    public static final Tuning NONE = Property.defaults(Tuning.class);

    /** A lease lasts at most a minute. */
    static final int SLOWDOWN_MAX = 40;

    /** The agent's default for {@code security.sendersMax}. */
    private static final int PAIRS_MAX = 4_096;

    private static final long MILLI = 1_000_000L;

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
        return Copy.of(all)
                .set(Limits::entriesMax, entries == 0 ? all.entriesMax() : entries)
                .set(Limits::memoryBytesMax, memoryBytes == 0 ? all.memoryBytesMax() : memoryBytes)
                .build();
    }

    /** Returns the number of pair keys that an agent retains; 0 if it uses none. */
    public int pairsMax() {
        return pairKeys ? PAIRS_MAX : 0;
    }

    /** Returns the settings of all agents. */
    public Settings settings(int fanout) {
        Settings lan = Settings.lan();
        GossipSettings gossip = Copy.of(lan.gossip())
                .set(GossipSettings::fanout, fanout)
                .set(GossipSettings::convergenceSamples, 0)
                .build();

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
                Copy.of(spread)
                        .set(SpreadSettings::bandwidth, bandwidth == 0 ? spread.bandwidth() : bandwidth)
                        .set(SpreadSettings::payloadsMax, payloadsMax)
                        .set(SpreadSettings::datagramsMax, datagramsMax)
                        .build(),
                slowed(lan.election()),
                groupMax == 0
                        ? formation
                        : Copy.of(formation)
                                .set(FormationSettings::groupMax, groupMax)
                                .set(FormationSettings::groupMin, groupMax / 4)
                                .build(),
                lan.priority(),
                lan.intervalNanos());
    }

    private MembershipSettings slowed(MembershipSettings lan) {
        return Copy.of(lan)
                .set(MembershipSettings::probeIntervalNanos, lan.probeIntervalNanos() * slowdown)
                .set(MembershipSettings::forgetNanos, forgetNanos(lan.forgetNanos()))
                .build();
    }

    private ElectionSettings slowed(ElectionSettings lan) {
        return Copy.of(lan)
                .set(ElectionSettings::heartbeatNanos, lan.heartbeatNanos() * slowdown)
                .set(ElectionSettings::leaseNanos, lan.leaseNanos() * slowdown)
                .build();
    }

    private FormationSettings slowed(FormationSettings lan) {
        return Copy.of(lan)
                .set(FormationSettings::reportNanos, lan.reportNanos() * slowdown)
                .set(FormationSettings::vanishedNanos, lan.vanishedNanos() * slowdown)
                .set(FormationSettings::orphanNanos, lan.orphanNanos() * slowdown)
                .set(FormationSettings::forgetNanos, forgetNanos(lan.forgetNanos()))
                .build();
    }

    private GossipSettings tuned(GossipSettings gossip) {
        return Copy.of(gossip)
                .set(GossipSettings::newsMax, newsMax == 0 ? gossip.newsMax() : newsMax)
                .set(
                        GossipSettings::tombstoneNanos,
                        tombstoneMillis == 0 ? gossip.tombstoneNanos() : tombstoneMillis * MILLI)
                .set(
                        GossipSettings::horizonNanos,
                        tombstoneMillis == 0 && forgetMillis == 0 ? gossip.horizonNanos() : 0)
                .set(GossipSettings::contentBytesMax, eagerBytesMax == 0 ? gossip.contentBytesMax() : eagerBytesMax)
                .build();
    }
}
