package io.murmur.sim.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The machines of a shard. Every timer and datagram waits here for a core, and is charged its CPU time. No machine
 * spans two shards, so results do not depend on the number of threads.
 *
 * <p>If CPU is unlimited, there are no machines: no input is added, and every charge is free.
 */
final class Machines {
    private static final double NANOS_PER_MICRO = 1e3;

    private final MachinePlan plan;
    private final Machine[] machines;
    private final AgentThread[] threads;
    private final TenureLog tenures = new TenureLog();
    /** The machines with work. A step is short, so its cost must not depend on the number of machines. */
    private final List<Machine> active = new ArrayList<>();

    private LoadCounters load = new LoadCounters();
    /** The duration of a microsecond of CPU time on the current machine; 0 between inputs, so commands are free. */
    private double scale;

    private long spentMicros;

    Machines(MachinePlan plan, int agents) {
        this.plan = plan;
        machines = new Machine[plan.isSet() ? Math.ceilDiv(agents, plan.agents()) : 0];
        Arrays.setAll(machines, _ -> new Machine(plan.cores(), plan.sharedLoops()));
        threads = new AgentThread[plan.isSet() ? agents : 0];
        Arrays.setAll(threads, AgentThread::new);
    }

    boolean exist() {
        return machines.length > 0;
    }

    /** Adds an input that arrives in the current step. */
    void add(int local, WaitingInput input) {
        activate(local).add(threads[local], input);
    }

    /** Lets an agent that was paused compete for a core again. */
    void resume(int local) {
        if (exist()) {
            activate(local).wake(threads[local]);
        }
    }

    /** Discards the inputs of an agent that has stopped. */
    void discard(int local) {
        if (exist()) {
            threads[local].clear();
        }
    }

    /** Records what a command has changed. It takes no CPU time, but may start or end a tenure. */
    void onCommand(Shard shard, int local, long nowNanos) {
        if (exist()) {
            tenures.update(shard, local, nowNanos);
        }
    }

    /** Sets the fraction of each core that other work takes on an agent's machine. */
    void take(int local, double share) {
        if (!exist()) {
            throw new IllegalStateException("there are no machines");
        }
        machines[local / plan.agents()].taken = share;
    }

    private Machine activate(int local) {
        Machine machine = machines[local / plan.agents()];
        if (!machine.active) {
            machine.active = true;
            active.add(machine);
        }
        return machine;
    }

    boolean isIdle() {
        return active.isEmpty();
    }

    /** Runs one step, after its inputs have been added. */
    void run(Shard shard, long fromNanos, long untilNanos) {
        if (isIdle()) {
            return; // saves an iterator in each step
        }
        for (Machine machine : active) {
            machine.active = machine.run(this, shard, fromNanos, untilNanos);
        }
        active.removeIf(machine -> !machine.active);
    }

    /** Queues an input that has arrived. Returns false if it is dropped. */
    boolean queue(AgentThread thread, WaitingInput input) {
        boolean queued = thread.offer(input, plan.receiveBuffer());
        if (!queued) {
            load.drop();
        }
        return queued;
    }

    /** Handles a thread's next input on a core with this speed, 0 to 1. Returns for how long it occupies the core. */
    long handle(Shard shard, AgentThread thread, long nowNanos, double speed) {
        WaitingInput input = thread.take();
        scale = NANOS_PER_MICRO * plan.slowdown() / speed;
        spentMicros = input instanceof WaitingInput.Timer ? plan.timerMicros() : plan.receiveMicros();
        spentMicros += thread.warm ? 0 : plan.wakeMicros();
        tenures.update(shard, thread.local, nowNanos);
        shard.loop().runWaiting(thread.local, input, nowNanos);
        tenures.update(shard, thread.local, nowNanos);
        long busyNanos = spentNanos();
        scale = 0;
        load.input(nowNanos - input.sinceNanos(), busyNanos);
        return busyNanos;
    }

    /** Returns whether an agent is handling a timer or a datagram. */
    boolean isHandling() {
        return scale > 0;
    }

    /** Charges the current input for a datagram. Returns how long after the start of the input it is sent. */
    long chargeSend() {
        if (!isHandling()) {
            return 0;
        }
        spentMicros += plan.sendMicros();
        return spentNanos();
    }

    /** Charges the current input for verifying an entry. */
    void chargeVerify() {
        spentMicros += plan.verifyMicros();
    }

    /** Charges the current input for a new pair key. */
    void chargeGreeting() {
        spentMicros += plan.greetMicros();
    }

    private long spentNanos() {
        return (long) (spentMicros * scale);
    }

    /** Returns when agents could act as leaders, since the previous call. */
    List<Tenure> takeTenures(Shard shard, long nowNanos) {
        return tenures.take(shard, nowNanos);
    }

    /** Returns the load since the previous call. */
    LoadCounters takeLoad() {
        LoadCounters taken = load;
        load = new LoadCounters();
        return taken;
    }
}
