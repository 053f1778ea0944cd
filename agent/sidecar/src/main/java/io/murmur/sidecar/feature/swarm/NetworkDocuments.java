package io.murmur.sidecar.feature.swarm;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The JSON documents of an agent's network observations. */
public final class NetworkDocuments {
    private NetworkDocuments() {}

    /**
     * An agent's network observations and protocol settings. {@code murmur sim --like} simulates such a swarm.
     *
     * @param members the number of live agents that it knows, including itself
     * @param zone its own zone; empty if not configured
     * @param zones the zones of the agents that it knows
     * @param exchanges the number of recent gossip exchanges sampled
     * @param loss the share of datagrams lost, estimated from exchanges without a response; absent before the first
     *     exchange
     * @param writesPerSecond the rate of writes by all agents that it observed in the last minute
     * @param settings the protocol settings that differ from the defaults
     * @param paths how other agents reach it
     */
    public record NetworkDocument(
            int members,
            String zone,
            List<ZoneDocument> zones,
            int exchanges,
            @Nullable Double loss,
            double writesPerSecond,
            List<SettingDocument> settings,
            @Nullable PathsDocument paths) {}

    /**
     * How an agent is reached, and what it relays.
     *
     * @param reachability {@code unchecked}, {@code direct}, {@code filtered}, {@code relayed} or {@code unreachable}
     * @param explanation the cause and the remedy, for people
     * @param clients the number of agents for which it relays
     * @param detours the address of the third agent, by that of each peer to which its direct link is broken
     * @param forwarded the datagrams that it has forwarded since its start
     * @param dropped those that it has not forwarded, because they exceeded its budget
     */
    public record PathsDocument(
            String reachability,
            String explanation,
            int clients,
            Map<String, String> detours,
            long forwarded,
            long dropped) {}

    /**
     * A setting of an agent.
     *
     * @param path such as {@code gossip.fanout}
     * @param value as written in a configuration file
     */
    public record SettingDocument(String path, String value) {}

    /**
     * The agents in one zone.
     *
     * @param zone their location; empty if not configured
     * @param members the number of live agents
     * @param roundTrips the number of round trips measured
     * @param medianMillis the median round-trip time; absent without measurements
     * @param p99Millis the 99th percentile of the round-trip time; absent without measurements
     */
    public record ZoneDocument(
            String zone,
            int members,
            int roundTrips,
            @Nullable Double medianMillis,
            @Nullable Double p99Millis) {}
}
