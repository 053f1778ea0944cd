package io.murmur.embedded;

import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.program.Context;
import io.murmur.program.driver.Driver;
import io.murmur.program.driver.ProgramHost;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.call.CallEvent;
import io.murmur.protocol.call.CallOutcome;
import io.murmur.protocol.event.Audience;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.Writer;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.feature.call.ClaimedCalls;
import io.murmur.sidecar.feature.service.TagMatcher;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.run.Sidecar;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a program's {@link Driver} on the event loop, on behalf of the program's thread. The driver gets an input only
 * when that thread has run all callbacks, so a slow program gets the latest values rather than a growing queue.
 */
final class LoopDriver implements ProgramHost {
    static final int FIGURES_MAX = 256;

    private final Sidecar sidecar;
    private final Node node;
    private final Timers timers;
    private final Runnable onOverflow;
    private final Callbacks callbacks = new Callbacks();
    private final Map<String, Figure> figures = new ConcurrentHashMap<>();

    // confined to the event loop
    private @Nullable Agent agent;
    private @Nullable Driver driver;
    private @Nullable ClaimedCalls calls;

    /** Schedules the driver's timers. */
    interface Timers {
        void schedule(long delayNanos, long token);
    }

    LoopDriver(Sidecar sidecar, Timers timers, Runnable onOverflow) {
        this.sidecar = sidecar;
        this.node = sidecar.node();
        this.timers = timers;
        this.onOverflow = onOverflow;
    }

    /** Returns whether an event gives the driver work. Runs on the event loop. */
    boolean observe(Event event) {
        if (calls != null && event instanceof CallEvent call) {
            calls.observe(call);
        }
        if (event instanceof CallEvent.Received call && call.service().equals(Driver.SERVICE)) {
            onLoop(Driver::refuseCalls);
        }
        return event instanceof Event.LifecycleChanged || (driver != null && driver.observe(event));
    }

    /** Ends the calls of a program that has stopped. */
    void abandonCalls() {
        onLoop(Driver::abandonCalls);
    }

    /** Passes an input to the driver without the program's thread, which may be blocked. */
    private void onLoop(ObjLongConsumer<Driver> input) {
        var _ = node.execute((_, now) -> {
            if (driver != null) {
                input.accept(driver, now);
            }
            return true;
        });
    }

    Map<String, Figure> figures() {
        return Map.copyOf(figures);
    }

    // --- on the program's thread -----------------------------------------------------------------------------------

    /** Passes an input to the driver, and returns the callbacks that are due. */
    @SuppressWarnings("ReferenceEquality") // an agent that resumes after a duplicate identity is a new instance
    Callbacks input(ObjLongConsumer<Driver> input) {
        return await(node.run((running, now) -> {
            if (driver == null || running != agent) {
                agent = running;
                driver = new Driver(callbacks, running, this, new SecureRandom().nextLong());
                driver.start(now);
                calls = sidecar.claimCalls(Driver.SERVICE);
            } else {
                input.accept(driver, now);
            }
            return callbacks;
        }));
    }

    /** Runs one operation of a callback. */
    <T extends @Nullable Object> T apply(Function<Context, T> operation) {
        return await(node.run((_, now) -> Objects.requireNonNull(driver).apply(now, operation)));
    }

    void dropFired(String timer) {
        callbacks.cancel(timer);
    }

    /** Waits until all writes are as durable as {@code store.sync} demands. Returns false if they are not saved. */
    boolean sync() {
        return node.synced().exceptionally(_ -> false).join();
    }

    private static <T extends @Nullable Object> T await(CompletableFuture<T> result) {
        try {
            return result.join();
        } catch (CompletionException e) {
            // a new exception, whose stack trace has the program's line
            throw e.getCause() instanceof IllegalArgumentException invalid
                    ? new IllegalArgumentException(invalid.getMessage(), invalid)
                    : new IllegalStateException(
                            Objects.requireNonNull(e.getCause()).getMessage(), e.getCause());
        }
    }

    // --- the driver's host -----------------------------------------------------------------------------------------

    @Override
    public void schedule(long delayNanos, long token) {
        timers.schedule(delayNanos, token);
    }

    @Override
    public Writer writer() {
        return node.writer();
    }

    @Override
    public long wallMillis(long nowNanos) {
        return node.wallMillis(nowNanos);
    }

    @Override
    public void report(String name, @Nullable Reading reading) {
        try {
            // the readings retry a write that fails
            var _ = reading == null
                    ? sidecar.readings().withdraw(name)
                    : sidecar.readings().report(name, reading);
        } catch (ApiException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    @Override
    public void count(String figure, long amount) {
        record(figure, (double) amount);
    }

    @Override
    public void record(String figure, double sample) {
        if (figures.size() == FIGURES_MAX && !figures.containsKey(figure)) {
            throw new IllegalArgumentException("a program has at most " + FIGURES_MAX + " figures");
        }
        figures.merge(figure, Figure.of(sample), Figure::plus);
    }

    @Override
    public void overflowed() {
        onOverflow.run();
    }

    @Override
    public Audience.Tags tags() {
        return new TagMatcher(sidecar.services());
    }

    @Override
    public boolean mayWrite() {
        return node.durability().rejection() == null;
    }

    @Override
    public String calling(long number) {
        return Objects.requireNonNull(calls).calling(number);
    }

    @Override
    public void responded(long call, CallOutcome outcome) {
        Objects.requireNonNull(calls).responded(call, outcome);
    }
}
