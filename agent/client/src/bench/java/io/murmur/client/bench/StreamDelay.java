package io.murmur.client.bench;

import io.murmur.client.MurmurClient;
import io.murmur.client.SwarmCalls;
import io.murmur.client.common.Value;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Measures how late the parts of many streams arrive, beside one stream whose reader has stalled. */
final class StreamDelay {
    private static final int STREAMS = 100;
    private static final int PARTS = 500;
    private static final long INTERVAL_NANOS = 20_000_000;
    private static final int TURNS = 4;

    private StreamDelay() {}

    static void measure(Processes processes) throws Exception {
        List<String> apis = processes.securePair();
        SwarmCalls caller = MurmurClient.at(apis.getFirst()).calls().waiting().withTimeout(Duration.ofHours(1));
        SwarmCalls callee = MurmurClient.at(apis.getLast()).calls();
        AtomicLong flooded = new AtomicLong();
        try (var _ = callee.serveStream("ticks", Map.of(), STREAMS, (_, parts) -> tick(parts));
                var _ = callee.serveStream("flood", Map.of(), 1, (_, parts) -> flood(parts, flooded));
                var _ = caller.stream("flood", "");
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Callable<long[]> reader = () -> {
                try (Stream<Value> parts = caller.stream("ticks", "")) {
                    return parts.mapToLong(part -> System.nanoTime() - Long.parseLong(part.text()))
                            .toArray();
                }
            };
            for (int turn = 0; turn < TURNS; turn++) {
                long[] late = threads.invokeAll(Collections.nCopies(STREAMS, reader)).stream()
                        .flatMapToLong(stream -> Arrays.stream(stream.resultNow()))
                        .sorted()
                        .toArray();
                System.out.printf(
                        "%d parts: median %.1f ms, 99th percentile %.1f ms; the stalled stream holds %d KiB%n",
                        late.length, late[late.length / 2] / 1e6, late[late.length * 99 / 100] / 1e6, flooded.get());
            }
        }
    }

    /** Each part is the time at which it is due, so a worker that is held up counts as late. */
    private static void tick(SwarmCalls.Parts parts) throws InterruptedException {
        long dueNanos = System.nanoTime() + ThreadLocalRandom.current().nextLong(INTERVAL_NANOS);
        for (int part = 0; part < PARTS; part++) {
            Thread.sleep(Duration.ofNanos(dueNanos - System.nanoTime()));
            parts.send(Value.of(Long.toString(dueNanos)));
            dueNanos += INTERVAL_NANOS;
        }
    }

    private static void flood(SwarmCalls.Parts parts, AtomicLong count) throws InterruptedException {
        while (true) {
            parts.send(Value.of(new byte[1_024]));
            count.incrementAndGet();
        }
    }
}
