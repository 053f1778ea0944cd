package io.murmur.ledger.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.api.LedgerLock;
import io.murmur.ledger.api.LedgerProof;
import io.murmur.ledger.api.LedgerSession;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.api.LedgerValue;
import io.murmur.protocol.wire.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class ShardStateProperties {

    @Property(tries = 20)
    void neitherSnapshotsNorRetriedBatchesChangeAnyResult(@ForAll long seed) {
        Random random = new Random(seed);
        ShardState plain = new ShardState(List.of(), 600, List.of());
        ShardState shaken = new ShardState(List.of(), 600, List.of());
        List<CommandBatch> sent = new ArrayList<>();
        for (int i = 0; i < 150; i++) {
            CommandBatch batch = new CommandBatch(random.nextInt(3), i, List.of(command(random, plain, i)), List.of());
            sent.add(batch);
            long term = 1L + i / 50;
            var expected = plain.apply(new LogBatch(i, term, 100L * i, List.of(batch)), term)
                    .getFirst();
            var repeated =
                    new LogBatch(i, term, 100L * i, List.of(batch, sent.get(random.nextInt(sent.size())), batch));
            assertEquals(
                    expected,
                    shaken.apply(LogBatch.FORMAT.decode(LogBatch.FORMAT.encode(repeated)), term)
                            .getLast());
            if (random.nextInt(20) == 0) {
                shaken = new ShardState(
                        List.of(),
                        600,
                        shaken.snapshot().stream()
                                .map(SnapshotPiece.FORMAT::encode)
                                .map(SnapshotPiece.FORMAT::decode)
                                .toList());
            }
        }
        assertEquals(plain.snapshot(), shaken.snapshot());
    }

    @Property(tries = 50)
    void aReadWithoutAnEntryChangesNothingAndReturnsWhatAnEntryWould(@ForAll long seed) {
        Random random = new Random(seed);
        ShardState state = new ShardState(List.of(), 600, List.of());
        List<ShardCommand> reads = List.of(
                new ShardCommand.ReadLock("l"),
                new ShardCommand.ListSessions(),
                new ShardCommand.Scan("", "", 3, ShardCommand.Scan.ANY_TIME));
        int served = 0;
        for (int i = 0; i < 200; i++) {
            ShardCommand command = random.nextBoolean() ? command(random, state, i) : reads.get(random.nextInt(3));
            CommandBatch batch = new CommandBatch(0, i, List.of(command), List.of());
            long term = 1L + i / 50;
            List<SnapshotPiece> before = state.snapshot();
            var read = state.query(batch, term, 300L * i);
            assertEquals(before, state.snapshot());
            var logged = state.apply(new LogBatch(i, term, 300L * i, List.of(batch)), term);
            if (read.isPresent()) {
                assertEquals(logged.getFirst(), read.get());
                served++;
            }
        }
        assertTrue(served > 50);
    }

    @Property(tries = 20)
    void noLockHasMoreHoldersThanPermitsAndTokensOnlyGrow(@ForAll long seed) {
        Random random = new Random(seed);
        SteppedShard shard = new SteppedShard(600);
        List<LedgerLock.Holder> before = List.of();
        long highest = 0;
        for (int i = 0; i < 300; i++) {
            shard.apply(command(random, shard.state, i));
            shard.pass(random.nextInt(200));
            List<LedgerLock.Holder> holders = ((ShardAnswer.Locked) shard.apply(new ShardCommand.ReadLock("l")))
                    .lock()
                    .holders();
            assertTrue(holders.size() <= 2);
            for (LedgerLock.Holder holder : holders) {
                assertTrue(before.contains(holder) || holder.token() > highest);
                assertTrue(shard.state.sessions().stream().anyMatch(session -> session.id() == holder.session()));
                highest = Math.max(highest, holder.token());
            }
            before = holders;
        }
    }

    @Property(tries = 20)
    void aProofShowsWhatAMapHoldsAndNothingElse(@ForAll long seed) {
        Random random = new Random(seed);
        SteppedShard shard = new SteppedShard(1 << 20);
        Map<String, Bytes> model = new HashMap<>();
        KeyTree tree = new KeyTree("l", 0, 1);
        for (int i = 0; i < 30; i++) {
            String key = "k" + random.nextInt(8);
            Bytes value = random.nextInt(3) == 0 ? Bytes.NONE : Bytes.of(new byte[] {(byte) i});
            model.put(key, value);
            shard.run(value.length() == 0 ? new LedgerStep.Delete(key) : new LedgerStep.Put(key, value));
            tree.advance(shard.state.deltaSince(tree.position()));
        }
        KeyTree atOnce = new KeyTree("l", 0, 1);
        atOnce.advance(shard.state.deltaSince(-1));
        assertEquals(atOnce.root(), tree.root());
        model.forEach((key, value) -> {
            LedgerProof proof = tree.prove(key);
            long version = proof.value().version();
            assertEquals(value, proof.value().value());
            assertTrue(KeyTree.verifies(proof));
            for (LedgerValue other : List.of(
                    new LedgerValue(key, value, version + 1), new LedgerValue(key, Bytes.of(new byte[2]), version))) {
                assertFalse(KeyTree.verifies(new LedgerProof(proof.root(), other, proof.path())));
            }
            assertFalse(KeyTree.verifies(new KeyTree("l", 1 - Sharding.shardOf(key, 2), 2).prove(key)));
        });
    }

    @Property(tries = 20)
    void everyPastWriteIsProvedAndItsRootProvesNoAbsence(@ForAll long seed) {
        Random random = new Random(seed);
        SteppedShard shard = new SteppedShard(1 << 20);
        List<LedgerValue> written = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            LedgerStep.Put put = new LedgerStep.Put("k" + random.nextInt(3), Bytes.of(new byte[] {(byte) i}));
            written.add(new LedgerValue(
                    put.key(), put.value(), shard.run(put).last().version()));
        }
        for (LedgerValue write : written) {
            KeyTree tree = new KeyTree("l", 0, 1);
            LedgerProof proof = tree.prove(shard.state.written(write.key(), write.version()));
            assertEquals(write, proof.value());
            assertTrue(KeyTree.verifies(proof));
            tree.advance(new KeyTree.Delta(true, List.of(write), proof.root().position()));
            LedgerProof absence = tree.prove("other");
            assertEquals(proof.root().hash(), absence.root().hash());
            assertFalse(KeyTree.verifies(new LedgerProof(proof.root(), absence.value(), absence.path())));
        }
    }

    @Property(tries = 200)
    void addingAShardMovesKeysOnlyToThatShard(@ForAll long key) {
        for (int shards = 1; shards < 10; shards++) {
            int after = Sharding.shardOf("k" + key, shards + 1);
            assertTrue(after == shards || after == Sharding.shardOf("k" + key, shards));
        }
    }

    private static ShardCommand command(Random random, ShardState state, long id) {
        long session =
                any(random, state.sessions().stream().map(LedgerSession::id).toList());
        long transaction = any(
                random, state.transactions().stream().map(OpenTransaction::id).toList());
        return switch (random.nextInt(14)) {
            case 0 -> new ShardCommand.Prepare(id, List.of(0, 1), List.of(step(random)));
            case 1 -> new ShardCommand.Decide(transaction, random.nextBoolean());
            case 2 -> new ShardCommand.Finish(transaction, random.nextBoolean());
            case 3, 4 -> new ShardCommand.OpenSession("a", Duration.ofSeconds(random.nextInt(1, 6)));
            case 5 -> new ShardCommand.RenewSession(session);
            case 6, 7, 8 -> new ShardCommand.Acquire("l", session, 2, Bytes.NONE, random.nextBoolean());
            case 9 -> new ShardCommand.Release("l", session);
            case 10 -> new ShardCommand.Scan("", "", 3, 0);
            default -> new ShardCommand.Run(List.of(step(random), step(random)));
        };
    }

    private static long any(Random random, List<Long> ids) {
        return ids.isEmpty() ? 0 : ids.get(random.nextInt(ids.size()));
    }

    private static LedgerStep step(Random random) {
        String key = "k" + random.nextInt(6);
        return switch (random.nextInt(6)) {
            case 0 -> new LedgerStep.Get(key);
            case 1 -> new LedgerStep.Put(key, Bytes.of(new byte[random.nextInt(50)]));
            case 2 -> new LedgerStep.Delete(key);
            case 3 -> new LedgerStep.ExpectVersion(key, 0);
            default -> new LedgerStep.Add(key, random.nextInt());
        };
    }
}
