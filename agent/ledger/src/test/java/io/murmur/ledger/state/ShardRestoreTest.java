package io.murmur.ledger.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.api.LedgerValue;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ShardRestoreTest {
    private static final Bytes SECRET = Bytes.of("a secret".getBytes(UTF_8));
    private static final ShardCommand READ = new ShardCommand.Run(List.of(new LedgerStep.Get("a")));

    private final SteppedShard shard = new SteppedShard(1 << 20);

    @Test
    void aCutHasTheWritesOfCommittedTransactionsOnly() {
        List.of("a", "c", "e").forEach(key -> shard.run(new LedgerStep.Put(key, Bytes.NONE)));
        prepare(1, new LedgerStep.Delete("a"), new LedgerStep.Put("b", SECRET), new LedgerStep.Put("e", SECRET));
        prepare(2, new LedgerStep.Delete("c"), new LedgerStep.Put("d", SECRET));
        ShardCut cut = shard.state.cut(true, "");
        shard.run(new LedgerStep.Put("later", SECRET));

        assertEquals(
                List.of(
                        new LedgerValue("b", SECRET, 4),
                        new LedgerValue("c", Bytes.NONE, 2),
                        new LedgerValue("e", SECRET, 4)),
                cut.resolve(Set.of(1L)).rows());
        assertEquals(
                List.of(new LedgerValue("d", SECRET, 5)),
                shard.state.cut(false, "d").resolve(Set.of(1L, 2L)).rows());
    }

    @Test
    void anUnfinishedRestoreKeepsTheShardClosedAcrossARestart() {
        step(1, new RestoreStep.Close(false));
        step(1, new RestoreStep.Clear(1000));
        step(1, new RestoreStep.Load(List.of(new LedgerValue("a", SECRET, 3))));
        step(1, new RestoreStep.Cancel());

        assertInstanceOf(ShardAnswer.Failed.class, shard.apply(READ));
        assertTrue(new ShardState(List.of(), 1 << 20, shard.state.snapshot()).isRestoring());
        assertEquals(new ShardAnswer.Flag(false), step(2, new RestoreStep.Close(false)));
    }

    @Test
    void aLaterRestoreSupersedesAnUnfinishedOne() {
        prepare(7, new LedgerStep.Put("open", SECRET));
        step(1, new RestoreStep.Close(true));
        step(2, new RestoreStep.Close(true));
        step(2, new RestoreStep.Clear(1000));
        step(2, new RestoreStep.Load(List.of(new LedgerValue("a", SECRET, 3))));

        assertInstanceOf(ShardAnswer.Failed.class, step(1, new RestoreStep.Clear(5)));
        assertInstanceOf(ShardAnswer.Failed.class, step(1, new RestoreStep.Reopen()));
        step(2, new RestoreStep.Reopen());
        shard.apply(new ShardCommand.Finish(7, true));
        assertEquals(
                List.of(new LedgerValue("a", SECRET, 1000)),
                shard.state.cut(true, "").rows());
    }

    @Test
    void aRetryAfterAnErasureIsNotAppliedAgain() {
        CommandBatch batch =
                new CommandBatch(9, 1, List.of(new ShardCommand.Run(List.of(new LedgerStep.Add("n", 1)))), List.of());
        shard.apply(batch);
        shard.state.forget(shard.state.position(), shard.state.nowMillis());

        assertEquals(
                LedgerException.Reason.OUTCOME_UNKNOWN,
                assertInstanceOf(ShardAnswer.Failed.class, shard.apply(batch).getFirst())
                        .reason());
        assertEquals(1, shard.counter("n"));
    }

    private void prepare(long id, LedgerStep... steps) {
        shard.apply(new ShardCommand.Prepare(id, List.of(0, 1), List.of(steps)));
    }

    private ShardAnswer step(long id, RestoreStep step) {
        return shard.apply(new ShardCommand.Restore(id, step));
    }
}
