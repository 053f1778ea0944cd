package io.murmur.ledger.backup;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerValue;
import io.murmur.ledger.link.AdminRequest;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.state.RestoreStep;
import io.murmur.ledger.state.ShardAnswer;
import io.murmur.ledger.state.ShardCommand;
import io.murmur.ledger.state.Sharding;
import io.murmur.ledger.state.StepRules;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Replaces the rows of a running ledger. The shards track the progress, so the agent is stateless. Every shard is
 * closed before the first is cleared, and all are loaded before the first reopens.
 */
public final class LedgerRestore {
    /** The largest integer that is exact both in JSON numbers and in shell arithmetic. */
    private static final long VERSION_MAX = 1L << 53;

    private static final SecureRandom IDS = new SecureRandom();

    /**
     * A restore that has cleared the ledger.
     *
     * @param version the version of every restored key; later versions and fencing tokens are higher
     */
    public record Begun(long id, long version) {}

    private final AdminLinks links;

    LedgerRestore(AdminLinks links) {
        this.links = links;
    }

    /** Adds the space that these rows need to each shard's total. */
    public static void weigh(List<LedgerValue> rows, long[] bytesByShard) {
        for (LedgerValue row : rows) {
            bytesByShard[Sharding.shardOfRow(row.key(), bytesByShard.length)] += StepRules.storedBytes(row);
        }
    }

    /**
     * Closes and clears all shards. Returns empty and changes nothing if the ledger is in use and {@code replace} is
     * false.
     *
     * @param counter the backup's counter
     * @param bytesByShard see {@link #weigh}
     */
    public Optional<Begun> begin(long counter, long margin, List<Long> bytesByShard, boolean replace) {
        StepRules.require(
                counter >= 0 && counter < VERSION_MAX && margin >= 1 && margin < VERSION_MAX - counter,
                "the margin is at least 1, and keeps versions below 2^53");
        requireCapacity(bytesByShard);
        requireAllAgents();
        long id = IDS.nextLong();
        long highest;
        try {
            if (stepAll(id, new RestoreStep.Close(replace)).contains(false)) {
                cancel(id);
                return Optional.empty();
            }
            highest = Collections.max(
                    links.eachShard(shard -> links.describe(shard).counter()));
        } catch (LedgerException e) {
            cancel(id);
            throw e;
        }
        long version = Math.max(counter, highest) + margin;
        stepAll(id, new RestoreStep.Clear(version));
        return Optional.of(new Begun(id, version));
    }

    /** Loads an encoded {@link BackupFrame.Rows}. */
    public void load(long id, byte[] frame) {
        int shards = links.charter().shards();
        Map<Integer, List<LedgerValue>> byShard =
                decode(frame).stream().collect(Collectors.groupingBy(row -> Sharding.shardOfRow(row.key(), shards)));
        AdminLinks.inParallel(
                byShard.entrySet(), part -> step(id, part.getKey(), new RestoreStep.Load(part.getValue())));
    }

    public void finish(long id) {
        stepAll(id, new RestoreStep.Reopen());
    }

    private static List<LedgerValue> decode(byte[] frame) {
        try {
            if (BackupFrame.FORMAT.decode(frame) instanceof BackupFrame.Rows(List<LedgerValue> rows)) {
                rows.forEach(StepRules::checkRow);
                StepRules.checkWeight(new ShardCommand.Restore(0, new RestoreStep.Load(rows)).weight());
                return rows;
            }
        } catch (IllegalArgumentException _) {
            // rejected below
        }
        throw new LedgerException(LedgerException.Reason.INVALID, "the body is not a frame of rows from a backup");
    }

    private void requireCapacity(List<Long> bytesByShard) {
        Charter charter = links.charter();
        StepRules.require(bytesByShard.size() == charter.shards(), "the ledger has " + charter.shards() + " shards");
        long largest = Collections.max(bytesByShard);
        if (largest > charter.shardBytesMax()) {
            throw new LedgerException(
                    LedgerException.Reason.FULL,
                    "the backup needs " + largest + " bytes in a shard that may hold " + charter.shardBytesMax()
                            + ": restore it into a ledger with more shards or a larger shardSize");
        }
    }

    /** A restore that loses a quorum leaves the ledger closed, so it starts only with all replicas. */
    private void requireAllAgents() {
        Map<String, LedgerPeer> agents = new TreeMap<>();
        links.agents().alive().forEach(peer -> agents.put(peer.id(), peer));
        links.eachShard(links::describe).stream()
                .flatMap(shard -> shard.members().stream())
                .forEach(peer -> agents.putIfAbsent(peer.id(), peer));
        List<String> silent = AdminLinks.inParallel(agents.values(), peer -> responds(peer) ? "" : peer.name()).stream()
                .filter(name -> !name.isEmpty())
                .toList();
        if (!silent.isEmpty()) {
            throw AdminLinks.unavailable(
                    "a restore needs every agent of the ledger, and " + silent.getFirst() + " " + AdminLinks.SILENT);
        }
    }

    private boolean responds(LedgerPeer peer) {
        for (long end = System.nanoTime() + links.deadline().toNanos();
                System.nanoTime() - end < 0;
                AdminLinks.pause()) {
            PeerReply reply = links.agents().call(peer, 0, new AdminRequest.Probe());
            if (!(reply instanceof PeerReply.Declined)) {
                return reply instanceof PeerReply.Admin;
            }
        }
        return false;
    }

    private void cancel(long id) {
        try {
            stepAll(id, new RestoreStep.Cancel());
        } catch (LedgerException _) {
            // A shard that was never closed rejects this. One that stays closed reports a trouble.
        }
    }

    private List<Boolean> stepAll(long id, RestoreStep step) {
        return links.eachShard(shard -> step(id, shard, step));
    }

    private boolean step(long id, int shard, RestoreStep step) {
        return ((ShardAnswer.Flag) links.submit(shard, new ShardCommand.Restore(id, step))).value();
    }
}
