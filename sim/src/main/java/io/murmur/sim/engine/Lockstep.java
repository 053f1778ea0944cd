package io.murmur.sim.engine;

import io.murmur.sim.network.NetworkConditions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Synchronous rounds, the model used in the gossip literature. Timers fire at the start of the round nearest to their
 * deadline, but no earlier than the next round. An exchange completes in the round in which it starts. An agent never
 * forwards an update in the round in which it received it.
 *
 * <p>A round has three phases. First, timers fire. Second, control datagrams (digests, requests and responses without
 * updates) are delivered in waves until none remain. Third, all datagrams with updates are delivered together. Control
 * responses to those still arrive in the same round, but further updates wait until the end of the next.
 */
final class Lockstep implements Timing {
    private static final int CONTROL_SLOTS = 2;
    private static final int UPDATE_SLOTS = 3;
    /** More waves than any exchange needs. Reaching it means that two agents are responding to each other forever. */
    private static final int WAVES_MAX = 256;

    private final long startNanos;
    private final long intervalNanos;
    private NetworkConditions conditions;
    private boolean clear;
    private @Nullable WorkerPool workers;
    private long round;
    private boolean betweenRounds = true;
    private int wave;
    private int updateSlot;
    private int phase;

    Lockstep(long startNanos, long intervalNanos, NetworkConditions conditions) {
        this.startNanos = startNanos;
        this.intervalNanos = intervalNanos;
        conditions(conditions);
    }

    /** Two slots for control datagrams (this wave and the next) and three for updates (this round and the next two). */
    @Override
    public int slots() {
        return CONTROL_SLOTS + UPDATE_SLOTS;
    }

    @Override
    public void attach(WorkerPool threads) {
        workers = threads;
    }

    @Override
    public NetworkConditions conditions() {
        return conditions;
    }

    @Override
    public void conditions(NetworkConditions next) {
        conditions = next;
        clear = next.isReliable();
    }

    /** Returns the current time. Between rounds, that is the time of the previous round. */
    @Override
    public long nowNanos() {
        return boundary(betweenRounds ? round - 1 : round);
    }

    private long boundary(long step) {
        return startNanos + step * intervalNanos;
    }

    @Override
    public long rounds() {
        return round;
    }

    @Override
    public long[] snapshot() {
        return new long[] {round, wave, updateSlot, phase};
    }

    @Override
    public void restore(long[] mark) {
        round = mark[0];
        wave = (int) mark[1];
        updateSlot = (int) mark[2];
        phase = (int) mark[3];
    }

    @Override
    public void command() {
        phase++;
    }

    @Override
    public void settle() {
        waves();
    }

    @Override
    public void advance() {
        settle();
        betweenRounds = false;
        phase++;
        workers().each(this::fire);
        waves();
        int due = CONTROL_SLOTS + updateSlot;
        updateSlot = (updateSlot + 1) % UPDATE_SLOTS;
        phase++;
        workers().deliver(due, _ -> false, this::deliver);
        waves();
        round++;
        betweenRounds = true;
    }

    private void waves() {
        for (int i = 0; workers().hasDatagrams(wave); i++) {
            if (i == WAVES_MAX) {
                throw new IllegalStateException("exchanges did not terminate in round " + round);
            }
            int due = wave;
            wave ^= 1;
            phase++;
            workers().deliver(due, _ -> false, this::deliver);
        }
    }

    private WorkerPool workers() {
        return Objects.requireNonNull(workers);
    }

    private void fire(Shard shard) {
        DueTimers agenda = shard.worker().agenda;
        agenda.gather(shard, round);
        long now = boundary(round);
        for (int timer = 0; timer < agenda.size(); ) {
            timer = fire(shard, agenda, timer, now);
        }
    }

    /** Fires one batch of timers, and returns where it ends. */
    private static int fire(Shard shard, DueTimers agenda, int from, long now) {
        int to = shard.worker().prefetcher.due(shard, agenda, from);
        for (int timer = from; timer < to; timer++) {
            shard.loop().onTimer(agenda.owner(timer), agenda.token(timer), now);
        }
        return to;
    }

    private void deliver(Shard shard) {
        ShardInbox inbox = shard.worker().inbox;
        long now = nowNanos();
        for (int record = 0; record < inbox.size(); ) {
            record = deliver(shard, inbox, record, now);
        }
    }

    /** Delivers one batch of datagrams, and returns where it ends. */
    private static int deliver(Shard shard, ShardInbox inbox, int from, long now) {
        int to = shard.worker().prefetcher.receivers(shard, inbox, from);
        int record = from;
        while (record < to) {
            int local = inbox.receiver(record);
            for (int end = inbox.open(record, local); record < end; record++) {
                shard.loop().onPacket(local, inbox, record, now);
            }
        }
        return record;
    }

    @Override
    public void schedule(Shard of, long delayNanos, long token) {
        long base = betweenRounds ? round - 1 : round;
        long due = base + Math.max(1, (delayNanos + intervalNanos / 2) / intervalNanos);
        of.loop().timers().add(due, of.loop().timerOwner(), token, 0);
    }

    /** Ignores the wait: like any exchange, a handshake completes within its round. */
    @Override
    public boolean send(Shard from, int receiver, Packet datagram, long waitNanos) {
        if (clear) {
            post(from, receiver, datagram, false);
            return true;
        }
        long randomBits = conditions.randomBits(from.current(), from.network().sequence());
        if (conditions.loses(randomBits, from.current(), receiver)) {
            return false;
        }
        post(from, receiver, datagram, conditions.delays(randomBits, false));
        if (conditions.duplicates(randomBits)) {
            post(from, receiver, datagram, conditions.delays(randomBits, true));
        }
        return true;
    }

    /**
     * Enqueues a datagram. If delayed, a control datagram arrives with this round's updates, and an update one round
     * late.
     */
    private void post(Shard from, int receiver, Packet datagram, boolean delayed) {
        boolean hasUpdates = datagram.hasUpdates;
        int slot = wave;
        if (hasUpdates || delayed) {
            slot = CONTROL_SLOTS + (hasUpdates && delayed ? (updateSlot + 1) % UPDATE_SLOTS : updateSlot);
        }
        from.worker().outbox.post(from, slot, receiver, phase, datagram);
    }
}
