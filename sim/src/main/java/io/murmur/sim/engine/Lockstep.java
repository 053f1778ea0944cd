package io.murmur.sim.engine;

import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.sim.network.NetworkConditions;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Synchronous rounds, the model in which papers count gossip. Timers fire only at the start of a round. A timer fires
 * in the round nearest to its time, but not before the next one. An exchange that begins in a round also ends in it. An
 * agent passes on nothing in the round in which it learnt it.
 *
 * <p>A round has three phases. First, timers fire. Then datagrams without news (digests, answers, questions) are
 * delivered in waves, until there are no more. At last all datagrams with news are delivered together. Answers to them
 * may still arrive in the same round, but news that is sent from then on waits for the end of the next round.
 */
final class Lockstep implements Timing {
    private static final int NEWS = 2;
    private static final int EDITIONS = 3;
    /** More waves than any exchange has steps. If there are more, two agents answer each other without end. */
    private static final int WAVES_MAX = 256;

    private final long startNanos;
    private final long intervalNanos;
    private NetworkConditions conditions;
    private boolean clear;
    private Shard[] shards = new Shard[0];
    private @Nullable WorkerPool workers;
    private long round;
    private boolean between = true;
    private int wave;
    private int edition;
    private int phase;

    Lockstep(long startNanos, long intervalNanos, NetworkConditions conditions) {
        this.startNanos = startNanos;
        this.intervalNanos = intervalNanos;
        conditions(conditions);
    }

    /**
     * Returns the slots. Two are for datagrams without news, of this wave and the next. Three are for news, of this
     * round and the next two.
     */
    @Override
    public int slots() {
        return NEWS + EDITIONS;
    }

    @Override
    public void begin(Shard[] all, WorkerPool threads) {
        shards = all;
        workers = threads;
    }

    @Override
    public void conditions(NetworkConditions next) {
        conditions = next;
        clear = next.clear();
    }

    /** Returns the time. Between two rounds it is that of the last one. */
    @Override
    public long nowNanos() {
        return boundary(between ? round - 1 : round);
    }

    private long boundary(long step) {
        return startNanos + step * intervalNanos;
    }

    @Override
    public long rounds() {
        return round;
    }

    @Override
    public long[] mark() {
        return new long[] {round, wave, edition, phase};
    }

    @Override
    public void resume(long[] mark) {
        round = mark[0];
        wave = (int) mark[1];
        edition = (int) mark[2];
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
        between = false;
        phase++;
        each(shard -> fire(shard));
        waves();
        int due = NEWS + edition;
        edition = (edition + 1) % EDITIONS;
        phase++;
        each(shard -> deliver(shard, due));
        waves();
        round++;
        between = true;
    }

    private void waves() {
        for (int i = 0; posted(); i++) {
            if (i == WAVES_MAX) {
                throw new IllegalStateException("exchanges do not end: round " + round);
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
            sum += shard.tally().posted;
            shard.tally().posted = 0;
        }
        return sum > 0;
    }

    private void fire(Shard shard) {
        Timers.Slot due = shard.timers().drain(round);
        if (due == null) {
            return;
        }
        long now = boundary(round);
        Agenda agenda = shard.worker().agenda;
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
        if (!shard.gather(shards, slot)) {
            return;
        }
        ShardInbox inbox = shard.worker().inbox;
        for (int from = 0; from < shard.count(); from += Prefetcher.BATCH) {
            deliver(shard, inbox, from, Math.min(shard.count(), from + Prefetcher.BATCH));
        }
        inbox.release(shard.worker().shelf);
    }

    private void deliver(Shard shard, ShardInbox inbox, int from, int to) {
        long now = nowNanos();
        shard.worker().prefetcher.receivers(shard, inbox, from, to);
        for (int place = from; place < to; place++) {
            inbox.sortByTime(place);
            for (int i = inbox.first(place); i < inbox.first(place + 1); i++) {
                shard.deliver(place, i, now);
            }
        }
    }

    @Override
    public void schedule(Shard of, long delayNanos, long token) {
        long base = between ? round - 1 : round;
        of.await(base + Math.max(1, (delayNanos + intervalNanos / 2) / intervalNanos), token, 0);
    }

    @Override
    public void send(Shard from, int receiver, DatagramWriter datagram) {
        if (clear) {
            post(from, receiver, datagram, false);
            return;
        }
        long luck = conditions.luck(from.current(), from.sequence());
        if (conditions.loses(luck, from.current(), receiver)) {
            from.lose(receiver);
            return;
        }
        post(from, receiver, datagram, conditions.holdsUp(luck, false));
        if (conditions.doubles(luck)) {
            from.tally().duplicated++;
            post(from, receiver, datagram, conditions.holdsUp(luck, true));
        }
    }

    /**
     * Posts a datagram. One without news that is held up arrives with the round's news. News that is held up arrives a
     * round later.
     */
    private void post(Shard from, int receiver, DatagramWriter datagram, boolean heldUp) {
        boolean news = DatagramLayout.carriesNews(datagram.bytes(), datagram.offset());
        int slot = wave;
        if (news || heldUp) {
            slot = NEWS + (news && heldUp ? (edition + 1) % EDITIONS : edition);
        } else {
            from.tally().posted++;
        }
        from.post(slot, receiver, phase, datagram.bytes(), datagram.offset(), datagram.length());
    }
}
