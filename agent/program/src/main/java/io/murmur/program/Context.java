package io.murmur.program;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Program} can do at its agent. It is valid only during a callback, and on that callback's thread. No
 * method blocks or runs another callback.
 *
 * <p>An invalid argument throws {@link IllegalArgumentException}. A write that the agent refuses for now, as under
 * backpressure or with a full state, returns false and may be retried.
 */
public interface Context {
    /** The maximum number of pending timers, and also of watched prefixes. */
    int NAMES_MAX = 64;

    /** Returns the agent's id, as 16 hexadecimal digits. */
    String id();

    /** Returns the agent's name. Simulated agents are {@code agent-0}, {@code agent-1} and so on. */
    String name();

    /** Returns the agent's wall clock, which is virtual in the simulator. */
    Instant now();

    /** Returns the time since the program started, by a monotonic clock. */
    Duration uptime();

    /** Returns this agent's random numbers. The simulator derives them from the run's seed. Not for cryptography. */
    RandomGenerator random();

    /** Returns the number of live members of the agent's group, including itself. A flat swarm is one group. */
    int members();

    // --- timers ----------------------------------------------------------------------------------------------------

    /** Calls {@link Program#onTimer} once, after at least a millisecond. Replaces any timer with the same name. */
    void after(String name, Duration delay);

    /** Calls {@link Program#onTimer} after each period, and skips missed ones. Replaces any timer with the same name. */
    void every(String name, Duration period);

    /** Cancels a timer, if it is pending. */
    void cancel(String name);

    // --- entries and events ----------------------------------------------------------------------------------------

    /** Returns the value of a key of scope {@link Scope#SWARM}, or null. */
    default @Nullable String get(String key) {
        return get(Scope.SWARM, key);
    }

    /**
     * Returns this agent's copy of a value. Returns null if there is none, or if it is too large to store inline. While
     * an embedded agent is new, or lacks entries that did not fit, this waits. In an action it then throws: after 30 s
     * at a new agent, and otherwise at once.
     */
    @Nullable
    String get(Scope scope, String key);

    /** Writes a key of scope {@link Scope#SWARM}. */
    default boolean put(String key, String value) {
        return put(Scope.SWARM, key, value);
    }

    /** Writes a value, which gossip then replicates. The last writer wins. Returns whether the agent applied it. */
    boolean put(Scope scope, String key, String value);

    /** Deletes a key of scope {@link Scope#SWARM}. */
    default boolean delete(String key) {
        return delete(Scope.SWARM, key);
    }

    /** Deletes a key. Returns whether the agent applied the deletion. */
    boolean delete(Scope scope, String key);

    /** Calls {@link Program#onEntry} for each existing key with this prefix in either scope, then for each change. */
    void watch(String prefix);

    /**
     * Publishes an event to every agent. Returns false while this agent's last 16 events are still spreading.
     *
     * @param name up to 64 bytes of UTF-8
     * @param payload up to 512 bytes of UTF-8
     */
    boolean publish(String name, String payload);

    // --- peers, messages and calls ---------------------------------------------------------------------------------
    // These have defaults only so that earlier implementations of this interface compile.

    /**
     * Returns a random other agent that was recently alive, or null if none is known. A tree takes a few seconds from
     * the first request for {@link Scope#SWARM} to find some.
     */
    default @Nullable Peer randomPeer(Scope scope) {
        throw new UnsupportedOperationException("randomPeer");
    }

    /**
     * Sends one datagram to a peer's {@link Program#onMessage}. The network may lose, duplicate or reorder it.
     *
     * @param message up to 1,000 bytes of UTF-8
     * @return false if it was not sent, because the agent has reached its send limit
     */
    default boolean send(Peer to, String message) {
        throw new UnsupportedOperationException("send");
    }

    /** Calls a peer, which runs the call at most once. See {@link #call(List, String, Duration, boolean)}. */
    default long call(Peer peer, String request, Duration timeout) {
        return call(List.of(peer), request, timeout, false);
    }

    /**
     * Calls one of some peers, and another if the call did not start. {@link Program#onResponse} follows once, by the
     * deadline.
     *
     * @param request up to 1 MiB of UTF-8
     * @param timeout up to an hour
     * @param idempotent whether the call may also go to another peer if it may have run
     * @return the call's number
     */
    default long call(List<Peer> peers, String request, Duration timeout, boolean idempotent) {
        throw new UnsupportedOperationException("call");
    }

    /** Cancels one of this agent's calls, unless it has ended. */
    default void cancelCall(long call) {
        throw new UnsupportedOperationException("cancelCall");
    }

    /** Sets how many calls {@link Program#onCall} takes at once, up to 4,096. With 0, as at the start, all are refused. */
    default void serve(int concurrency) {
        throw new UnsupportedOperationException("serve");
    }

    /**
     * Responds to a call, in this or a later callback.
     *
     * @param response up to 1 MiB of UTF-8
     * @return false if the call has ended, or if the agent has no memory for the response
     */
    default boolean respond(Call call, String response) {
        throw new UnsupportedOperationException("respond");
    }

    /** Ends a call as {@link Response.Outcome#FAILED}, and otherwise like {@link #respond}. */
    default boolean fail(Call call, String reason) {
        throw new UnsupportedOperationException("fail");
    }

    // --- reported numbers ------------------------------------------------------------------------------------------

    /**
     * Sets one of the up to 16 numbers that this agent contributes to aggregates. The agent combines frequent changes
     * into one write.
     *
     * @param value rounded to six decimal places; its magnitude is at most 9.2e12
     */
    void report(String name, double value);

    /** Stops reporting a number. */
    void withdraw(String name);

    /**
     * Requests the aggregate of a number over all live agents, unless that request is pending. The response goes to
     * {@link Program#onAggregate}. In a tree this asks every group, so few agents should call it.
     */
    void aggregate(String name);

    // --- leadership and votes --------------------------------------------------------------------------------------

    /** Returns whether this agent holds the leader lease of its group, or of the swarm. A flat swarm has no leaders. During and shortly after a long partition, each side can have a leader of the swarm. */
    boolean leads(Scope scope);

    /**
     * Asks the voters a question. The result goes to {@link Program#onDecision} at every agent.
     *
     * @param choices 2 to 15 different texts
     * @param timeout how long the question stays open without a quorum
     * @return the question's id, or null if the agent knows no voters yet, or refuses the question for now
     * @throws IllegalStateException if the swarm is not configured for voting
     */
    @Nullable
    String ask(String text, List<String> choices, Duration timeout);

    /**
     * Casts this agent's ballot, which is final. Returns false if the question is closed, if the agent has no vote or
     * has made another choice, or if it could not persist the ballot.
     */
    boolean vote(Question question, String choice);

    // --- figures ---------------------------------------------------------------------------------------------------

    /** Adds to a counter of the program's own. Figures never cross the network, and programs cannot read them. */
    void count(String figure, long amount);

    /** Adds a finite sample to a distribution of the program's own. */
    void record(String figure, double sample);
}
