package io.murmur.config;

import java.util.List;
import java.util.Set;

/**
 * The ledger: keys that never differ between agents.
 *
 * @param bind where other agents of the ledger connect, host:port; empty at an agent without the ledger
 * @param advertise the same as others reach it; empty for the bound address or, with a wildcard, that of the agent
 * @param founders the names of the agents that found the ledger together
 * @param shards how many Raft groups share the keys
 * @param replicas how many agents hold each shard
 * @param shardSize how much one shard may hold
 * @param durable whether a write is on the disks of a quorum before it is answered
 * @param electionTimeout the least silence after which a follower stands for election
 * @param deadline how long a request is tried
 * @param replaceAfter how long a member may be gone before another agent takes its place
 * @param snapshotEntries the most entries of a log between two snapshots
 * @param machines jars with state machines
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
                founders.isEmpty() || Set.copyOf(founders).size() >= replicas,
                "founders must name at least as many agents as there are replicas: " + replicas);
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
