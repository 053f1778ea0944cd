package io.murmur.config;

import java.util.List;
import java.util.Set;

/**
 * The ledger, which stores strongly consistent keys in Raft groups.
 *
 * @param bind the host:port that other ledger agents connect to; empty to disable the ledger on this agent
 * @param advertise the address that they use; empty for the bound address or, if that is a wildcard, the agent's
 * @param founders the names of the agents that found (bootstrap) the ledger
 * @param shards the number of Raft groups that share the keys
 * @param replicas the number of agents that store each shard
 * @param shardSize the capacity of one shard
 * @param durable whether a write is acknowledged only after a quorum has it on disk
 * @param electionTimeout the minimum time without a heartbeat before a follower starts an election
 * @param deadline how long a request is retried
 * @param replaceAfter how long a member may be absent before another agent replaces it
 * @param snapshotEntries the maximum number of log entries between snapshots
 * @param machines jars that contain state machines
 */
public record LedgerConfig(
        String bind,
        String advertise,
        List<String> founders,
        int shards,
        int replicas,
        Size shardSize,
        boolean durable,
        ConfigDuration electionTimeout,
        ConfigDuration deadline,
        ConfigDuration replaceAfter,
        int snapshotEntries,
        List<String> machines)
        implements Config.Section {
    static final LedgerConfig DEFAULT = new LedgerConfig(
            "",
            "",
            List.of(),
            1,
            3,
            Size.parse("64MiB"),
            true,
            ConfigDuration.parse("400ms"),
            ConfigDuration.parse("5s"),
            ConfigDuration.parse("30s"),
            20_000,
            List.of());

    public LedgerConfig {
        if (!bind.isEmpty()) {
            int port = HostPort.parse(bind).port();
            Check.that(port != 0, "bind needs a fixed port, because the other members remember it");
            if (!advertise.isEmpty()) {
                HostPort.parse(advertise, port);
            }
        }
        Check.that(shards >= 1 && shards <= 64, "shards must be 1 to 64");
        Check.that(replicas >= 1 && replicas <= 7, "replicas must be 1 to 7");
        Check.that(
                founders.size() <= 1 || Set.copyOf(founders).size() >= replicas,
                "founders must name one agent, or at least as many agents as there are replicas: " + replicas);
        Check.that(shardSize.bytes() >= 1 << 20, "shardSize must be at least 1MiB");
        Check.that(electionTimeout.nanos() >= 50_000_000, "electionTimeout must be at least 50ms");
        Check.that(isDeadline(deadline), "deadline must be 1ms to 1m");
        Check.that(
                replaceAfter.nanos() >= 2 * (double) electionTimeout.nanos(),
                "replaceAfter must be at least twice electionTimeout");
        Check.that(snapshotEntries >= 1, "snapshotEntries must be at least 1");
    }

    private static boolean isDeadline(ConfigDuration time) {
        return time.nanos() >= 1_000_000 && time.nanos() <= 60_000_000_000L;
    }

    /** Returns whether the agent takes part in the ledger. */
    public boolean enabled() {
        return !bind.isEmpty();
    }
}
