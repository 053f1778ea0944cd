package io.murmur.embedded;

import io.murmur.program.Aggregate;
import io.murmur.program.Call;
import io.murmur.program.Change;
import io.murmur.program.Context;
import io.murmur.program.Decision;
import io.murmur.program.Peer;
import io.murmur.program.Program;
import io.murmur.program.Question;
import io.murmur.program.Response;
import io.murmur.program.Scope;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the program on the event loop, and queues the driver's callbacks for the program's thread. That thread
 * waits while the driver runs, so the queue needs no lock.
 */
final class Callbacks implements Program {
    static final String START = "onStart";

    private final Queue<Callback> due = new ArrayDeque<>();

    /** A call of one method of a program. {@code timer} is null unless that method is {@code onTimer}. */
    record Callback(String method, @Nullable String timer, BiConsumer<Program, Context> call) {}

    @Nullable
    Callback poll() {
        return due.poll();
    }

    /** Drops a timer that has fired, because an earlier callback has cancelled or replaced it. */
    void cancel(String timer) {
        due.removeIf(callback -> timer.equals(callback.timer()));
    }

    private void add(String method, BiConsumer<Program, Context> call) {
        due.add(new Callback(method, null, call));
    }

    @Override
    public void onStart(Context agent) {
        add(START, Program::onStart);
    }

    @Override
    public void onTimer(Context agent, String name) {
        due.add(new Callback("onTimer", name, (program, context) -> program.onTimer(context, name)));
    }

    @Override
    public void onEntry(Context agent, Change change) {
        add("onEntry", (program, context) -> program.onEntry(context, change));
    }

    @Override
    public void onEvent(Context agent, String name, String payload) {
        add("onEvent", (program, context) -> program.onEvent(context, name, payload));
    }

    @Override
    public void onMessage(Context agent, Peer from, String message) {
        add("onMessage", (program, context) -> program.onMessage(context, from, message));
    }

    @Override
    public void onCall(Context agent, Call call) {
        add("onCall", (program, context) -> program.onCall(context, call));
    }

    @Override
    public void onCancel(Context agent, Call call) {
        add("onCancel", (program, context) -> program.onCancel(context, call));
    }

    @Override
    public void onResponse(Context agent, Response response) {
        add("onResponse", (program, context) -> program.onResponse(context, response));
    }

    @Override
    public void onAggregate(Context agent, Aggregate aggregate) {
        add("onAggregate", (program, context) -> program.onAggregate(context, aggregate));
    }

    @Override
    public void onLeadership(Context agent, Scope scope, boolean leads) {
        add("onLeadership", (program, context) -> program.onLeadership(context, scope, leads));
    }

    @Override
    public void onQuestion(Context agent, Question question) {
        add("onQuestion", (program, context) -> program.onQuestion(context, question));
    }

    @Override
    public void onDecision(Context agent, Decision decision) {
        add("onDecision", (program, context) -> program.onDecision(context, decision));
    }
}
