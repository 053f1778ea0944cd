package io.murmur.ledger.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerLock;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.state.ChangeFeed;
import io.murmur.ledger.state.ShardAnswer;
import io.murmur.ledger.state.ShardCommand;
import io.murmur.ledger.state.SteppedShard;
import io.murmur.protocol.wire.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Agents wait at a real shard. The test delivers every request and response, and no timer fires. */
class LockWaitersTest {
    private static final Duration LONG = Duration.ofHours(1);

    private final SteppedShard shard = new SteppedShard(1000);
    private final List<Runnable> messages = new ArrayList<>();
    private final List<Runnable> heldPolls = new ArrayList<>();
    private final Random random = new Random(1);
    private final List<ShardLanes> agents = Stream.generate(
                    () -> new ShardLanes(new Charter("l", 1, 1000, List.of(List.of())), new Network(), LONG))
            .limit(3)
            .toList();
    private boolean namesBlockedWaiters = true;
    private int batches;
    private int commands;

    private record Contender(long session, CompletableFuture<LedgerLock> lock) {}

    private final class Network implements ShardRoutes {
        @Override
        public CompletableFuture<PeerReply> send(int number, PeerRequest.Body request, Duration timeout) {
            CompletableFuture<PeerReply> reply = new CompletableFuture<>();
            messages.add(() -> handle(request, reply));
            return reply;
        }

        @Override
        public void requireMachine(String name) {}
    }

    private void handle(PeerRequest.Body request, CompletableFuture<PeerReply> reply) {
        if (request instanceof PeerRequest.Submit submit) {
            batches++;
            commands += submit.batch().commands().size();
            PeerReply answered = new PeerReply.Answered(shard.apply(submit.batch()));
            messages.add(() -> reply.complete(answered));
            resumePolls();
        } else if (request instanceof PeerRequest.Follow(String prefix, long after)) {
            ChangeFeed.Stretch stretch = shard.state.changes(namesBlockedWaiters ? prefix : "\0l", after);
            if (stretch.changes().isEmpty()) {
                heldPolls.add(() -> handle(request, reply));
            } else {
                messages.add(() -> reply.complete(new PeerReply.Changes(stretch)));
            }
        }
    }

    private void resumePolls() {
        messages.addAll(heldPolls);
        heldPolls.clear();
    }

    private void deliverOne() {
        messages.remove(random.nextInt(messages.size())).run();
    }

    private void deliverAll() {
        while (!messages.isEmpty()) {
            deliverOne();
        }
    }

    private Contender contend(int agent, int permits) {
        long session = ((ShardAnswer.Sessions) shard.apply(new ShardCommand.OpenSession("a", LONG)))
                .sessions()
                .getFirst()
                .id();
        var acquire = new ShardCommand.Acquire("l", session, permits, Bytes.NONE, true);
        return new Contender(
                session, new LockWait(agents.get(agent), acquire, LONG, () -> RequestContext.within(LONG)).start());
    }

    private List<Contender> queue(int permits) {
        List<Contender> queue = new ArrayList<>();
        for (int i = 0; i < 64; i++) {
            queue.add(contend(i % agents.size(), permits));
            deliverAll();
        }
        batches = 0;
        commands = 0;
        return queue;
    }

    private void close(Contender contender) {
        shard.apply(new ShardCommand.CloseSession(contender.session));
        resumePolls();
    }

    private void passInOrder(List<Contender> queue, int permits) {
        for (int next = permits; next < queue.size(); next++) {
            assertFalse(queue.get(next).lock.isDone());
            close(queue.get(next - permits));
            deliverAll();
            assertTrue(queue.get(next)
                    .lock
                    .resultNow()
                    .token(queue.get(next).session)
                    .isPresent());
        }
    }

    @Test
    void aHandoverCostsOneCommand() {
        for (int permits : List.of(1, 3)) {
            List<Contender> queue = queue(permits);
            passInOrder(queue, permits);
            assertEquals(queue.size() - permits, commands);
            queue.forEach(this::close);
        }
    }

