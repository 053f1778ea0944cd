package io.murmur.ledger.raft;

import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.state.CommandBatch;
import io.murmur.ledger.state.LogBatch;
import io.murmur.ledger.state.ShardAnswer;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * Turns the command batches that reach a leader into log entries. One entry is in flight at a time, and the next
 * includes all that arrived meanwhile. So a lone request waits for nothing, and under load many share one disk sync.
 */
final class BatchProposer {
    private static final int BATCH_BYTES = 1 << 20;
    private static final int QUEUE_BYTES_MAX = 32 << 20;

    private record Offered(CommandBatch commands, int weight, CompletableFuture<PeerReply> reply) {}

    private final RaftServer.Division division;
    private final ShardMachine machine;
    private final Consumer<LedgerEvent> events;
    private final ClientId client = ClientId.randomId();
    private final long firstId = new SecureRandom().nextLong();
    private final AtomicLong calls = new AtomicLong();
    private final Deque<Offered> queue = new ArrayDeque<>();
    private int queuedBytes;
    private boolean busy;
    private long takenNanos;

    BatchProposer(RaftServer.Division division, ShardMachine machine, Consumer<LedgerEvent> events) {
        this.division = division;
        this.machine = machine;
        this.events = events;
    }

    CompletableFuture<PeerReply> offer(CommandBatch commands) {
        Offered offered = new Offered(commands, commands.weight(), new CompletableFuture<>());
        synchronized (this) {
            if (queuedBytes > QUEUE_BYTES_MAX) {
                return CompletableFuture.completedFuture(new PeerReply.Declined("the leader is overloaded"));
            }
            queue.add(offered);
            queuedBytes += offered.weight;
            if (busy) {
                return offered.reply;
            }
            busy = true;
            takenNanos = System.nanoTime();
        }
        proposeNext();
        return offered.reply;
    }

    /** Returns the stamp of an entry that is proposed now. */
    static long stampMillis() {
        return System.nanoTime() / 1_000_000;
    }

    /** Returns how long the current entry has been in flight. */
    synchronized Duration waited() {
        return Duration.ofNanos(busy ? System.nanoTime() - takenNanos : 0);
    }

    private synchronized List<Offered> drain() {
        List<Offered> taken = new ArrayList<>();
        int bytes = 0;
        while (!queue.isEmpty() && (taken.isEmpty() || bytes + queue.element().weight <= BATCH_BYTES)) {
            bytes += queue.element().weight;
            taken.add(queue.remove());
        }
        queuedBytes -= bytes;
        busy = !taken.isEmpty();
        takenNanos = System.nanoTime();
        return taken;
    }

    private void proposeNext() {
        List<Offered> taken = drain();
        if (taken.isEmpty()) {
            return;
        }
        long call = calls.incrementAndGet();
        long term = division.getInfo().getCurrentTerm();
        long began = System.nanoTime();
        LogBatch batch = new LogBatch(
                firstId + call,
                term,
                stampMillis(),
                taken.stream().map(Offered::commands).toList());
        byte[] bytes = LogBatch.FORMAT.encode(batch);
        CompletableFuture<ShardMachine.Outcome> outcome = machine.expect(batch.id());
        var _ = outcome.whenComplete((applied, failure) -> {
            if (failure != null) {
                taken.forEach(offered -> offered.reply.completeExceptionally(failure));
                proposeNext();
                return;
            }
            long nanos = System.nanoTime() - began;
            int commands = respond(taken, applied.answers());
            proposeNext();
            events.accept(new LedgerEvent.Committed(
                    machine.assignment().shard(),
                    applied.term(),
                    applied.index(),
                    commands,
                    bytes.length,
                    nanos,
                    batch.traces()));
        });
        // Ratis replies after applying the entry, so an outcome that is still pending then will never arrive.
        var _ = append(call, bytes).whenComplete((_, _) -> {
            if (!outcome.isDone()) {
                outcome.completeExceptionally(new IOException("the leader has stepped down"));
            }
        });
    }

    private static int respond(List<Offered> taken, List<List<ShardAnswer>> answers) {
        int commands = 0;
        for (int i = 0; i < taken.size(); i++) {
            taken.get(i).reply.complete(new PeerReply.Answered(answers.get(i)));
            commands += answers.get(i).size();
        }
        return commands;
    }

    private CompletableFuture<RaftClientReply> append(long call, byte[] entry) {
        try {
            // The server would only hand the request to another thread, and wait for that one.
            return ((RaftClientAsynchronousProtocol) division)
                    .submitClientRequestAsync(RaftClientRequest.newBuilder()
                            .setClientId(client)
                            .setServerId(division.getId())
                            .setGroupId(division.getMemberId().getGroupId())
                            .setCallId(call)
                            .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(entry)))
                            .setType(RaftClientRequest.writeRequestType())
                            .build());
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
