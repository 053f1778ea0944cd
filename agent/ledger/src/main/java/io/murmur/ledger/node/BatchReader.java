package io.murmur.ledger.node;

import io.murmur.ledger.api.LedgerThreads;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.Witness;
import io.murmur.ledger.raft.Leadership;
import io.murmur.ledger.raft.ShardReplica;
import io.murmur.ledger.state.CommandBatch;
import io.murmur.ledger.state.ShardAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Serves batches of reads at a leader, without a log entry. One round of {@link LeadershipCheck} runs at a time, for
 * the batches that arrived before it began, unless each has a sufficient {@link Witness}. Whatever is not confirmed
 * goes through the log.
 *
 * <p>An earlier round would not exclude a leader that was elected, and acknowledged a write, before the batch arrived.
 * A read leaves no entry, so a write whose outcome is unknown may still be applied after it.
 */
final class BatchReader {
    private static final int QUEUE_BYTES_MAX = 8 << 20;

    private record Read(CommandBatch batch, Optional<Witness> witness, CompletableFuture<PeerReply> reply) {}

    private final Supplier<Optional<ShardReplica>> leading;
    private final LeadershipCheck check;
    private List<Read> queue = new ArrayList<>();
    private int queuedBytes;
    private boolean busy;

    BatchReader(Supplier<Optional<ShardReplica>> leading, LeadershipCheck check) {
        this.leading = leading;
        this.check = check;
    }

    CompletableFuture<PeerReply> offer(CommandBatch batch, Optional<Witness> witness) {
        Read read = new Read(batch, witness, new CompletableFuture<>());
        synchronized (this) {
            if (queuedBytes > QUEUE_BYTES_MAX) {
                return CompletableFuture.completedFuture(new PeerReply.Declined("the leader is overloaded"));
            }
            queue.add(read);
            queuedBytes += batch.weight();
            if (!busy) {
                LedgerThreads.POOL.execute(this::run);
                busy = true;
            }
        }
        return read.reply;
    }

    private synchronized List<Read> drain() {
        List<Read> taken = queue;
        queue = new ArrayList<>();
        queuedBytes = 0;
        busy = !taken.isEmpty();
        return taken;
    }

    private void run() {
        for (List<Read> taken = drain(); !taken.isEmpty(); taken = drain()) {
            try {
                serve(taken);
            } catch (InterruptedException | RuntimeException e) {
                taken.forEach(read -> read.reply.completeExceptionally(e));
            }
        }
    }

    private static boolean isWitnessed(List<Read> reads, Leadership claim) {
        return reads.stream().allMatch(read -> LeadershipCheck.suffices(read.witness, claim));
    }

    private void serve(List<Read> reads) throws InterruptedException {
        ShardReplica replica =
                leading.get().orElseThrow(() -> new IllegalStateException("the leader has stepped down"));
        Optional<Leadership> claim = replica.leadership();
        boolean confirmed = claim.isPresent() && (isWitnessed(reads, claim.get()) || check.confirms(claim.get()));
        for (Read read : reads) {
            Optional<List<ShardAnswer>> answers = confirmed ? replica.query(read.batch, claim.get()) : Optional.empty();
            if (answers.isPresent()) {
                read.reply.complete(new PeerReply.Answered(answers.get()));
            } else {
                var _ = replica.submit(read.batch)
                        .handle((reply, failure) -> failure == null
                                ? read.reply.complete(reply)
                                : read.reply.completeExceptionally(failure));
            }
        }
    }
}
