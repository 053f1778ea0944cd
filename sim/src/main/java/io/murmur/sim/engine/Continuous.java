package io.murmur.sim.engine;

import io.murmur.sim.network.NetworkConditions;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Continuous time, as on a real network: each datagram has a latency and each timer a delay. A step is no longer than
 * the minimum latency (the lookahead of parallel discrete-event simulation). A datagram therefore always arrives in a
 * later step, and shards synchronise only once a step.
 */
final class Continuous implements Timing {
    /** The maximum latency in steps. If the range of latencies is wider, the shortest are rounded up to one step. */
    private static final int STEPS_MAX = 2_048;

    private final long startNanos;
    private final long intervalNanos;
    private final long stepNanos;
    private final int slots;
    private NetworkConditions conditions;
    private @Nullable WorkerPool workers;
    private long step;

    Continuous(long startNanos, long intervalNanos, Plan plan) {
        this.startNanos = startNanos;
        this.intervalNanos = intervalNanos;
        this.conditions = plan.conditions();
        long maxNanos = 2 * conditions.mostNanos() + (plan.limitsBandwidth() ? Uplinks.QUEUE_NANOS : 0);
        long wanted = Math.clamp(conditions.leastNanos(), maxNanos / STEPS_MAX + 1, intervalNanos);
        // the step divides the interval, so that intervals end on step boundaries
        stepNanos = intervalNanos / ((intervalNanos + wanted - 1) / wanted);
        slots = (int) ((plan.pairsMax() > 0 ? 3 : 1) * maxNanos / stepNanos) + 3; // a handshake adds a round trip
    }

    @Override
    public int slots() {
        return slots;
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
    }

    @Override
    public long nowNanos() {
        return startNanos + step * stepNanos;
    }

    @Override
    public long rounds() {
        return (nowNanos() - startNanos) / intervalNanos;
    }

    @Override
    public void advance() {
        advanceTo(startNanos + (rounds() + 1) * intervalNanos);
    }

    @Override
    public void step() {
        advanceTo(nowNanos() + stepNanos);
    }

    private void advanceTo(long until) {
        WorkerPool pool = Objects.requireNonNull(workers);
        Predicate<Shard> isBusy = this::isBusy;
        for (int slot = (int) (step % slots); nowNanos() < until; slot = slot + 1 < slots ? slot + 1 : 0) {
            if (pool.hasDatagrams(slot) || pool.any(isBusy)) { // in a small swarm, most steps are empty
                pool.deliver(slot, isBusy, this::work);
            }
            step++;
        }
    }

    /** Returns whether a shard has timers in this step, or a machine with work. */
    private boolean isBusy(Shard shard) {
        return shard.loop().timers().isDue(step) || !shard.machines().isIdle();
    }

    /** Runs a shard's inputs of this step. A step is short, so its cost must not depend on the number of agents. */
    private void work(Shard shard) {
        ShardInbox inbox = shard.worker().inbox;
        DueTimers agenda = shard.worker().agenda;
        Prefetcher prefetcher = shard.worker().prefetcher;
        agenda.gather(shard, step);
        int record = 0;
        int timer = 0;
        int recordsLoaded = 0;
        int timersLoaded = 0;
        while (record < inbox.size() || timer < agenda.size()) {
            int local = Math.min(inbox.receiver(record), agenda.local(timer));
            if (record >= recordsLoaded && inbox.receiver(record) == local) {
                recordsLoaded = prefetcher.receivers(shard, inbox, record);
            }
            if (timer >= timersLoaded && agenda.local(timer) == local) {
                timersLoaded = prefetcher.due(shard, agenda, timer);
            }
            int recordsEnd = inbox.open(record, local);
            timer = shard.loop().pending().open(agenda, timer, local);
            runAgent(shard.loop(), local, inbox, record, recordsEnd);
            record = recordsEnd;
        }
        shard.machines().run(shard, nowNanos(), nowNanos() + stepNanos);
    }

    /** Processes one agent's datagrams and pending timers in time order. Timers win ties. */
    private void runAgent(EventLoop loop, int local, ShardInbox inbox, int first, int end) {
        PendingTimers timers = loop.pending();
        int record = first;
        while (record < end || !timers.isEmpty()) {
            if (record < end && (timers.isEmpty() || inbox.time(record) < timers.time())) {
                loop.onPacket(local, inbox, record, nowNanos() + inbox.time(record));
                record++;
            } else {
                long now = nowNanos() + timers.time();
                int owner = timers.owner();
                loop.onTimer(owner, timers.pop(), now);
            }
        }
        timers.close();
    }

    @Override
    public long[] snapshot() {
        return new long[] {step};
    }

    @Override
    public void restore(long[] mark) {
        step = mark[0];
    }

    @Override
    public void command() {
        // nothing to order: a command completes before the next step starts
    }

    @Override
    public void schedule(Shard of, long delayNanos, long token) {
        long at = Math.max(of.nowNanos(), nowNanos()) - startNanos + delayNanos;
        long due = at / stepNanos;
        int time = (int) (at % stepNanos);
        EventLoop loop = of.loop();
        if (due == step && loop.pending().isOpen()) {
            loop.pending().add(loop.timerOwner(), token, time);
        } else if (due == step && of.machines().isHandling()) {
            loop.onTimer(loop.timerOwner(), token, startNanos + at); // the wheel has already given up this step
        } else {
            loop.timers().add(due, loop.timerOwner(), token, time);
        }
    }

    @Override
    public boolean send(Shard from, int receiver, Packet datagram, long waitNanos) {
        long randomBits = conditions.randomBits(from.current(), from.network().sequence());
        if (conditions.loses(randomBits, from.current(), receiver)) {
            return false;
        }
        post(
                from,
                receiver,
                datagram,
                waitNanos + conditions.latencyNanos(randomBits, from.current(), receiver, false));
        if (conditions.duplicates(randomBits)) {
            post(
                    from,
                    receiver,
                    datagram,
                    waitNanos + conditions.latencyNanos(randomBits, from.current(), receiver, true));
        }
        return true;
    }

    private void post(Shard from, int receiver, Packet datagram, long latencyNanos) {
        long sent = Math.max(from.nowNanos(), nowNanos()) - startNanos;
        long at = sent + Math.clamp(latencyNanos, stepNanos, (slots - 2) * stepNanos);
        int slot = (int) (at / stepNanos % slots);
        from.worker().outbox.post(from, slot, receiver, (int) (at % stepNanos), datagram);
    }
}
