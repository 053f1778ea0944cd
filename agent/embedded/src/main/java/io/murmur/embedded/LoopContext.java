package io.murmur.embedded;

import io.murmur.program.Call;
import io.murmur.program.Context;
import io.murmur.program.Peer;
import io.murmur.program.Question;
import io.murmur.program.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The context on the program's thread. Each method runs on the event loop, and waits for its result. */
final class LoopContext implements Context {
    private final LoopDriver driver;
    private final BooleanSupplier onProgramThread;
    private final Runnable beforeRead;

    LoopContext(LoopDriver driver, BooleanSupplier onProgramThread, Runnable beforeRead) {
        this.beforeRead = beforeRead;
        this.driver = driver;
        this.onProgramThread = onProgramThread;
    }

    private <T extends @Nullable Object> T call(Function<Context, T> operation) {
        if (!onProgramThread.getAsBoolean()) {
            throw new IllegalStateException(
                    "a program can use its context only during a callback; other threads use EmbeddedAgent.call");
        }
        return driver.apply(operation);
    }

    private void run(Consumer<Context> operation) {
        var _ = call(context -> {
            operation.accept(context);
            return true;
        });
    }

    @Override
    public String id() {
        return call(Context::id);
    }

    @Override
    public String name() {
        return call(Context::name);
    }

    @Override
    public Instant now() {
        return call(Context::now);
    }

    @Override
    public Duration uptime() {
        return call(Context::uptime);
    }

    @Override
    public RandomGenerator random() {
        return call(Context::random);
    }

    @Override
    public int members() {
        return call(Context::members);
    }

    @Override
    public void after(String name, Duration delay) {
        run(context -> context.after(name, delay));
        driver.dropFired(name);
    }

    @Override
    public void every(String name, Duration period) {
        run(context -> context.every(name, period));
        driver.dropFired(name);
    }

    @Override
    public void cancel(String name) {
        run(context -> context.cancel(name));
        driver.dropFired(name);
    }

    @Override
    public @Nullable String get(Scope scope, String key) {
        if (onProgramThread.getAsBoolean()) {
            beforeRead.run();
        }
        return this.<@Nullable String>call(context -> context.get(scope, key));
    }

    @Override
    public boolean put(Scope scope, String key, String value) {
        return call(context -> context.put(scope, key, value)) && driver.sync();
    }

    @Override
    public boolean delete(Scope scope, String key) {
        return call(context -> context.delete(scope, key)) && driver.sync();
    }

    @Override
    public void watch(String prefix) {
        run(context -> context.watch(prefix));
    }

    @Override
    public boolean publish(String name, String payload) {
        return call(context -> context.publish(name, payload)) && driver.sync();
    }

    @Override
    public @Nullable Peer randomPeer(Scope scope) {
        return this.<@Nullable Peer>call(context -> context.randomPeer(scope));
    }

    @Override
    public boolean send(Peer to, String message) {
        return call(context -> context.send(to, message));
    }

    @Override
    public long call(List<Peer> peers, String request, Duration timeout, boolean idempotent) {
        return call(context -> context.call(peers, request, timeout, idempotent));
    }

    @Override
    public void cancelCall(long call) {
        run(context -> context.cancelCall(call));
    }

    @Override
    public void serve(int concurrency) {
        run(context -> context.serve(concurrency));
    }

    @Override
    public boolean respond(Call call, String response) {
        return call(context -> context.respond(call, response));
    }

    @Override
    public boolean fail(Call call, String reason) {
        return call(context -> context.fail(call, reason));
    }

    @Override
    public void report(String name, double value) {
        run(context -> context.report(name, value));
    }

    @Override
    public void withdraw(String name) {
        run(context -> context.withdraw(name));
    }

    @Override
    public void aggregate(String name) {
        run(context -> context.aggregate(name));
    }

    @Override
    public boolean leads(Scope scope) {
        return call(context -> context.leads(scope));
    }

    @Override
    public @Nullable String ask(String text, List<String> choices, Duration timeout) {
        String id = this.<@Nullable String>call(context -> context.ask(text, choices, timeout));
        return id != null && driver.sync() ? id : null;
    }

    @Override
    public boolean vote(Question question, String choice) {
        return call(context -> context.vote(question, choice));
    }

    @Override
    public void count(String figure, long amount) {
        run(context -> context.count(figure, amount));
    }

    @Override
    public void record(String figure, double sample) {
        run(context -> context.record(figure, sample));
    }
}
