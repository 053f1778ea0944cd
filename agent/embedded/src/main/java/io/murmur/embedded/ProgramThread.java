package io.murmur.embedded;

import io.murmur.program.Context;
import io.murmur.program.Program;
import io.murmur.program.driver.Driver;
import io.murmur.protocol.call.CallEvent;
import io.murmur.protocol.host.Event;
import io.murmur.sidecar.host.node.IncompleteTrouble;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.run.Sidecar;
import java.lang.System.Logger;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a program's callbacks, and the application's actions, one at a time on a thread of their own. The event loop
 * never waits for that thread, so the agent answers probes whatever the program does.
 */
final class ProgramThread {
    private static final Logger LOG = System.getLogger(ProgramThread.class.getName());

    /** How long {@link #stop} waits for a callback, before and again after it interrupts it. */
    private static final long STOP_SECONDS = 2;

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** How long an action waits for a new agent's first state. */
    private static final long STATE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Node node;
    private final Supplier<Program> programs;
    private final ScheduledThreadPoolExecutor executor;
    private final LoopDriver driver;
    private final LoopContext context;
    private final ProgramTrouble trouble;
    private final AtomicBoolean woken = new AtomicBoolean();
    private volatile @Nullable Thread thread;

    /** Confined to the thread. */
    private Program program;

    private boolean started;
    private boolean acting;

    /** Whether a callback waits for the agent to have all entries. */
    private volatile boolean awaitsEntries;

    /** Passes the agent's events to the driver. An observer must exist before its agent, and a driver after it. */
    static final class Events implements Observer {
        private volatile @Nullable ProgramThread program;

        @Override
        public void event(Event event) {
            ProgramThread target = program;
            // a stopped program still refuses calls
            boolean wanted = target != null && (!target.executor.isShutdown() || event instanceof CallEvent.Received);
            if (target != null && wanted && target.driver.observe(event)) {
                target.wake();
            }
        }
    }

    ProgramThread(Sidecar sidecar, Program first, Supplier<Program> programs) {
        this.node = sidecar.node();
        this.program = first;
        this.programs = programs;
        executor = new ScheduledThreadPoolExecutor(1, task -> {
            thread = Thread.ofPlatform().daemon().name("murmur-program").unstarted(task);
            return thread;
        });
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        trouble = sidecar.add(new ProgramTrouble(
                sidecar.node().troubles(), sidecar.node().self().name()));
        driver = new LoopDriver(sidecar, this::schedule, trouble::overflowed);
        context = new LoopContext(driver, this::isCurrent, this::awaitEntries);
    }

    /** While the agent lacks entries, a read waits. Only an action's may fail, because a callback's would end the program. */
    private void awaitEntries() {
        long startNanos = System.nanoTime();
        try {
            while (node.view().isIncomplete() || !node.view().hasState()) {
                if ((acting && isOverdue(startNanos))
                        || executor.isShutdown()
                        || Thread.currentThread().isInterrupted()) {
                    throw lacksEntries();
                }
                awaitsEntries = true;
                LockSupport.parkNanos(POLL_NANOS);
            }
        } finally {
            awaitsEntries = false;
        }
    }

    private boolean isOverdue(long startNanos) {
        return node.view().isIncomplete() || System.nanoTime() - startNanos >= STATE_NANOS;
    }

    private IllegalStateException lacksEntries() {
        return new IllegalStateException(
                node.view().isIncomplete()
                        ? "the agent lacks entries; " + IncompleteTrouble.REMEDY
                        : "the agent has yet to get the swarm's entries; check its seeds, and retry once it is ready");
    }

    private boolean isCurrent() {
        return Thread.currentThread().equals(thread);
    }

    /** Starts the program. Its driver reads the agent's state then, and so needs no earlier event. */
    void start(Events events) {
        events.program = this;
        wake();
    }

    /** Lets the driver deliver what is due, and arm the timers that callbacks have set. */
    private void wake() {
        if (woken.compareAndSet(false, true)) {
            submit(0, () -> {
                woken.set(false);
                step((running, now) -> running.call(now, _ -> {}));
            });
        }
    }

    private void schedule(long delayNanos, long token) {
        submit(delayNanos, () -> step((running, now) -> running.fire(now, token)));
    }

    private void submit(long delayNanos, Runnable task) {
        try {
            var _ = executor.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            LOG.log(Logger.Level.TRACE, "the program has stopped", e);
        }
    }

    private void step(ObjLongConsumer<Driver> input) {
        String method = "its driver";
        try {
            Callbacks due = driver.input(input);
            for (var callback = due.poll(); callback != null && !executor.isShutdown(); callback = due.poll()) {
                method = callback.method();
                run(callback);
                wake();
            }
        } catch (Exception | Error e) {
            fail(method, e);
        } finally {
            trouble.exit();
        }
    }

    private void run(Callbacks.Callback callback) {
        if (callback.method().equals(Callbacks.START)) {
            program = started ? programs.get() : program;
            started = true;
        }
        trouble.enter(program.getClass(), callback.method());
        callback.call().accept(program, context);
    }

    private void fail(String method, Throwable cause) {
        // a callback that is interrupted because the agent closes has not failed
        if (!executor.isShutdown()) {
            trouble.fail(method, cause);
            cancelPending();
        }
    }

    private void cancelPending() {
        driver.abandonCalls();
        executor.shutdown();
        executor.getQueue().forEach(task -> ((Future<?>) task).cancel(false));
    }

    /** Runs an action between two callbacks or, if called by one, at once. */
    <T extends @Nullable Object> T call(Function<Context, T> action) throws InterruptedException {
        if (isCurrent()) {
            return action.apply(context);
        }
        Future<T> result = null;
        try {
            result = executor.submit(() -> act(action));
            return await(result);
        } catch (RejectedExecutionException | CancellationException e) {
            String failure = trouble.failure();
            throw new IllegalStateException(failure == null ? "the agent is closed" : failure, e);
        } catch (ExecutionException e) {
            throw switch (e.getCause()) {
                case RuntimeException unchecked -> unchecked;
                case Error error -> throw error;
                case null, default -> new IllegalStateException(e.getCause());
            };
        } finally {
            if (result != null) {
                result.cancel(false);
            }
        }
    }

    private <T extends @Nullable Object> T await(Future<T> result) throws InterruptedException, ExecutionException {
        long startNanos = System.nanoTime();
        while (true) {
            try {
                return result.get(POLL_NANOS, TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                if (awaitsEntries && isOverdue(startNanos) && result.cancel(false)) {
                    throw lacksEntries();
                }
            }
        }
    }

    private <T extends @Nullable Object> T act(Function<Context, T> action) {
        trouble.enter(program.getClass(), "an action of the application");
        acting = true;
        try {
            return action.apply(context);
        } finally {
            acting = false;
            trouble.exit();
            wake();
        }
    }

    Map<String, Figure> figures() {
        return driver.figures();
    }

    /** Lets the running callback finish, and drops all others. */
    void stop() {
        cancelPending();
        try {
            if (!isCurrent() && !executor.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                var _ = executor.shutdownNow();
                if (!executor.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                    LOG.log(Logger.Level.WARNING, "a callback ignores its interrupt; the agent closes without it");
                }
            }
        } catch (InterruptedException e) {
            var _ = executor.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
