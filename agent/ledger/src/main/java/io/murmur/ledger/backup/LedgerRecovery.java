package io.murmur.ledger.backup;

import io.murmur.ledger.api.LedgerMachine;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.raft.RaftHost;
import io.murmur.ledger.state.ShardAnswer;
import io.murmur.ledger.state.ShardCut;
import io.murmur.ledger.state.ShardState;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Builds a backup from a ledger's surviving directories, without modifying them. Loads one shard at a time.
 *
 * <p>Each shard comes from the copy that would win an election. An open transaction is completed if any copy shows that
 * it committed, and dropped otherwise.
 */
public final class LedgerRecovery {
    /** The ledger's directory of one agent, and the shards that it was a member of. */
    public record Survivor(Path directory, Charter charter, List<Integer> shards) {}

    /**
     * How a shard was recovered.
     *
     * @param source the directory that it was read from; empty if no copy is usable
     * @param copies the number of usable copies
     * @param writtenMillis the source's last modification time
     * @param completed the number of open transactions that were applied
     * @param dropped the number of open transactions that were discarded
     * @param warnings any damage in the source, and why other copies are unusable
     */
    public record ShardReport(
            int shard,
            String source,
            int copies,
            long term,
            long index,
            long writtenMillis,
            long rows,
            int completed,
            int dropped,
            List<String> warnings) {}

    private record Copy(Path directory, SurvivingReplica replica) {}

    /** The usable copies of a shard, and what is wrong with the others. */
    private record Copies(List<Copy> usable, List<String> warnings) {}

    private final Charter charter;
    private final List<LedgerMachine> machines;
    private final List<Copies> shards = new ArrayList<>();
    private final Set<Long> committed = new HashSet<>();
    private final BackupEncoder encoder = new BackupEncoder();
    private long counter;

    /** Scans the survivors' directories. There must be at least one. */
    public LedgerRecovery(List<Survivor> survivors, List<LedgerMachine> machines) throws IOException {
        this.charter = survivors.getFirst().charter();
        this.machines = machines;
        for (Survivor survivor : survivors) {
            if (!survivor.charter().ledger().equals(charter.ledger())) {
                throw new IOException(survivors.getFirst().directory() + " and " + survivor.directory()
                        + " belong to different ledgers");
            }
        }
        for (int shard = 0; shard < charter.shards(); shard++) {
            shards.add(find(survivors, shard));
        }
    }

    private Copies find(List<Survivor> survivors, int shard) {
        Copies copies = new Copies(new ArrayList<>(), new ArrayList<>());
        for (Survivor survivor : survivors) {
            try {
                if (survivor.shards().contains(shard)) {
                    Path directory = RaftHost.replicaDirectory(survivor.directory(), charter, shard);
                    copies.usable.add(new Copy(survivor.directory(), new SurvivingReplica(directory, committed::add)));
                }
            } catch (IOException e) {
                copies.warnings.add(RaftHost.describe(e));
            }
        }
        return copies;
    }

    /** Returns one line for each shard that has no usable copy. */
    public List<String> missing() {
        return IntStream.range(0, shards.size())
                .filter(shard -> shards.get(shard).usable.isEmpty())
                .mapToObj(shard -> "shard " + shard + " has no usable copy"
                        + shards.get(shard).warnings.stream()
                                .map(why -> " (" + why + ")")
                                .collect(Collectors.joining()))
                .toList();
    }

    /**
     * Writes the backup; call it only once. A coordinator is its transaction's lowest shard, so decisions are read
     * first.
     */
    public List<ShardReport> write(OutputStream out) throws IOException {
        long newestMillis = shards.stream()
                .flatMap(copies -> copies.usable.stream())
                .mapToLong(copy -> copy.replica.writtenMillis())
                .max()
                .orElse(0);
        out.write(encoder.encode(new BackupFrame.Origin(charter.ledger(), charter.shards(), newestMillis)));
        List<ShardReport> reports = new ArrayList<>();
        for (int shard = 0; shard < shards.size(); shard++) {
            Copies copies = shards.get(shard);
            reports.add(
                    copies.usable.isEmpty()
                            ? new ShardReport(shard, "", 0, 0, 0, 0, 0, 0, 0, copies.warnings)
                            : write(shard, copies, out));
        }
        out.write(encoder.encode(new BackupFrame.End(counter)));
        return reports;
    }

    private ShardReport write(int shard, Copies copies, OutputStream out) throws IOException {
        Copy best = Collections.max(
                copies.usable,
                Comparator.comparingLong((Copy copy) -> copy.replica.term())
                        .thenComparingLong(copy -> copy.replica.index()));
        SurvivingReplica replica = best.replica;
        ShardState state = replica.replay(machines, charter.shardBytesMax());
        if (state.isRestoring()) {
            throw new IOException("shard " + shard + " holds an unfinished restore: restore that backup again");
        }
        ShardCut cut = state.cut(true, "");
        committed.addAll(cut.committed());
        counter = Math.max(counter, cut.counter());
        Map<Boolean, Long> open = cut.open().stream()
                .filter(each -> !each.writes().isEmpty())
                .collect(Collectors.partitioningBy(each -> committed.contains(each.id()), Collectors.counting()));
        ShardCut resolved = cut.resolve(committed);
        write(resolved, out);
        for (Copy copy : copies.usable) {
            if (!copy.replica.damage().isEmpty()) {
                copies.warnings.add(
                        copy.directory + " is read up to entry " + copy.replica.index() + ": " + copy.replica.damage());
            }
        }
        return new ShardReport(
                shard,
                best.directory.toString(),
                copies.usable.size(),
                replica.term(),
                replica.index(),
                replica.writtenMillis(),
                resolved.rows().size(),
                open.getOrDefault(true, 0L).intValue(),
                open.getOrDefault(false, 0L).intValue(),
                copies.warnings);
    }

    private void write(ShardCut cut, OutputStream out) throws IOException {
        for (String after = ""; ; ) {
            ShardAnswer.Scanned page = cut.page(after, Integer.MAX_VALUE, BackupEncoder.ROWS_BYTES);
            out.write(encoder.encode(new BackupFrame.Rows(page.values())));
            if (!page.more()) {
                return;
            }
            after = page.values().getLast().key();
        }
    }
}
