package io.murmur.ledger.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerMachine;
import io.murmur.ledger.api.LedgerResult;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.api.LedgerValue;
import io.murmur.ledger.api.PartitionRecords;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Evaluates the steps of a transaction without changing the shard, and collects their writes. */
final class TransactionDraft {
    private static final int REASON_CHARS_MAX = 256;

    private final ShardRows rows;
    private final LockTable locks;
    private final Map<String, LedgerMachine> machines;
    private final long version;
    private final NavigableMap<String, LedgerValue> writes = new TreeMap<>();
    private long writtenBytes;

    /** Aborts a transaction whose step failed. */
    private static final class StepFailure extends Exception {
        StepFailure(String reason) {
            super(reason.substring(0, Math.min(reason.length(), REASON_CHARS_MAX)), null, false, false);
        }
    }

    TransactionDraft(ShardRows rows, LockTable locks, Map<String, LedgerMachine> machines, long version) {
        this.rows = rows;
        this.locks = locks;
        this.machines = machines;
        this.version = version;
    }

    LedgerResult run(List<LedgerStep> steps) {
        List<LedgerValue> values = new ArrayList<>(steps.size());
        for (LedgerStep step : steps) {
            try {
                values.add(evaluate(step));
            } catch (StepFailure failure) {
                LedgerValue found = rows.get(StepRules.subject(step));
                return new LedgerResult(
                        values.size(), requireNonNull(failure.getMessage()), List.of(named(step.key(), found)));
            }
        }
        StepRules.checkWeight(ShardRows.weight(values));
        return LedgerResult.of(values);
    }

    List<LedgerValue> writes() {
        return List.copyOf(writes.values());
    }

    private LedgerValue evaluate(LedgerStep step) throws StepFailure {
        String key = step.key();
        return switch (step) {
            case LedgerStep.Get _ -> read(key);
            case LedgerStep.Put put -> withoutValue(write(new LedgerValue(key, put.value(), version)));
            case LedgerStep.Delete _ -> {
                LedgerValue old = read(key);
                write(ShardRows.missing(key));
                yield withoutValue(old);
            }
            case LedgerStep.Add add -> add(read(key), add.amount());
            case LedgerStep.ExpectVersion expect ->
                expect(read(key).version() == expect.version(), read(key), "the key has another version");
            case LedgerStep.ExpectValue expect ->
                expect(
                        read(key).exists() && read(key).value().equals(expect.value()),
                        read(key),
                        "the key has another value");
            case LedgerStep.ExpectLock expect ->
                expect(
                        locks.isHeld(key, expect.token()),
                        ShardRows.missing(key),
                        "the lock is not held with this token");
            case LedgerStep.Call call -> new LedgerValue(key, call(call), 0);
        };
    }

    private static LedgerValue expect(boolean holds, LedgerValue found, String otherwise) throws StepFailure {
        if (!holds) {
            throw new StepFailure(otherwise);
        }
        return withoutValue(found);
    }

    private LedgerValue add(LedgerValue counter, long amount) throws StepFailure {
        try {
            long old = counter.exists() ? Long.parseLong(counter.value().text()) : 0;
            byte[] sum = Long.toString(Math.addExact(old, amount)).getBytes(UTF_8);
            return write(new LedgerValue(counter.key(), Bytes.of(sum), version));
        } catch (NumberFormatException | ArithmeticException _) {
            throw new StepFailure("the value or the sum is no whole number of 64 bits");
        }
    }

    private Bytes call(LedgerStep.Call call) throws StepFailure {
        LedgerMachine machine = machines.get(call.machine());
        if (machine == null) {
            // Stop the replica: rejecting the call would make it diverge from the replicas that have the machine.
            throw new IllegalStateException(
                    "the log needs the state machine " + call.machine() + ", which this agent lacks");
        }
        try {
            return requireNonNull(machine.apply(call.command(), new Partition(StepRules.subject(call))));
        } catch (IllegalArgumentException | LedgerException e) {
            throw new StepFailure(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            // The JVM's own messages depend on what it has compiled so far.
            throw new StepFailure("the state machine threw " + e.getClass().getName());
        }
    }

    private LedgerValue read(String key) {
        LedgerValue written = writes.get(key);
        return written == null ? rows.get(key) : written;
    }

    private LedgerValue write(LedgerValue row) {
        writtenBytes += ShardRows.weight(row);
        StepRules.checkWeight(writtenBytes);
        writes.put(row.key(), row);
        return row;
    }

    private @Nullable String keyAfter(String key) {
        String committed = rows.keyAfter(key);
        String written = writes.higherKey(key);
        return committed == null || (written != null && written.compareTo(committed) < 0) ? written : committed;
    }

    private static LedgerValue withoutValue(LedgerValue row) {
        return new LedgerValue(row.key(), Bytes.NONE, row.version());
    }

    private static LedgerValue named(String key, LedgerValue row) {
        return new LedgerValue(key, row.value(), row.version());
    }

    private final class Partition implements PartitionRecords {
        private final String base;

        Partition(String base) {
            this.base = base;
        }

        @Override
        public Optional<Bytes> get(String key) {
            return Optional.of(read(base + key)).filter(LedgerValue::exists).map(LedgerValue::value);
        }

        @Override
        public void put(String key, Bytes value) {
            StepRules.checkKey(key);
            StepRules.checkValue(value);
            write(new LedgerValue(base + key, value, version));
        }

        @Override
        public void delete(String key) {
            StepRules.checkKey(key);
            write(ShardRows.missing(base + key));
        }

        @Override
        public Optional<LedgerValue> next(String prefix, String after) {
            String first = base + prefix;
            String key = after.compareTo(prefix) < 0 ? first : keyAfter(base + after);
            for (; key != null && key.startsWith(first); key = keyAfter(key)) {
                LedgerValue row = read(key);
                if (row.exists()) {
                    return Optional.of(named(key.substring(base.length()), row));
                }
            }
            return Optional.empty();
        }
    }
}
