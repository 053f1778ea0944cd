package io.murmur.ledger.request;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerThreads;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import io.murmur.ledger.state.CommandBatch;
import io.murmur.ledger.state.ShardAnswer;
import io.murmur.ledger.state.ShardCommand;
import io.murmur.ledger.state.ShardState;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Queues this agent's commands for one shard. One batch is in flight at a time, and the next includes all that waited.
 *
 * <p>A batch that may have arrived is <em>in doubt</em>. It is retried unchanged, so that the shard can deduplicate it,
 * until a response arrives or all its deadlines pass. The commands of a batch that certainly did not arrive are
 * requeued.
 *
 * <p>A command that meets a reserved key is <em>parked</em>. It is resent after the next command that frees keys, or
 * after a pause in case another agent frees them.
 *
 * <p>No timer delays a batch: batches grow with the load. Only a write that is in doubt at its deadline fails with an
 * unknown outcome. Callers rely on every other error to mean that nothing changed.
 */
final class ShardLane {
    private static final int BATCH_COMMANDS_MAX = 1024;
    private static final int BATCH_BYTES = 512 << 10;
    private static final int OPEN_BYTES_MAX = 32 << 20;
    private static final int COMMAND_BYTES = 512;
    private static final int RETRY_MILLIS = 15;
    private static final int EXPIRY_MILLIS_MIN = 25;
    private static final int PARKED_MILLIS_MAX = 50;
    private static final int RESTORING_MILLIS = 250;

    /**
     * The commands of a batch are concurrent, so any order is valid. This one keeps transactions from starving the
     * others.
     */
    private static final Comparator<Waiting> BATCH_ORDER = Comparator.comparing((Waiting waiting) -> !waiting.frees())
            .thenComparing(waiting -> waiting.command instanceof ShardCommand.Prepare)
            .thenComparingInt(waiting -> -waiting.blocked);

    private record Waiting(
            ShardCommand command,
            int weight,
            RequestContext context,
            int blocked,
            CompletableFuture<ShardAnswer> answer) {
        boolean frees() {
            return command instanceof ShardCommand.Decide || command instanceof ShardCommand.Finish;
        }
    }

    private final int shard;
    private final ShardRoutes routes;
    private final Duration attempt;
    private final long sender = new SecureRandom().nextLong();
    private final AtomicInteger openBytes = new AtomicInteger();
    private final Deque<Waiting> queue = new ArrayDeque<>();
    private List<Waiting> parked = new ArrayList<>();
    private List<Waiting> sent = List.of();
    private long sequence;
    private boolean busy;
    private boolean expiring;
    private long expiryNanos;
    private volatile boolean closed;
    private volatile String lastError = "no answer";

    ShardLane(int shard, ShardRoutes routes, Duration attempt) {
        this.shard = shard;
        this.routes = routes;
        this.attempt = attempt;
    }

    CompletableFuture<ShardAnswer> submit(ShardCommand command, RequestContext context) {
        Waiting waiting = new Waiting(command, COMMAND_BYTES + command.weight(), context, 0, new CompletableFuture<>());
        if (openBytes.addAndGet(waiting.weight) > OPEN_BYTES_MAX) {
            fail(waiting, LedgerException.Reason.BUSY, "too many requests wait for shard " + shard);
        } else {
            enqueue(waiting);
            expireIn(context.endNanos() - System.nanoTime());
        }
        return waiting.answer;
    }

    private void enqueue(Waiting waiting) {
        synchronized (this) {
            queue.add(waiting);
        }
        wake();
    }

    private synchronized void park(Waiting waiting) {
        List<Waiting> group = parked;
        group.add(new Waiting(waiting.command, waiting.weight, waiting.context, waiting.blocked + 1, waiting.answer));
        if (group.size() == 1) {
            after(Math.min(2 + 4 * waiting.blocked, PARKED_MILLIS_MAX), () -> {
                unpark(group);
                wake();
            });
        }
    }

    private synchronized void unpark(List<Waiting> group) {
        if (!group.isEmpty()) {
            queue.addAll(group);
            group.clear();
            parked = new ArrayList<>();
        }
    }

    private void wake() {
        sendAfter(() -> {});
    }

    /** Sends no new batch until a task has run, so that the commands that it submits can share one. */
    void sendAfter(Runnable task) {
        boolean idle;
        synchronized (this) {
            idle = !busy;
            busy = true;
        }
        task.run();
        if (closed) {
            expire();
        } else if (idle) {
            sendNext();
        }
    }

    private void sendNext() {
        List<Waiting> taken = new ArrayList<>();
        List<Waiting> late = new ArrayList<>();
        long number;
        synchronized (this) {
            for (int bytes = 0; !queue.isEmpty() && taken.size() < BATCH_COMMANDS_MAX && bytes < BATCH_BYTES; ) {
                Waiting next = queue.remove();
                if (isOver(next)) {
                    late.add(next);
                } else {
                    taken.add(next);
                    bytes += next.weight;
                }
                if (next.frees()) {
                    unpark(parked);
                }
            }
            taken.sort(BATCH_ORDER);
            sent = taken;
            busy = !taken.isEmpty();
            number = ++sequence;
        }
        late.forEach(waiting -> giveUp(waiting, false));
        if (!taken.isEmpty()) {
            send(pack(number, taken), taken, 0);
        }
    }

