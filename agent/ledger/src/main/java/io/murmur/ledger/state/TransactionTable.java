package io.murmur.ledger.state;

import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.api.LedgerValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A shard's side of two-phase commit, with presumed abort: a transaction unknown to its coordinator has aborted. */
final class TransactionTable {
    private static final int OPEN_MAX = 4096;

    private final Map<Long, OpenTransaction> open = new LinkedHashMap<>();
    private final TreeSet<String> reserved = new TreeSet<>();
    private final Consumer<LedgerValue> write;
    private long bytes;

    TransactionTable(Consumer<LedgerValue> write) {
        this.write = write;
    }

    void add(OpenTransaction transaction) {
        open.put(transaction.id(), transaction);
        reserved.addAll(transaction.subjects());
        bytes += ShardRows.weight(transaction.writes());
    }

    /** Returns whether the transaction is committed. The first proposal wins. */
    boolean decide(long id, boolean commit, long nowMillis) {
        OpenTransaction transaction = open.get(id);
        if (transaction == null || transaction.committed()) {
            return transaction != null;
        }
        finish(id, commit);
        if (commit) {
            add(new OpenTransaction(id, transaction.shards(), nowMillis, true, List.of(), List.of()));
        }
        return commit;
    }

    /** Commits or aborts a transaction in this shard, and returns whether it was open. */
    boolean finish(long id, boolean commit) {
        OpenTransaction transaction = open.remove(id);
        if (transaction == null) {
            return false;
        }
        transaction.subjects().forEach(reserved::remove);
        bytes -= ShardRows.weight(transaction.writes());
        if (commit) {
            transaction.writes().forEach(write);
        }
        return true;
    }

    boolean reserves(String subject) {
        return reserved.contains(subject);
    }

    boolean blocks(List<LedgerStep> steps) {
        return !reserved.isEmpty() && steps.stream().map(StepRules::subject).anyMatch(reserved::contains);
    }

    /** Returns the transactions that may write a key with a prefix. */
    Stream<OpenTransaction> writing(String prefix) {
        return open.values().stream()
                .filter(each -> each.writes().stream().anyMatch(row -> StepRules.matches(row.key(), prefix)));
    }

    boolean isFull() {
        return open.size() >= OPEN_MAX;
    }

    int size() {
        return open.size();
    }

    List<OpenTransaction> all() {
        return List.copyOf(open.values());
    }

    /** Returns the bytes reserved for prepared writes. */
    long bytes() {
        return bytes;
    }
}
