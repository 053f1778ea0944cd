package io.murmur.sidecar.swarm;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The documents about the network around an agent. Their comments are descriptions as well, as in {@code Documents}. */
public final class NetworkDocuments {
    private NetworkDocuments() {}

    /**
     * What an agent sees of its network, and its settings of the protocol. {@code murmur sim --like} simulates such a swarm.
     *
     * @param members how many live agents it knows, itself included
     * @param zone of the agent itself; empty if it does not say
     * @param zones of the agents that it knows
     * @param exchanges how many of its last exchanges with other agents were looked at
     * @param loss the share of datagrams lost, as far as unanswered exchanges tell; absent before the first exchange
     * @param writesPerSecond of all agents that it heard of in the last minute
     * @param settings the settings of the protocol that differ from the defaults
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
     * @param value in the form of a configuration
     */
    public record SettingDocument(String path, String value) {}

    /**
     * Agents of one zone.
     *
     * @param zone their location; empty if they do not say
     * @param members how many of them are alive
     * @param roundTrips how many answers of them were timed
     * @param medianMillis the median time from a question to its answer; absent without answers
     * @param p99Millis the time that 99 % of the answers did not exceed; absent without answers
     */
    public record ZoneDocument(
            String zone,
            int members,
            int roundTrips,
            @Nullable Double medianMillis,
            @Nullable Double p99Millis) {}
}
