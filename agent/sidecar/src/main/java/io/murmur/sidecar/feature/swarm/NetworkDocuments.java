package io.murmur.sidecar.feature.swarm;

import java.util.List;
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
     */
    public record NetworkDocument(
            int members,
            String zone,
            List<ZoneDocument> zones,
            int exchanges,
            @Nullable Double loss,
            double writesPerSecond,
            List<SettingDocument> settings) {}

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
