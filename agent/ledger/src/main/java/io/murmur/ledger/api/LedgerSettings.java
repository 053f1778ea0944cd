package io.murmur.ledger.api;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * What one agent's ledger is told.
 *
 * @param name the agent's name in the swarm
 * @param zone what fails together, or empty; the replicas of a shard go to different zones
 * @param bind the only address that is listened on, by TCP; its port is not 0
 * @param advertised {@code host:port} as others reach it; it may differ at each start
 * @param directory a folder that only the ledger uses, also if it is not durable
 * @param durable whether the log is forced to the disk; if not, every start makes a new, empty member
 * @param founding what a new ledger is made of; an agent that finds a ledger ignores it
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
        // With a relative path, Ratis names the file of a snapshot wrongly, and no follower can install it.
        directory = directory.toAbsolutePath();
    }

    /**
     * What is fixed when a ledger is founded.
     *
     * @param founders the names of the agents that must all agree to found it; empty at an agent that only joins
     * @param shardBytesMax how much one shard may hold; each replica keeps that on its heap
     */
    public record Layout(List<String> founders, int shards, int replicas, long shardBytesMax) {
        public static final long SHARD_BYTES_DEFAULT = 256L << 20;

        public Layout {
            founders = founders.stream().distinct().sorted().toList();
            require(
                    shards >= 1 && shards <= LedgerLimits.SHARDS_MAX,
                    "a ledger has 1 to " + LedgerLimits.SHARDS_MAX + " shards, not " + shards);
            require(
                    replicas >= 1 && replicas <= LedgerLimits.REPLICAS_MAX,
                    "a shard has 1 to " + LedgerLimits.REPLICAS_MAX + " replicas, not " + replicas);
            require(
                    founders.isEmpty() || founders.size() >= replicas,
                    replicas + " replicas need as many founders, not " + founders.size());
            require(shardBytesMax > 0, "a shard needs room for keys");
        }
    }

    /**
     * How soon things happen.
     *
     * @param electionTimeout a follower stands for election after at least this silence
     * @param deadline how long a request is tried
     * @param replaceAfter how long a member may be gone before another agent takes its place
     * @param snapshotEntries after how many entries of its log a replica takes a snapshot at the latest
     * @param eraseAfter how long a deleted or overwritten value stays in a replica's files at most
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

        /** Makes a pacing that erases within a day. */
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
