package io.murmur.ledger.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerResult;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.api.LedgerValue;
import io.murmur.ledger.state.ShardAnswer;
import io.murmur.ledger.state.ShardCommand;
import io.murmur.ledger.state.Sharding;
import io.murmur.ledger.state.SteppedShard;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.jspecify.annotations.Nullable;

/** Transactions on real shards, while commands are reordered and lost, agents die, and leaders recover too early. */
class TwoPhaseCommitProperties {
    private static final List<String> KEYS = List.of("a", "b", "c", "d", "e", "f");

    @Property(tries = 100)
    void aTransactionIsAtomicAndItsReportedOutcomeIsCorrect(@ForAll long seed) {
        Shards world = new Shards(new Random(seed));
        List<CompletableFuture<LedgerResult>> writes = new ArrayList<>();
        List<CompletableFuture<LedgerResult>> reads = new ArrayList<>();
        // Each transaction adds its own base-4 digit to every key, so that a duplicate would show.
        for (int i = 0; i < 12; i++) {
            long digit = 1L << (2 * i);
            writes.add(world.start(key -> new LedgerStep.Add(key, digit)));
            reads.add(world.start(LedgerStep.Get::new));
            IntStream.range(0, world.random.nextInt(40)).forEach(_ -> world.step());
        }
        world.settle();
        long sum = world.counter("a");
        KEYS.forEach(key -> assertEquals(sum, world.counter(key)));
        for (int i = 0; i < writes.size(); i++) {
            Set<Long> allowed =
                    writes.get(i).handle(TwoPhaseCommitProperties::allowed).getNow(Set.of(0L, 1L));
            assertTrue(allowed.contains((sum >> (2 * i)) & 3), "transaction " + i);
        }
        reads.stream()
                .filter(read -> read.state() == Future.State.SUCCESS)
                .forEach(read -> assertEquals(
                        1,
                        read.join().values().stream()
                                .map(LedgerValue::value)
                                .distinct()
                                .count()));
    }

    private static Set<Long> allowed(LedgerResult result, @Nullable Throwable failure) {
        if (failure == null) {
            return Set.of(result.committed() ? 1L : 0L);
        }
        return LedgerException.of(failure).reason() == LedgerException.Reason.OUTCOME_UNKNOWN
                ? Set.of(0L, 1L)
                : Set.of(0L);
    }

    private static final class Shards implements ShardCalls {
        private record Sent(int shard, ShardCommand command, CompletableFuture<ShardAnswer> answer) {}

        private final Random random;
        private final List<SteppedShard> shards =
                Stream.generate(() -> new SteppedShard(1 << 20)).limit(3).toList();
        private final List<Sent> underWay = new ArrayList<>();

        Shards(Random random) {
            this.random = random;
        }

        CompletableFuture<LedgerResult> start(Function<String, LedgerStep> step) {
            return new TwoPhaseCommit(
                            this, 3, KEYS.stream().map(step).toList(), new RequestContext(0, ""), random::nextLong)
                    .run();
        }

        @Override
        public CompletableFuture<ShardAnswer> submit(int shard, ShardCommand command, RequestContext terms) {
            underWay.add(new Sent(shard, command, new CompletableFuture<>()));
            return underWay.getLast().answer;
        }

        void step() {
            if (underWay.isEmpty() || random.nextInt(15) == 0) {
                shards.get(random.nextInt(3)).state.transactions().forEach(open -> {
                    var _ = TwoPhaseCommit.resolve(this, open.id(), open.shards());
                });
                return;
            }
            Sent sent = underWay.remove(random.nextInt(underWay.size()));
            if (random.nextInt(15) == 0) {
                lose(sent);
                return;
            }
            ShardAnswer answer = shards.get(sent.shard).apply(sent.command);
            if (answer instanceof ShardAnswer.Again) {
                underWay.add(sent);
            } else {
                sent.answer.complete(answer);
            }
        }

        /** The command may still arrive later. Its agent gives up, or has died. */
        private void lose(Sent sent) {
            if (random.nextBoolean()) {
                underWay.add(new Sent(sent.shard, sent.command, new CompletableFuture<>()));
            }
            if (random.nextBoolean()) {
                sent.answer.completeExceptionally(new LedgerException(LedgerException.Reason.OUTCOME_UNKNOWN, "lost"));
            }
        }

        void settle() {
            for (int i = 0;
                    !underWay.isEmpty()
                            || shards.stream()
                                    .anyMatch(
                                            shard -> !shard.state.transactions().isEmpty());
                    i++) {
                assertTrue(i < 100_000, "a transaction stays open");
                step();
            }
        }

        long counter(String key) {
            return shards.get(Sharding.shardOf(key, 3)).counter(key);
        }
    }
}
