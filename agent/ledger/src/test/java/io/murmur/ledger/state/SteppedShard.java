package io.murmur.ledger.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.ledger.api.LedgerMachine;
import io.murmur.ledger.api.LedgerResult;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.protocol.wire.Bytes;
import java.time.Duration;
import java.util.List;

/** A shard whose log and clock a test controls. */
public final class SteppedShard {
    public final ShardState state;
    long term = 1;
    private long millis;
    private long sequence;

    public SteppedShard(long bytesMax, LedgerMachine... machines) {
        state = new ShardState(List.of(machines), bytesMax, List.of());
    }

    public ShardAnswer apply(ShardCommand command) {
        return apply(new CommandBatch(0, ++sequence, List.of(command), List.of()))
                .getFirst();
    }

    public synchronized List<ShardAnswer> apply(CommandBatch batch) {
        return state.apply(new LogBatch(0, term, millis, List.of(batch)), term).getFirst();
    }

    public synchronized LedgerResult run(LedgerStep... steps) {
        return ((ShardAnswer.Ran) apply(new ShardCommand.Run(List.of(steps)))).result();
    }

    public long counter(String key) {
        return Long.parseLong(
                new String(run(new LedgerStep.Add(key, 0)).last().value().toArray(), UTF_8));
    }

    public void pass(long time) {
        millis += time;
        apply(new ShardCommand.Mark());
    }

    long open(int seconds) {
        return ((ShardAnswer.Sessions) apply(new ShardCommand.OpenSession("a", Duration.ofSeconds(seconds))))
                .sessions()
                .getFirst()
                .id();
    }

    boolean acquires(long session) {
        return ((ShardAnswer.Locked) apply(new ShardCommand.Acquire("l", session, 1, Bytes.NONE, true)))
                .lock()
                .token(session)
                .isPresent();
    }
}
