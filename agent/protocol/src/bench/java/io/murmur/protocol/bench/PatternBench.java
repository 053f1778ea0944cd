package io.murmur.protocol.bench;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.pattern.Pattern;
import io.murmur.protocol.pattern.SwarmPatterns;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.state.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Detects patterns in one second of a swarm in which 100 agents each write a number. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
@State(Scope.Thread)
public class PatternBench implements SwarmPatterns.Listener {
    private static final int AGENTS = 100;
    private static final int SECONDS = 1_000;
    private static final long START_MILLIS = 1_766_480_000_000L;

    private final List<List<Event>> seconds = new ArrayList<>();

    @SuppressWarnings("this-escape") // only JMH subclasses this, and no callback runs during construction
    private SwarmPatterns patterns = new SwarmPatterns(() -> AGENTS, this);

    private int second;
    private int seen;

    /** Generates the writes. */
    public PatternBench() {
        Hasher hasher = new Hasher();
        Random random = new Random(1);
        byte[] name = "load".getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < SECONDS; i++) {
            List<Event> events = new ArrayList<>();
            for (long agent = 1; agent <= AGENTS; agent++) {
                long version = Version.of(START_MILLIS + 1_000L * i + random.nextInt(1_000), 0);
                Origin origin = new Origin(version, agent, io.murmur.protocol.state.Scope.SWARM);
                byte[] key =
                        OwnedName.of(List.of(new Writer(agent, agent)), name).key();
                byte[] load = Integer.toString(random.nextInt(100)).getBytes(StandardCharsets.UTF_8);
                events.add(new Event.EntryApplied(Entry.put(origin, key, load, hasher), agent, 1, 0, null, false));
            }
            seconds.add(events);
        }
    }

    /** Feeds one second of writes to all six detectors. */
    @Benchmark
    public int aSecondOf100Agents() {
        if (second == SECONDS) {
            second = 0;
            patterns = new SwarmPatterns(() -> AGENTS, this);
        }
        long nowMillis = START_MILLIS + 1_000L * (second + 1);
        for (Event event : seconds.get(second++)) {
            patterns.observe(nowMillis, event);
        }
        return seen;
    }

    @Override
    public void started(Pattern pattern) {
        seen++;
    }

    @Override
    public void ended(Pattern pattern) {}
}
