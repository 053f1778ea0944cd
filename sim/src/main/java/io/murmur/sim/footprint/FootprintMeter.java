package io.murmur.sim.footprint;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.SendBudget;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.sim.engine.Swarm;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Measures a {@link Footprint}. Entries and traffic cover every running agent. Walking an agent's heap takes a
 * millisecond, so that covers a random sample, and the agents that send most or lead the highest units.
 */
public final class FootprintMeter {
    private static final int SAMPLE = 201;
    private static final int LEADERS = 128;
    private static final double NANOS = 1e9;

    private final Swarm swarm;
    private final long fromRound;
    private final long fromNanos;
    private final int[] datagrams;
    private final int[] bytes;

    /** Starts measuring. */
    public FootprintMeter(Swarm swarm) {
        this.swarm = swarm;
        this.fromRound = swarm.rounds();
        this.fromNanos = swarm.nowNanos();
        this.datagrams = IntStream.range(0, swarm.capacity()).map(swarm::sent).toArray();
        this.bytes = IntStream.range(0, swarm.capacity()).map(swarm::bytesSent).toArray();
    }

    /** Returns the number of rounds since the start. */
    public long rounds() {
        return swarm.rounds() - fromRound;
    }

    /** Returns the figures, at least one round after the start. */
    public Footprint finish() {
        int[] running =
                IntStream.range(0, swarm.capacity()).filter(swarm::running).toArray();
        long[] entries = sorted(
                Arrays.stream(running).mapToLong(index -> agent(index).state().size()));
        long[] rates = sorted(Arrays.stream(running).mapToLong(this::bytesPerSecond));
        RetainedSize size = new RetainedSize();
        long[] heaps = sorted(sample(running).mapToLong(index -> size.of(agent(index))));
        long heaviest = leaders(running, at(rates, Math.max(0, rates.length - LEADERS)))
                .mapToLong(index -> size.of(agent(index)))
                .reduce(at(heaps, heaps.length - 1), Math::max);
        return new Footprint(
                fromRound,
                swarm.rounds(),
                new Footprint.Cost(median(entries), median(heaps), median(rates)),
                new Footprint.Cost(at(entries, entries.length - 1), heaviest, at(rates, rates.length - 1)));
    }

    private IntStream sample(int[] running) {
        return running.length <= SAMPLE
                ? Arrays.stream(running)
                : IntStream.range(0, SAMPLE)
                        .map(draw -> running[
                                (int) (SplitMix64.unit(
                                                SplitMix64.mix(swarm.plan().seed(), draw))
                                        * running.length)]);
    }

    /** Returns the agents that send at least {@code rate} or lead a unit, the highest leaders first. */
    private IntStream leaders(int[] running, long rate) {
        return Arrays.stream(running)
                .filter(index -> bytesPerSecond(index) >= rate || levelsLed(index) > 1)
                .boxed()
                .sorted(Comparator.comparingInt(this::levelsLed).reversed())
                .limit(2 * LEADERS)
                .mapToInt(index -> index);
    }

    private int levelsLed(int index) {
        return agent(index).extension() instanceof Hierarchy tree
                ? tree.led(swarm.nowNanos()).size()
                : 0;
    }

    private long bytesPerSecond(int index) {
        long sent = Integer.toUnsignedLong(swarm.bytesSent(index) - bytes[index])
                + (long) (swarm.sent(index) - datagrams[index]) * SendBudget.OVERHEAD_BYTES;
        return Math.round(sent * NANOS / (swarm.nowNanos() - fromNanos));
    }

    private Agent agent(int index) {
        return Objects.requireNonNull(swarm.agent(index));
    }

    private static long[] sorted(LongStream values) {
        return values.sorted().toArray();
    }

    private static long median(long[] sorted) {
        return at(sorted, sorted.length / 2);
    }

    private static long at(long[] sorted, int index) {
        return sorted.length == 0 ? 0 : sorted[index];
    }
}
