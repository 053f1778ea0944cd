package io.murmur.ledger.api;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The configuration of one agent's ledger.
 *
 * @param name the agent's name in the swarm
 * @param zone the failure domain, or empty; the replicas of a shard are spread over zones
 * @param bind the only TCP address to listen on; its port must not be 0
 * @param advertised the {@code host:port} that peers connect to; it may change between starts
 * @param directory a directory for the ledger's exclusive use, required even if it is not durable
 * @param durable whether the log is synced to disk; if not, every start creates a new, empty member
 * @param founding the layout of a new ledger; ignored if the agent finds an existing one
 */
public record LedgerSettings(
        String name,
        String zone,
        InetSocketAddress bind,
        String advertised,
        Path directory,
        boolean durable,
        Layout founding,
        Pacing pacing) {

    public LedgerSettings {
        require(!name.isEmpty(), "an agent of the ledger needs a name");
        require(bind.getPort() != 0 && !bind.isUnresolved(), "the ledger needs a fixed address and port, not " + bind);
        // With a relative path, Ratis misnames the snapshot file, and followers cannot install it.
        directory = directory.toAbsolutePath();
    }

    /**
     * The parameters that are fixed when a ledger is founded (bootstrapped).
     *
     * @param founders the agents that must all agree to found it, by name; empty at an agent that only joins. A
     *     sole founder recruits such agents for the other replicas
     * @param shardBytesMax the capacity of one shard; each replica stores its shard on the heap
     */
    public record Layout(List<String> founders, int shards, int replicas, long shardBytesMax) {
        public Layout {
            founders = founders.stream().distinct().sorted().toList();
            require(
                    shards >= 1 && shards <= LedgerLimits.SHARDS_MAX,
                    "a ledger has 1 to " + LedgerLimits.SHARDS_MAX + " shards, not " + shards);
            require(
                    replicas >= 1 && replicas <= LedgerLimits.REPLICAS_MAX,
                    "a shard has 1 to " + LedgerLimits.REPLICAS_MAX + " replicas, not " + replicas);
            require(
                    founders.size() <= 1 || founders.size() >= replicas,
                    replicas + " replicas need as many founders, not " + founders.size());
            require(shardBytesMax > 0, "the size of a shard must be positive");
        }
    }

    /**
     * Timeouts and intervals.
     *
     * @param electionTimeout the minimum time without a heartbeat before a follower starts an election
     * @param deadline how long a request is retried
     * @param replaceAfter how long a member may be unreachable before another agent replaces it
     * @param snapshotEntries the maximum number of log entries between snapshots
     * @param eraseAfter the maximum time that a deleted or overwritten value remains in a replica's files
     */
    public record Pacing(
            Duration electionTimeout,
            Duration deadline,
            Duration replaceAfter,
            int snapshotEntries,
            Duration eraseAfter) {
        public static final Pacing DEFAULT =
                new Pacing(Duration.ofMillis(400), Duration.ofSeconds(5), Duration.ofSeconds(30), 20_000);

        public Pacing {
            require(electionTimeout.toMillis() >= 50, "the election timeout is at least 50 ms");
            require(
                    deadline.isPositive() && deadline.compareTo(LedgerLimits.DEADLINE_MAX) <= 0,
                    "the deadline is more than 0 and at most a minute");
            require(
                    replaceAfter.compareTo(electionTimeout) > 0,
                    "the time until a member is replaced must be longer than the election timeout");
            require(snapshotEntries > 0, "a snapshot covers at least one entry");
            require(eraseAfter.isPositive(), "the time until values are erased is more than 0");
        }

        /** Creates a pacing that erases values within a day. */
        public Pacing(Duration electionTimeout, Duration deadline, Duration replaceAfter, int snapshotEntries) {
            this(electionTimeout, deadline, replaceAfter, snapshotEntries, Duration.ofDays(1));
        }
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
