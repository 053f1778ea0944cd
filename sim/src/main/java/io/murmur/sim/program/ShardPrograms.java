package io.murmur.sim.program;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.program.Program;
import io.murmur.program.driver.Driver;
import io.murmur.program.driver.ProgramException;
import io.murmur.program.driver.ProgramHost;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Host;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Writer;
import io.murmur.sim.facts.FactEntries;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Hosts the programs of one shard's agents. Every call concerns the shard's current agent, and comes from the thread
 * that is processing the shard.
 */
public final class ShardPrograms implements ProgramHooks, ProgramHost {
    private static final long RANDOM_STREAM = 0x9209;

    private final Supplier<Program> factory;
    private final long seed;
    private final boolean mayReport;
    private final Shard shard;
    private final int first;
    private final @Nullable Driver[] drivers;
    private final BitSet restarted = new BitSet();
    private final Map<Integer, OwnReadings> readings = new HashMap<>();
    /** For the watchdog: the number of calls into drivers that have started or ended, and so odd during one. */
    private final AtomicLong calls = new AtomicLong();

    private Figures figures = new Figures();
    private @Nullable Thread thread;
    private int local;
    private long nowNanos;
    private boolean due;
    private boolean stopped;
    private @Nullable ProgramFailure failure;

    int failures;
    long overflows;
    /** The writes of these agents, whatever caused them. */
    long writes;
    /** Whether a program has written. */
    boolean wrote;
    /** The programs' writes that their agents rejected. */
    long rejections;

    /** What the programs need from the engine. */
    public interface Shard extends Host {
        /** Returns the current agent. */
        Agent currentAgent();

        /** Returns how far the current agent's wall clock is ahead. */
        long clockAheadNanos();
    }

    ShardPrograms(Supplier<Program> factory, long seed, boolean mayReport, Shard shard, int first, int count) {
        this.factory = factory;
        this.seed = seed;
        this.mayReport = mayReport;
        this.shard = shard;
        this.first = first;
        this.drivers = new Driver[count];
    }

    /** Returns whether a timer token belongs to a program, not to its agent. */
    public static boolean owns(long token) {
        return Driver.owns(token) || token == OwnReadings.TIMER;
    }

    @Override
    public void start(int agent, long now) {
        if (stopped) {
            return;
        }
        if (drivers[agent] != null) {
            restarted.set(agent);
            readings.remove(agent);
        }
        enter(agent, now);
        try {
            if (restarted.get(agent) && mayReport) {
                readings(agent).schedule(0);
            }
            long random = SplitMix64.mix(SplitMix64.mix(seed, RANDOM_STREAM), first + agent, now);
            Driver driver = new Driver(factory.get(), shard.currentAgent(), this, random);
            drivers[agent] = driver;
            driver.start(now);
        } catch (ProgramException e) {
            fail(e);
        } finally {
            leave();
        }
    }

    @Override
    public void observe(int agent, Event event) {
        if (event instanceof Event.WriteRejected) {
            rejections += inCall() ? 1 : 0;
        } else if (Driver.isRelevant(event)) {
            if (event instanceof Event.EntryWritten) {
                writes++;
                wrote |= inCall();
            }
            Driver driver = stopped ? null : drivers[agent];
            due |= driver != null && driver.observe(event);
            if (event instanceof Event.EntryApplied applied && restarted.get(agent) && isOwnReadings(applied.entry())) {
                readings(agent).schedule(0);
            }
        }
    }

    private boolean isOwnReadings(Entry entry) {
        return mayReport
                && entry.owner() == shard.currentAgent().id()
                && FactNames.READINGS.equals(FactNames.of(entry));
    }

    @Override
    public void afterInput(int agent, long now) {
        if (due) {
            enter(agent, now);
            try {
                Objects.requireNonNull(drivers[agent]).afterInput(now);
            } catch (ProgramException e) {
                fail(e);
            } finally {
                leave();
            }
        }
    }

    @Override
    public void fire(int agent, long now, long token) {
        Driver driver = drivers[agent];
        if (stopped || driver == null) {
            return;
        }
        enter(agent, now);
        try {
            if (Driver.owns(token)) {
                driver.fire(now, token);
            } else {
                readings(agent).publish(now);
                driver.afterInput(now);
            }
        } catch (ProgramException e) {
            fail(e);
        } finally {
            leave();
        }
    }

    private void enter(int agent, long now) {
        local = agent;
        nowNanos = now;
        if (!Thread.currentThread().equals(thread)) {
            thread = Thread.currentThread();
        }
        calls.setRelease(calls.getPlain() + 1);
    }

    private void leave() {
        due = false;
        calls.setRelease(calls.getPlain() + 1);
    }

    private boolean inCall() {
        return calls.getPlain() % 2 != 0;
    }

    private void fail(ProgramException thrown) {
        failures++;
        if (failure == null || !failure.precedes(nowNanos, first + local)) {
            Throwable cause = Objects.requireNonNull(thrown.getCause());
            failure = ProgramFailure.of(
                    first + local, nowNanos, String.valueOf(thrown.getMessage()), cause.getStackTrace());
        }
    }

    private OwnReadings readings(int agent) {
        return readings.computeIfAbsent(agent, _ -> new OwnReadings(shard.currentAgent(), shard));
    }

    // --- between intervals ------------------------------------------------------------------------------------------

    void stop() {
        stopped = true;
    }

    /** Returns whether no program of a running agent waits for anything. */
    boolean isIdle(IntPredicate running, long now) {
        for (int agent = 0; agent < drivers.length; agent++) {
            Driver driver = drivers[agent];
            if (driver != null && running.test(first + agent) && !(driver.isIdle(now) && hasPublished(agent))) {
                return false;
            }
        }
        return true;
    }

    private boolean hasPublished(int agent) {
        OwnReadings own = readings.isEmpty() ? null : readings.get(agent);
        return own == null || own.isIdle();
    }

    /** Returns the figures since the last call. */
    Figures drainFigures() {
        Figures drained = figures;
        figures = new Figures();
        return drained;
    }

    @Nullable
    ProgramFailure failure() {
        return failure;
    }

    // --- for the watchdog's thread ----------------------------------------------------------------------------------

    /** Returns a number that identifies the running call, or 0 if there is none. */
    long runningCall() {
        long count = calls.get();
        return count % 2 == 0 ? 0 : count;
    }

    /** Describes the running call, and interrupts it. */
    ProgramFailure abort(String what) {
        Thread hung = Objects.requireNonNull(thread);
        ProgramFailure found = ProgramFailure.of(first + local, nowNanos, what, hung.getStackTrace());
        hung.interrupt();
        return found;
    }

    // --- the drivers' host ------------------------------------------------------------------------------------------

    @Override
    public void schedule(long delayNanos, long token) {
        shard.schedule(delayNanos, token);
    }

    @Override
    public Writer writer() {
        return Writer.of(FactEntries.identity(shard.currentAgent().id()));
    }

    @Override
    public String name() {
        return "agent-" + (first + local);
    }

    @Override
    public long wallMillis(long nanos) {
        return (nanos + shard.clockAheadNanos()) / NANOS_PER_MILLI;
    }

    @Override
    public void report(String name, @Nullable Reading reading) {
        if (!mayReport) {
            throw new IllegalStateException("a program cannot report numbers in a scenario with facts.readings");
        }
        readings(local).report(nowNanos, name, reading);
    }

    @Override
    public void count(String figure, long amount) {
        figures.count(figure, amount);
    }

    @Override
    public void record(String figure, double sample) {
        figures.record(figure, sample);
    }

    @Override
    public void overflowed() {
        overflows++;
    }
}
