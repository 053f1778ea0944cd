package io.murmur.program;

/**
 * The behaviour of one agent. Each agent has its own instance, and a restarted agent gets a new one.
 *
 * {@snippet :
 * public final class Greeter implements Program {
 *     public void onStart(Context agent) {
 *         agent.watch("greeting");
 *     }
 *
 *     public void onEntry(Context agent, Change change) {
 *         agent.record("seconds until greeted", agent.uptime().toMillis() / 1e3);
 *     }
 * }
 * }
 *
 * <p>The class must be public, with a public constructor that takes {@link Settings} or nothing.
 *
 * <p>The callbacks of one instance never overlap. They should not block, because that delays all others. A callback
 * that throws stops the program. A simulation is repeatable if the program takes time and random numbers only from its
 * {@link Context}, and has no mutable static state.
 */
public interface Program {
    /** Called once, before any other callback. The agent may not have joined the swarm yet. */
    default void onStart(Context agent) {}

    /** Called when a timer of {@link Context#after} or {@link Context#every} fires. */
    default void onTimer(Context agent, String name) {}

    /**
     * Called when a {@linkplain Context#watch watched} key changes, whichever agent wrote it. A value that is replaced
     * quickly may be skipped, but the latest never is.
     */
    default void onEntry(Context agent, Change change) {}

    /** Called for each event that any agent, including this one, has published since this program started. */
    default void onEvent(Context agent, String name, String payload) {}

    /** Called for a message of {@link Context#send}. */
    default void onMessage(Context agent, Peer from, String message) {}

    /** Called for each call that the program {@linkplain Context#serve serves}. It may respond now or later. */
    default void onCall(Context agent, Call call) {
        agent.fail(call, "the program does not override onCall");
    }

    /** Called when nobody waits for a call any more: it was cancelled, its deadline passed, or its caller is gone. */
    default void onCancel(Context agent, Call call) {}

    /** Called once for each {@link Context#call}, however it ended. */
    default void onResponse(Context agent, Response response) {}

    /** Called with the response to {@link Context#aggregate}. */
    default void onAggregate(Context agent, Aggregate aggregate) {}

    /** Called when this agent gains or loses the leadership of its group or of the swarm. */
    default void onLeadership(Context agent, Scope scope, boolean leads) {}

    /** Called at a voter, once for each open question that it has not answered. It may vote now or later. */
    default void onQuestion(Context agent, Question question) {}

    /** Called at every agent when it learns the result of a question. */
    default void onDecision(Context agent, Decision decision) {}
}
