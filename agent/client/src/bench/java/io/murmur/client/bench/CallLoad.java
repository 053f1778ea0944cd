package io.murmur.client.bench;

import io.murmur.client.IncomingCall;
import io.murmur.client.MurmurClient;
import io.murmur.client.SwarmCalls;
import io.nats.client.Connection;
import io.nats.client.Nats;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/**
 * The callers and workers of {@code murmur measure calls}, which runs this source file. It outlives the agents, so that
 * warm clients can meet cold ones.
 *
 * <p>A line of input is {@code CALLER_URL WORKER_URL CALLERS CALLS MILLIS}, for a load that ends at either limit. The
 * response is {@code SUCCESSES FAILURES SECONDS MEDIAN_MICROS}. An empty line disconnects from all servers.
 */
public final class CallLoad {
    private static final byte[] BODY = new byte[1_024];
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int WORKERS = 128;

    private CallLoad() {}

    private record Echo(Callable<?> call, AutoCloseable worker) {}

    public static void main(String[] args) throws Exception {
        Map<String, Echo> echoes = new HashMap<>();
        for (String line = IO.readln(); line != null; line = IO.readln()) {
            if (line.isEmpty()) {
                for (Echo echo : echoes.values()) {
                    echo.worker().close();
                }
                echoes.clear();
                IO.println("0");
                continue;
            }
            String[] words = line.split(" ", -1);
            Echo echo = echoes.get(words[0]);
            if (echo == null) {
                echo = words[0].startsWith("nats:") ? nats(words[0], words[1]) : murmur(words[0], words[1]);
                echoes.put(words[0], echo);
            }
            Duration limit = Duration.ofMillis(Long.parseLong(words[4]));
            IO.println(load(echo.call(), Integer.parseInt(words[2]), Long.parseLong(words[3]), limit));
        }
        System.exit(0);
    }

    private static Echo murmur(String caller, String worker) {
        SwarmCalls calls = MurmurClient.at(caller).calls();
        return new Echo(
                () -> calls.call("echo", BODY).body().bytes(),
                MurmurClient.at(worker).calls().serve("echo", Map.of(), WORKERS, IncomingCall::body));
    }

    private static Echo nats(String caller, String worker) throws Exception {
        Connection calling = Nats.connect(caller);
        Connection serving = Nats.connect(worker);
        serving.createDispatcher(request -> serving.publish(request.getReplyTo(), request.getData()))
                .subscribe("echo", "workers");
        return new Echo(() -> Objects.requireNonNull(calling.request("echo", BODY, TIMEOUT)), () -> {
            calling.close();
            serving.close();
        });
    }

    private static String load(Callable<?> call, int callers, long calls, Duration limit) throws Exception {
        AtomicLong left = new AtomicLong(calls);
        AtomicLong failures = new AtomicLong();
        long startNanos = System.nanoTime();
        Callable<LongStream> caller = () -> {
            LongStream.Builder latencies = LongStream.builder();
            while (System.nanoTime() - startNanos < limit.toNanos() && left.getAndDecrement() > 0) {
                long sentNanos = System.nanoTime();
                try {
                    call.call();
                    latencies.add(System.nanoTime() - sentNanos);
                } catch (RuntimeException e) {
                    if (failures.getAndIncrement() == 0) {
                        System.err.println(e);
                    }
                }
            }
            return latencies.build();
        };
        try (ExecutorService threads = Executors.newFixedThreadPool(callers)) {
            var results = threads.invokeAll(Collections.nCopies(callers, caller));
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            long[] nanos =
                    results.stream().flatMapToLong(Future::resultNow).sorted().toArray();
            double medianMicros = nanos.length == 0 ? 0 : nanos[nanos.length / 2] / 1e3;
            return nanos.length + " " + failures + " " + seconds + " " + medianMicros;
        }
    }
}
