package io.murmur.sim.check;

import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.engine.Tenure;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A checker's read-only view of a swarm after a round. */
public interface ObservedSwarm {
    /** Returns a view that is faster to read repeatedly, and is valid until an agent runs again. */
    default ObservedSwarm captured() {
        return this;
    }

    /** Returns the number of elapsed rounds. */
    long round();

    /** Returns the rounds since the last disturbance: a write, crash, join, leave or network fault. */
    long calmRounds();

    /** Returns the maximum number of agents. Their indices start at 0. */
    int capacity();

    /** Returns the number of agents to check. It never decreases. The others can still be read. */
    default int slots() {
        return capacity();
    }

    /** Returns the agent to check in a slot, which is the same in every round. */
    default int agentAt(int slot) {
        return slot;
    }

    /** Returns whether an agent has a slot. */
    default boolean isChecked(int agent) {
        return true;
    }

    /** Passes every agent, checked or not, to an action, possibly on several threads. */
    default void inspect(IntConsumer action) {
        IntStream.range(0, capacity()).forEach(action);
    }

    /** Returns whether an agent has had its peers' state, even if it is between two groups now. */
    default boolean isSynchronised(int agent) {
        return isReady(agent);
    }

    /** Returns whether an agent would answer a read from its entries, ready or not. */
    default boolean answers(int agent) {
        return isReady(agent);
    }

    /** Returns whether an agent is running. Returns false for index -1. */
    boolean running(int agent);

    /**
     * Returns an object that identifies an agent's current or last process. It changes on every restart, and is null if
     * the agent has never started.
     */
    @Nullable
    Object process(int agent);

    /** Returns a number that grows whenever an agent restarts with an empty or outdated disk. */
    int diskLosses(int agent);

    /** Returns how often that was an empty one. */
    int diskErasures(int agent);

    /** Returns whether every running agent has a running seed. */
    boolean seedsRun();

    /** Returns whether an agent is running, has joined, and reports that it has its peers' state. */
    boolean isReady(int agent);

    /** Returns whether an agent refuses to answer from its entries, because it lacks some. */
    default boolean isIncomplete(int agent) {
        return false;
    }

    /** Returns an agent's state, or null if it has never started. */
    @Nullable
    State state(int agent);

    /** Returns the watermark that a started agent shows. While it rejoins, that of its state is lower. */
    default long watermark(int agent) {
        return Objects.requireNonNull(state(agent)).watermark();
    }

    /** Returns an agent's roster, or null if it has never started. */
    @Nullable
    Roster roster(int agent);

    /** Returns a member's agent index, or -1 if the member is forged. */
    int indexOf(Member member);

    /** Returns how many datagrams an agent has sent so far. */
    int sent(int agent);

    /** Returns how many datagrams with entries an agent has sent so far. */
    int payloads(int agent);

    /** Returns how many bytes an agent has sent so far, modulo 2^32. */
    int bytesSent(int agent);

    /** Returns the Unix time that an agent uses, or {@link Long#MAX_VALUE} if that is unknown. */
    default long wallMillis(int agent) {
        return Long.MAX_VALUE;
    }

    /**
     * Returns whether a version is too far ahead of true time or of an agent's time. The agent then withdraws its entry
     * until the owner has corrected it.
     */
    default boolean isAhead(int agent, Entry entry, GossipSettings settings) {
        long trueMillis = (Swarm.EPOCH_NANOS + skippedNanos() + (round() - 1) * settings.intervalNanos()) / 1_000_000;
        return Version.millis(entry.version()) - settings.driftNanosMax() / 1_000_000
                > Math.min(trueMillis, wallMillis(agent) - settings.intervalNanos() / 1_000_000);
    }

    /** Returns the time that has passed without rounds. */
    default long skippedNanos() {
        return 0;
    }

    /** Returns whether no fault of the network or pause can now keep an agent from its running peers. */
    default boolean isUnhindered(int agent) {
        return false;
    }

    /** Returns an agent's level-0 group, or 0 in a flat swarm. */
    default long group(int agent) {
        return 0;
    }

    /** Returns false if some members are not honest. Their state and traffic are hidden from checkers. */
    default boolean allHonest() {
        return true;
    }

    /** Returns the groups and units for which an agent may currently act as leader. */
    List<Long> led(int agent);

    /** Returns when agents could act as leaders, since the previous call. Only known for agents on machines. */
    List<Tenure> takeTenures();

    /** Returns whether an entry carries a valid seal of its owner. */
    boolean genuine(Entry entry);
}
