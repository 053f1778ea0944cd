package io.murmur.sim.engine;

import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.sim.network.NetworkConditions;
import java.util.Objects;
import java.util.function.Consumer;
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
    private Shard[] shards = new Shard[0];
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
    public void attach(Shard[] all, WorkerPool threads) {
        shards = all;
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
        each(shard -> fire(shard));
        waves();
        int due = CONTROL_SLOTS + updateSlot;
        updateSlot = (updateSlot + 1) % UPDATE_SLOTS;
        phase++;
        each(shard -> deliver(shard, due));
        waves();
        round++;
        betweenRounds = true;
    }

    private void waves() {
        for (int i = 0; posted(); i++) {
            if (i == WAVES_MAX) {
                throw new IllegalStateException("exchanges did not terminate in round " + round);
            }
            int due = wave;
            wave ^= 1;
            phase++;
            each(shard -> deliver(shard, due));
        }
    }

    private void each(Consumer<Shard> work) {
        Objects.requireNonNull(workers).each(work);
    }

    private boolean posted() {
        long sum = 0;
        for (Shard shard : shards) {
            sum += shard.counters().posted;
            shard.counters().posted = 0;
        }
        return sum > 0;
    }

    private void fire(Shard shard) {
        TimingWheel.Slot due = shard.timers().drain(round);
        if (due == null) {
            return;
        }
        long now = boundary(round);
        DueTimers agenda = shard.worker().agenda;
        agenda.sort(due, shard.count());
        shard.timers().recycle(due);
        for (int from = 0; from < shard.count(); from += Prefetcher.BATCH) {
            int to = Math.min(shard.count(), from + Prefetcher.BATCH);
            shard.worker().prefetcher.due(shard, agenda, from, to);
            for (int i = agenda.first(from); i < agenda.first(to); i++) {
                shard.fire(agenda.agent(i), agenda.token(i), now);
            }
        }
    }

    private void deliver(Shard shard, int slot) {
        if (!Outbox.gather(shards, slot, shard)) {
            return;
        }
        ShardInbox inbox = shard.worker().inbox;
        inbox.sort(shard.count());
        for (int from = 0; from < shard.count(); from += Prefetcher.BATCH) {
            deliver(shard, inbox, from, Math.min(shard.count(), from + Prefetcher.BATCH));
        }
        inbox.release(shard.worker().cache);
    }

    private void deliver(Shard shard, ShardInbox inbox, int from, int to) {
        long now = nowNanos();
        shard.worker().prefetcher.receivers(shard, inbox, from, to);
        for (int local = from; local < to; local++) {
            inbox.sortByTime(inbox.first(local), inbox.first(local + 1));
            for (int i = inbox.first(local); i < inbox.first(local + 1); i++) {
                shard.deliver(local, i, now);
            }
        }
    }

    @Override
    public void schedule(Shard of, long delayNanos, long token) {
        long base = betweenRounds ? round - 1 : round;
        of.addTimer(base + Math.max(1, (delayNanos + intervalNanos / 2) / intervalNanos), token, 0);
    }

    /** Ignores the wait: like any exchange, a handshake completes within its round. */
    @Override
    public void send(Shard from, int receiver, DatagramWriter datagram, long waitNanos) {
        if (clear) {
            post(from, receiver, datagram, false);
            return;
        }
        long randomBits = conditions.randomBits(from.current(), from.sequence());
        if (conditions.loses(randomBits, from.current(), receiver)) {
            from.lose(receiver);
            return;
        }
        post(from, receiver, datagram, conditions.delays(randomBits, false));
        if (conditions.duplicates(randomBits)) {
            post(from, receiver, datagram, conditions.delays(randomBits, true));
        }
    }

    /**
     * Enqueues a datagram. If delayed, a control datagram arrives with this round's updates, and an update one round
     * late.
     */
    private void post(Shard from, int receiver, DatagramWriter datagram, boolean delayed) {
        boolean hasUpdates = DatagramLayout.carriesUpdates(datagram.bytes(), datagram.offset());
        int slot = wave;
        if (hasUpdates || delayed) {
            slot = CONTROL_SLOTS + (hasUpdates && delayed ? (updateSlot + 1) % UPDATE_SLOTS : updateSlot);
        } else {
            from.counters().posted++;
        }
        Outbox.post(from, slot, receiver, phase, datagram);
    }
}