    @Test
    void aHandoverWithinAnAgentCostsOneBatch() {
        List<Contender> queue = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            queue.add(contend(0, 1));
            deliverAll();
        }
        close(queue.getFirst());
        deliverAll();
        batches = 0;
        for (int next = 2; next < queue.size(); next++) {
            assertFalse(queue.get(next).lock.isDone());
            var closed =
                    new SessionCalls(agents.getFirst(), RequestContext.within(LONG)).close(queue.get(next - 1).session);
            deliverAll();
            assertTrue(closed.resultNow());
            assertTrue(queue.get(next)
                    .lock
                    .resultNow()
                    .token(queue.get(next).session)
                    .isPresent());
            assertEquals(next - 1, batches);
        }
    }

    @Test
    void aLeaderThatNamesNoBlockedWaitersStillPassesTheLockOn() {
        namesBlockedWaiters = false;
        passInOrder(queue(1), 1);
    }

    @Test
    void idleWaitersKeepTheirPlacesWithOneBatchForEachAgent() {
        List<Contender> queue = queue(1);
        for (int round = 1; round <= 5; round++) {
            IntStream.range(0, 3).forEach(_ -> shard.pass(LockWaiters.RENEW_MILLIS / 3));
            agents.reversed().forEach(agent -> agent.waiters().renew());
            deliverAll();
            assertEquals(round * agents.size(), batches);
        }
        passInOrder(queue, 1);
    }

    @Test
    void aWaiterThatRetriesWithAReleaseDoesNotOvertakeAnotherAgent() {
        List<Contender> queue = queue(1);
        for (int next = 1; next < queue.size(); next++) {
            ShardLanes agent = agents.get((next - 1) % agents.size());
            var _ = new SessionCalls(agent, RequestContext.within(LONG)).close(queue.get(next - 1).session);
            deliverAll();
            assertTrue(queue.get(next).lock.isDone());
            assertEquals(
                    next + 1, queue.stream().filter(each -> each.lock.isDone()).count());
        }
    }

    @Test
    void aWaiterLearnsThatItsSessionHasEnded() {
        Contender waiter = queue(1).get(30);
        close(waiter);
        deliverAll();
        assertEquals(
                LedgerException.Reason.NO_SESSION,
                LedgerException.of(waiter.lock.exceptionNow()).reason());
        assertEquals(1, commands);
    }

    @Test
    void aRefusalThatArrivesAfterTheTurnHasComeIsRetriedAtOnce() {
        List<Contender> queue = queue(1);
        long refused = shard.state.position();
        close(queue.getFirst());
        deliverAll();
        LockWaiters waiters = agents.getFirst().waiters();
        assertTrue(waiters.await("l", queue.get(1).session, 0, refused).isDone());
        assertFalse(waiters.await("l", queue.get(2).session, 0, refused).isDone());
    }

    @Test
    void noTurnIsMissedInAnyOrderOfMessages() {
        List<Contender> open = new ArrayList<>();
        for (int round = 0; round < 2000; round++) {
            int arrivals = random.nextInt(1, 6);
            while (arrivals > 0 || !open.isEmpty()) {
                List<Contender> holders =
                        open.stream().filter(each -> each.lock.isDone()).toList();
                assertFalse(arrivals == 0 && holders.isEmpty() && messages.isEmpty(), "a waiter is not woken");
                int choice = random.nextInt(4);
                if (choice == 0 && arrivals > 0) {
                    arrivals--;
                    open.add(contend(random.nextInt(2), 1));
                } else if (choice == 1 && !holders.isEmpty()) {
                    open.remove(holders.getFirst());
                    if (random.nextBoolean()) {
                        close(holders.getFirst());
                    } else {
                        var _ = new SessionCalls(agents.get(random.nextInt(2)), RequestContext.within(LONG))
                                .close(holders.getFirst().session);
                    }
                } else if (!messages.isEmpty()) {
                    deliverOne();
                }
            }
        }
    }
}
