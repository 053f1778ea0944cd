package io.murmur.sim.program;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Runs a simulation on another thread, and watches for a callback that does not return. It counts its own polls instead
 * of reading a clock, so that a garbage collection or a suspended machine is not mistaken for a hang.
 */
public final class Watchdog {
    private static final long POLL_NANOS = 100_000_000L;

    private final SwarmPrograms programs;
    private final long timeoutNanos;
    private final Function<ProgramFailure, String> describe;
    private final Map<ShardPrograms, Seen> seen = new HashMap<>();

    /** A call, and the number of polls since it was first seen. */
    private record Seen(long call, long polls) {}

    /**
     * Creates a watchdog.
     *
     * @param timeoutNanos 0 for no limit
     * @param describe formats a hang as one line
     */
    public Watchdog(SwarmPrograms programs, long timeoutNanos, Function<ProgramFailure, String> describe) {
        this.programs = programs;
        this.timeoutNanos = timeoutNanos;
        this.describe = describe;
    }

    /**
     * Returns the simulation's result.
     *
     * @throws ProgramHungException if a callback exceeds the timeout
     */
    public <T> T guard(Callable<T> simulation) {
        FutureTask<T> run = new FutureTask<>(simulation);
        Thread.ofPlatform().name("murmur-simulation").daemon().start(run);
        try {
            while (true) {
                try {
                    return run.get(POLL_NANOS, TimeUnit.NANOSECONDS);
                } catch (TimeoutException stillRunning) {
                    programs.shards().forEach(this::poll);
                }
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private void poll(ShardPrograms shard) {
        long call = shard.runningCall();
        Seen before = seen.get(shard);
        Seen now = new Seen(call, call != 0 && before != null && before.call == call ? before.polls + 1 : 0);
        seen.put(shard, now);
        if (timeoutNanos > 0 && now.polls * POLL_NANOS >= timeoutNanos) {
            String seconds =
                    BigDecimal.valueOf(timeoutNanos, 9).stripTrailingZeros().toPlainString();
            programs.stop(); // in case the callback ends after all
            throw new ProgramHungException(
                    describe.apply(shard.abort("a callback has not returned for " + seconds + " s (program.timeout)")));
        }
    }
}
