package io.murmur.sim.engine;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.program.ShardPrograms;
import java.util.List;
import java.util.function.Consumer;

/**
 * Gives a shard's agents their inputs: commands, timers and datagrams. The {@link Timing} decides when each is due.
 *
 * <table>
 * <caption>What happens to an input that is due, by the first row that fits</caption>
 * <tr><th>agent<th>command<th>timer<th>datagram
 * <tr><td>stopped<td>dropped<td>dropped<td>dropped
 * <tr><td>suspended (paused and unreachable)<td>dropped<td>waits<td>dropped
 * <tr><td>otherwise paused<td>dropped<td>waits<td>waits
 * <tr><td>on a machine<td>runs<td>waits<td>waits
 * <tr><td>any other<td>runs<td>runs<td>runs
 * </table>
 *
 * <p>An input waits in {@link Machines} if there are any, or else in {@link PausedAgents}, and returns through
 * {@link #runWaiting}.
 */
final class EventLoop {
    private static final int GENERATION_SHIFT = 24;
    private static final int LOCAL_MASK = (1 << GENERATION_SHIFT) - 1;

    private final Shard shard;
    private final TimingWheel timers = new TimingWheel();
    private final PendingTimers pending = new PendingTimers();
    private final PausedAgents paused = new PausedAgents();
    /** Each agent's starts, modulo 256. Timers cannot be cancelled, so this tells a predecessor's from its own. */
    private final byte[] generations;

    private long lagNanos;

    EventLoop(Shard shard, int agents) {
        this.shard = shard;
        this.generations = new byte[agents];
    }

    /** Prepares for a new agent: ends its predecessor's pause, and invalidates its timers. */
    void reset(int local) {
        paused.remove(local);
        generations[local]++;
    }

    // --- commands ---------------------------------------------------------------------------------------------------

    /** Runs a command on an agent, unless it is stopped or paused. */
    void execute(int local, long now, Consumer<Agent> command) {
        if (shard.running(local) && !paused.isPaused(local)) {
            shard.select(local, now);
            shard.counters().commands++;
            command.accept(shard.currentAgent());
            shard.settleProgram();
            shard.machines().onCommand(shard, local, now);
        }
    }

    // --- timers -----------------------------------------------------------------------------------------------------

    /** Returns the timers of later steps. */
    TimingWheel timers() {
        return timers;
    }

    /** Returns the current agent's timers that are due in this step. Only {@link Continuous} timing has any. */
    PendingTimers pending() {
        return pending;
    }

    /** Returns the <em>owner</em> of a timer that the current agent sets: its generation and local index. */
    int timerOwner() {
        return owner(shard.currentLocal());
    }

    private int owner(int local) {
        return generations[local] << GENERATION_SHIFT | local;
    }

    /** Returns the local index of a timer's owner. */
    static int localIndex(int owner) {
        return owner & LOCAL_MASK;
    }

    /** Takes a timer that is due. */
    void onTimer(int owner, long token, long now) {
        int local = localIndex(owner);
        if (!shard.running(local)) {
            return;
        }
        if (mustWait(local)) {
            hold(local, new WaitingInput.Timer(now, owner, token));
        } else {
            runTimer(owner, token, now);
        }
    }

    private void runTimer(int owner, long token, long now) {
        int local = localIndex(owner);
        if (owner != owner(local)) {
            return; // the agent has restarted since
        }
        shard.select(local, now);
        shard.counters().timer(shard.current(), token, now);
        if (ShardPrograms.owns(token)) {
            shard.programs().fire(local, now, token);
        } else if (ShardHost.owns(token)) {
            shard.host().completeSave(token);
        } else {
            shard.currentAgent().fire(now, token);
            shard.settleProgram();
        }
    }

    // --- datagrams --------------------------------------------------------------------------------------------------

    /** Takes a packet that arrives, given by its position in the inbox. */
    void onPacket(int local, ShardInbox inbox, int record, long now) {
        if (!shard.running(local) || paused.isSuspended(local)) {
            return;
        }
        byte[] bytes = inbox.datagram();
        int length = inbox.read(record);
        int sender = inbox.sender(record);
        Routing routing = shard.network().routing();
        if (!routing.admits(shard.first() + local, sender, bytes, length, now)) {
            return;
        }
        // taken before any wait, so that the receiver sees how old the datagram is
        long sentMillis = shard.environment().clocks.timestamp(routing.author(sender, bytes, length), now);
        if (mustWait(local)) {
            hold(local, new WaitingInput.Datagram(now, sender, sentMillis, Bytes.copyOf(bytes, 0, length)));
        } else {
            runPacket(local, sender, sentMillis, bytes, length, now);
        }
    }

    private void runPacket(int local, int sender, long sentMillis, byte[] bytes, int length, long now) {
        shard.select(local, now);
        shard.network().receive(sender, sentMillis, bytes, length);
    }

    // --- inputs that wait -------------------------------------------------------------------------------------------

    private boolean mustWait(int local) {
        return shard.machines().exist() || paused.isPaused(local);
    }

    private void hold(int local, WaitingInput input) {
        if (shard.machines().exist()) {
            shard.machines().add(local, input);
        } else {
            paused.buffer(local, input);
        }
    }

    /** Runs an input that has waited, unless its agent has stopped meanwhile. */
    void runWaiting(int local, WaitingInput input, long now) {
        if (!shard.running(local)) {
            return;
        }
        lagNanos = Math.max(0, now - input.sinceNanos());
        switch (input) {
            case WaitingInput.Timer timer -> runTimer(timer.owner(), timer.token(), now);
            case WaitingInput.Datagram(var _, int sender, long sentMillis, Bytes bytes) ->
                runPacket(local, sender, sentMillis, bytes.toArray(), bytes.length(), now);
        }
        lagNanos = 0;
    }

    /** Returns how long the current input has waited. */
    long lagNanos() {
        return lagNanos;
    }

    PausedAgents paused() {
        return paused;
    }

    /**
     * Ends an agent's pause, if any. Its inputs run at once in the order of their arrival, unless they need a core.
     *
     * @param onResume runs before them
     */
    void resume(int local, long now, Consumer<Agent> onResume) {
        if (paused.isPaused(local)) {
            List<WaitingInput> inputs = paused.remove(local);
            execute(local, now, onResume);
            inputs.forEach(input -> runWaiting(local, input, now));
        }
        shard.machines().resume(local);
    }
}
