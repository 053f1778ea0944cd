package io.murmur.ledger.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import io.murmur.ledger.state.CommandBatch;
import io.murmur.ledger.state.RestoreStep;
import io.murmur.ledger.state.ShardCommand;
import io.murmur.ledger.state.SteppedShard;
import io.murmur.protocol.wire.Bytes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ShardLaneTest {
    private static final ShardCommand ADD = new ShardCommand.Run(List.of(new LedgerStep.Add("n", 1)));
    private static final Duration LONG = Duration.ofMinutes(1);

    private record Network(Function<CommandBatch, CompletableFuture<PeerReply>> carry) implements ShardRoutes {
        @Override
        public CompletableFuture<PeerReply> send(int shard, PeerRequest.Body request, Duration timeout) {
            return carry.apply(((PeerRequest.Submit) request).batch());
        }

        @Override
        public void requireMachine(String name) {}
    }

    @Test
    void aCommandIsAppliedOnceThoughResponsesAreLostAndLeadersChange() {
        SteppedShard shard = new SteppedShard(1000);
        AtomicInteger attempts = new AtomicInteger();
        Network network = new Network(batch -> {
            int attempt = attempts.getAndIncrement() % 4;
            PeerReply reply =
                    attempt % 2 == 0 ? new PeerReply.Declined("no leader") : new PeerReply.Answered(shard.apply(batch));
            return attempt == 1
                    ? CompletableFuture.failedFuture(new IOException())
                    : CompletableFuture.completedFuture(reply);
        });
        ShardLane lane = new ShardLane(0, network, LONG);
        Stream.generate(() -> lane.submit(ADD, RequestContext.within(LONG)))
                .limit(2000)
                .toList()
                .forEach(CompletableFuture::join);
        assertEquals(2000, shard.counter("n"));
    }

    @Test
    void aWriteGetsItsTurnBetweenTwoTransactionsThatReserveItsKey() {
        SteppedShard shard = new SteppedShard(1000);
        List<LedgerStep> add = List.of(new LedgerStep.Add("n", 1));
        shard.apply(new ShardCommand.Prepare(1, List.of(0, 1), add));
        CompletableFuture<Boolean> open = new CompletableFuture<>();
        ShardLane lane = new ShardLane(
                0, new Network(batch -> open.thenApply(_ -> new PeerReply.Answered(shard.apply(batch)))), LONG);
        var answers = Stream.of(ADD, new ShardCommand.Finish(1, true), new ShardCommand.Prepare(2, List.of(0, 1), add))
                .map(command -> lane.submit(command, RequestContext.within(LONG)))
                .toList();
        open.complete(true);
        answers.forEach(CompletableFuture::join);
        shard.apply(new ShardCommand.Finish(2, true));
        assertEquals(3, shard.counter("n"));
    }

    @Test
    void aRejectionDuringARestoreIsDelayed() {
        SteppedShard shard = new SteppedShard(1000);
        ShardLane lane = new ShardLane(
                0,
                new Network(batch -> CompletableFuture.completedFuture(new PeerReply.Answered(shard.apply(batch)))),
                LONG);
        lane.submit(new ShardCommand.Restore(1, new RestoreStep.Close(true)), RequestContext.within(LONG))
                .join();
        for (int retry = 0; retry < 2; retry++) {
            long began = System.nanoTime();
            Throwable failure = lane.submit(ADD, RequestContext.within(LONG))
                    .handle((_, thrown) -> thrown)
                    .join();
            assertTrue(Duration.ofNanos(System.nanoTime() - began).toMillis() >= 250);
            assertEquals(
                    LedgerException.Reason.UNAVAILABLE,
                    LedgerException.of(failure).reason());
        }
    }

    @Test
    void commandsFailAtTheirDeadlinesThoughNoResponseArrives() throws Exception {
        ShardLane lane = new ShardLane(0, new Network(_ -> new CompletableFuture<>()), LONG);
        var _ = lane.submit(ADD, RequestContext.within(Duration.ofHours(1)));
        var answers = Stream.of(150, 0, 400)
                .map(millis -> lane.submit(ADD, RequestContext.within(Duration.ofMillis(millis))))
                .toList();
        for (var answer : answers) {
            Throwable failure = answer.handle((_, thrown) -> thrown).get();
            assertEquals(
                    LedgerException.Reason.UNAVAILABLE,
                    LedgerException.of(failure).reason());
        }
        lane.close();
    }

    @Test
    void onlyAWriteThatWasSentHasAnUnknownOutcomeAndTheQueueIsBounded() {
        ShardLane lane = new ShardLane(0, new Network(_ -> new CompletableFuture<>()), LONG);
        ShardCommand heavy = new ShardCommand.Run(List.of(new LedgerStep.Put("k", Bytes.of(new byte[1 << 18]))));
        var answers = Stream.generate(() -> lane.submit(heavy, RequestContext.within(LONG)))
                .limit(200)
                .toList();
        lane.close();
        var reasons = answers.stream()
                .map(answer -> LedgerException.of(answer.exceptionNow()).reason())
                .toList();
        assertEquals(LedgerException.Reason.OUTCOME_UNKNOWN, reasons.get(0));
        assertEquals(LedgerException.Reason.UNAVAILABLE, reasons.get(1));
        assertEquals(LedgerException.Reason.BUSY, reasons.getLast());
    }
}
