package io.murmur.sim.engine;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A fixed pool of platform threads, including the caller's, that process the shards in parallel. A step ends when its
 * shards are done, so it never waits for a thread that a busy machine has not run yet. Threads spin briefly, since the
 * next step often starts within microseconds, and then park to free their cores for the JIT and other processes.
 */
final class WorkerPool implements AutoCloseable {
    private static final int SPINS = 500;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final Shard[] shards;
    private final ChunkPool chunks = new ChunkPool();
    private final Worker[] workers;
    private final Thread[] threads;
    private volatile @Nullable Step step;
    private volatile boolean closed;
    private volatile @Nullable Throwable failure;

    /** A task for some shards. A thread that comes late finds them all taken. */
    private final class Step {
        private final List<Shard> due;
        private final Consumer<Shard> task;
        private final Thread caller = Thread.currentThread();
        private final AtomicInteger taken = new AtomicInteger();
        private final AtomicInteger done = new AtomicInteger();

        Step(List<Shard> due, Consumer<Shard> task) {
            this.due = due;
            this.task = task;
        }

        /** Processes shards until all are taken. Returns whether this thread has ended the step. */
        boolean join(Worker worker) {
            boolean ended = false;
            for (int i = taken.getAndIncrement(); i < due.size(); i = taken.getAndIncrement()) {
                process(due.get(i), worker, task);
                ended = done.incrementAndGet() == due.size();
            }
            return ended;
        }
    }

    WorkerPool(int size, Shard[] shards, Plan.Layout layout, int slots) {
        this.shards = shards;
        workers = new Worker[size];
        threads = new Thread[size - 1];
        for (int i = 0; i < size; i++) {
            workers[i] = new Worker(chunks, layout, slots);
        }
        for (int i = 0; i < threads.length; i++) {
            Worker worker = workers[i + 1];
            threads[i] = Thread.ofPlatform()
                    .name("murmur-workers-" + (i + 1))
                    .daemon()
                    .unstarted(() -> serve(worker));
        }
        for (Thread thread : threads) {
            thread.start();
        }
    }

    /** Runs a task on every shard and waits for all to finish. */
    void each(Consumer<Shard> task) {
        run(Arrays.asList(shards), task);
    }

    private void run(List<Shard> due, Consumer<Shard> task) {
        if (due.size() == 1) { // the barrier would take a tenth of a small swarm's time
            process(due.getFirst(), workers[0], task);
        } else if (!due.isEmpty()) {
            Step next = new Step(due, task);
            step = next;
            wake();
            var _ = next.join(workers[0]);
            for (int spins = 0; next.done.get() < due.size(); spins++) {
                pause(spins);
            }
        }
        Throwable thrown = failure;
        if (thrown != null) {
            throw new IllegalStateException("a shard failed", thrown);
        }
    }

    private void process(Shard shard, Worker worker, Consumer<Shard> task) {
        try {
            shard.assign(worker);
            task.accept(shard);
        } catch (RuntimeException | Error thrown) {
            failure = thrown;
        }
    }

    /**
     * Runs a task on the shards that have datagrams in a slot or other work, with those datagrams in the worker's inbox.
     * Then empties the slot.
     */
    void deliver(int slot, Predicate<Shard> hasOtherWork, Consumer<Shard> task) {
        List<Shard> due = new ArrayList<>();
        for (Shard shard : shards) {
            if (hasOtherWork.test(shard) || hasDatagrams(slot, shard)) {
                due.add(shard);
            }
        }
        run(due, shard -> {
            Worker worker = shard.worker();
            worker.inbox.gather(workers, slot, shard.index(), shard.count());
            task.accept(shard);
            for (Worker sender : workers) {
                DatagramQueue queue = sender.outbox.queue(slot, shard.index());
                if (queue != null) {
                    queue.clear(worker.cache); // the next shard's responses reuse the chunks while they are cached
                }
            }
        });
        for (Worker worker : workers) {
            worker.outbox.close(slot);
        }
    }

    private boolean hasDatagrams(int slot, Shard shard) {
        for (Worker worker : workers) {
            DatagramQueue queue = worker.outbox.queue(slot, shard.index());
            if (queue != null && !queue.isEmpty()) {
                return true;
            }
        }
        return false;
    }

    boolean hasDatagrams(int slot) {
        for (Worker worker : workers) {
            if (worker.outbox.queue(slot, 0) != null) {
                return true;
            }
        }
        return false;
    }

    boolean any(Predicate<Shard> test) {
        for (Shard shard : shards) {
            if (test.test(shard)) {
                return true;
            }
        }
        return false;
    }

    /** Copies the datagrams in flight for a checkpoint. */
    Outbox.InFlight[] inFlight() {
        return Arrays.stream(workers)
                .flatMap(worker -> worker.outbox.inFlight().stream())
                .toArray(Outbox.InFlight[]::new);
    }

    /** Returns the memory that is reserved for datagrams in flight. */
    long mailBytes() {
        return chunks.bytes();
    }

    /** Returns the calling thread's worker, for work between steps. */
    Worker caller() {
        return workers[0];
    }

    @SuppressWarnings("ReferenceEquality")
    private void serve(Worker worker) {
        Step last = null;
        for (int spins = 0; !closed; spins++) {
            Step current = step;
            if (current == null || current == last) {
                pause(spins);
            } else {
                if (current.join(worker)) {
                    LockSupport.unpark(current.caller);
                }
                last = current;
                spins = 0;
            }
        }
    }

    private void wake() {
        for (Thread thread : threads) {
            LockSupport.unpark(thread);
        }
    }

    private static void pause(int spins) {
        if (spins < SPINS) {
            Thread.onSpinWait();
        } else {
            LockSupport.park();
        }
    }

    /** Returns the workers' total CPU time in nanoseconds, including spinning. */
    long cpuNanos() {
        long sum = THREADS.getCurrentThreadCpuTime();
        for (Thread thread : threads) {
            sum += Math.max(0, THREADS.getThreadCpuTime(thread.threadId()));
        }
        return sum;
    }

    @Override
    public void close() {
        closed = true;
        wake();
    }
}
