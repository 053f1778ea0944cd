package io.murmur.sim.engine;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A fixed pool of platform threads, including the caller's, that process the shards in parallel. Each step ends at a
 * barrier. Threads spin there briefly, since the next step often starts within microseconds, and then park to free
 * their cores for the JIT and other processes.
 */
final class WorkerPool implements AutoCloseable {
    private static final int SPINS = 2_000;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final Shard[] shards;
    private final ChunkPool chunks = new ChunkPool();
    private final Worker[] workers;
    private final Thread[] threads;
    private final AtomicInteger next = new AtomicInteger();
    private final AtomicInteger busy = new AtomicInteger();
    private volatile int step;
    private volatile Thread caller = Thread.currentThread();
    private volatile boolean closed;
    private volatile @Nullable Throwable failure;
    private Consumer<Shard> task = shard -> {};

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
    @SuppressWarnings("NonAtomicVolatileUpdate") // only the caller's thread writes it
    void each(Consumer<Shard> work) {
        if (shards.length == 1) {
            runAlone(work);
            return;
        }
        task = work;
        next.set(0);
        busy.set(threads.length);
        caller = Thread.currentThread();
        step++;
        wake();
        processShards(workers[0]);
        for (int spins = 0; busy.get() > 0; spins++) {
            pause(spins);
        }
        Throwable thrown = failure;
        if (thrown != null) {
            throw new IllegalStateException("a shard failed", thrown);
        }
    }

    /** The barrier would take a tenth of a small swarm's time. */
    private void runAlone(Consumer<Shard> work) {
        try {
            shards[0].assign(workers[0]);
            work.accept(shards[0]);
        } catch (RuntimeException | Error thrown) {
            throw new IllegalStateException("a shard failed", thrown);
        }
    }

    /** Runs a task on every shard, with the shard's datagrams of a slot in its worker's inbox. Then empties the slot. */
    void deliver(int slot, Consumer<Shard> work) {
        each(shard -> {
            Worker worker = shard.worker();
            worker.inbox.gather(workers, slot, shard.index(), shard.count());
            work.accept(shard);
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

    boolean hasDatagrams(int slot) {
        for (Worker worker : workers) {
            if (worker.outbox.queue(slot, 0) != null) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether any shard has timers in a step, or a busy machine. */
    boolean hasWork(long step) {
        for (Shard shard : shards) {
            Machines machines = shard.machines();
            if (shard.timers().isDue(step) || (machines != null && !machines.isIdle())) {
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

    private void serve(Worker worker) {
        int done = 0;
        while (!closed) {
            for (int spins = 0; step == done && !closed; spins++) {
                pause(spins);
            }
            if (!closed) {
                done = step;
                processShards(worker);
                if (busy.decrementAndGet() == 0) {
                    LockSupport.unpark(caller);
                }
            }
        }
    }

    private void processShards(Worker worker) {
        Consumer<Shard> work = task;
        try {
            for (int i = next.getAndIncrement(); i < shards.length; i = next.getAndIncrement()) {
                shards[i].assign(worker);
                work.accept(shards[i]);
            }
        } catch (RuntimeException | Error thrown) {
            failure = thrown;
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