    private CommandBatch pack(long number, List<Waiting> taken) {
        List<ShardCommand> commands = new ArrayList<>(taken.size());
        List<String> traces = new ArrayList<>();
        for (Waiting waiting : taken) {
            commands.add(waiting.command);
            if (!waiting.context.trace().isEmpty()) {
                traces.add(waiting.context.trace());
            }
        }
        return new CommandBatch(sender, number, commands, traces);
    }

    /** Each lost attempt lengthens the next timeout, so that a slow leader eventually gets through. */
    private void send(CommandBatch batch, List<Waiting> taken, int lost) {
        Duration timeout = attempt.multipliedBy(1L + Math.min(lost, 4));
        var _ = routes.send(shard, new PeerRequest.Submit(batch), timeout).whenComplete((reply, failure) -> {
            if (reply instanceof PeerReply.Answered(List<ShardAnswer> answers)) {
                for (int i = 0; i < taken.size(); i++) {
                    deliver(taken.get(i), answers.get(i));
                }
                sendNext();
                return;
            }
            lastError = reply instanceof PeerReply.Declined(String why) ? why : "no answer from its leader";
            if (failure == null && lost == 0) {
                requeue(taken);
                after(RETRY_MILLIS, this::sendNext);
            } else {
                after(RETRY_MILLIS, () -> retry(batch, taken, failure == null ? lost : lost + 1));
            }
        });
    }

    private synchronized void requeue(List<Waiting> taken) {
        taken.reversed().forEach(queue::addFirst);
        sent = List.of();
    }

    private void retry(CommandBatch batch, List<Waiting> taken, int lost) {
        if (taken.stream().allMatch(this::isOver)) {
            taken.forEach(waiting -> giveUp(waiting, true));
            sendNext();
        } else {
            send(batch, taken, lost);
        }
    }

    private void deliver(Waiting waiting, ShardAnswer answer) {
        switch (answer) {
            case ShardAnswer.Again _
            when !(waiting.command instanceof ShardCommand.Scan scan
                    && scan.askedMillis() == ShardCommand.Scan.ANY_TIME) -> park(waiting);
            case ShardAnswer.Failed failed
            when failed.message().equals(ShardState.RESTORING) -> failLater(waiting, failed);
            case ShardAnswer.Failed failed -> fail(waiting, failed.reason(), failed.message());
            default -> {
                if (waiting.answer.complete(answer)) {
                    openBytes.addAndGet(-waiting.weight);
                }
            }
        }
    }

    /** Each rejected write costs a log entry, so clients that retry without backoff would slow down the restore. */
    private void failLater(Waiting waiting, ShardAnswer.Failed failed) {
        long remainingMillis = TimeUnit.NANOSECONDS.toMillis(waiting.context.endNanos() - System.nanoTime());
        after(
                Math.clamp(remainingMillis / 2, 0, RESTORING_MILLIS),
                () -> fail(waiting, failed.reason(), failed.message()));
    }

    /** One timer, for the earliest deadline, serves all commands. An idle lane has none. */
    private synchronized void expireIn(long nanos) {
        int millis = Math.clamp(Math.ceilDiv(nanos, 1_000_000), EXPIRY_MILLIS_MIN, Integer.MAX_VALUE);
        long dueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        // Deadlines that are close together share a timer.
        if (!expiring || TimeUnit.NANOSECONDS.toMillis(expiryNanos - dueNanos) > EXPIRY_MILLIS_MIN) {
            expiring = true;
            expiryNanos = dueNanos;
            after(millis, () -> {
                expire();
                scheduleNextExpiry(dueNanos);
            });
        }
    }

    private synchronized void scheduleNextExpiry(long firedNanos) {
        if (firedNanos == expiryNanos) {
            expiring = false;
            Stream.of(queue, parked, sent)
                    .flatMap(Collection::stream)
                    .filter(waiting -> !waiting.answer.isDone())
                    .mapToLong(waiting -> waiting.context.endNanos() - System.nanoTime())
                    .min()
                    .ifPresent(this::expireIn);
        }
    }

    /** Fails the commands whose deadline has passed. */
    private void expire() {
        List<Waiting> unsent = new ArrayList<>();
        List<Waiting> inDoubt;
        synchronized (this) {
            queue.removeIf(waiting -> isOver(waiting) && unsent.add(waiting));
            inDoubt = sent;
        }
        unsent.forEach(waiting -> giveUp(waiting, false));
        inDoubt.stream().filter(this::isOver).forEach(waiting -> giveUp(waiting, true));
    }

    void close() {
        closed = true;
        expire();
    }

    private boolean isOver(Waiting waiting) {
        return closed || waiting.context.isExpired();
    }

    private void giveUp(Waiting waiting, boolean inDoubt) {
        String why = closed ? "this agent is stopping" : lastError;
        if (inDoubt && !waiting.command.isReadOnly()) {
            fail(
                    waiting,
                    LedgerException.Reason.OUTCOME_UNKNOWN,
                    "shard " + shard + " may or may not apply the request: " + why);
        } else if (waiting.blocked > 0) {
            fail(waiting, LedgerException.Reason.BUSY, "an open transaction holds a key in shard " + shard);
        } else {
            fail(waiting, LedgerException.Reason.UNAVAILABLE, "shard " + shard + " is unavailable: " + why);
        }
    }

    private void fail(Waiting waiting, LedgerException.Reason reason, String message) {
        if (waiting.answer.completeExceptionally(new LedgerException(reason, message))) {
            openBytes.addAndGet(-waiting.weight);
        }
    }

    private static void after(int millis, Runnable task) {
        later(millis).execute(task);
    }

    static Executor later(int millis) {
        return CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, LedgerThreads.POOL);
    }
}
