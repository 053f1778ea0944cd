package io.murmur.client.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.management.OperatingSystemMXBean;
import io.murmur.client.IncomingCall;
import io.murmur.client.MurmurClient;
import io.murmur.client.SwarmEntry;
import io.murmur.client.lock.HeldLock;
import io.nats.client.Connection;
import io.nats.client.KeyValue;
import io.nats.client.Message;
import io.nats.client.Nats;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The Java driver of {@code murmur measure breadth}, which runs this source file. Its job, its input and its workloads
 * are those of {@code driver.py} and {@code workloads.py} there.
 */
public final class Workloads {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int WORKERS = 128;

    private final JsonNode job;
    private final String name;
    private final String prefix;
    private final List<String> keys;
    private final int valueBytes;
    private final Random random;
    private final byte[] body;

    /** Throws unless its result is right. It is repeated, with ascending numbers from 0. */
    private interface Operation {
        void run(long number) throws Exception;
    }

    private interface Write {
        void put(String key, byte[] value) throws Exception;
    }

    private interface Read {
        byte[] get(String key) throws Exception;
    }

    private Workloads(JsonNode job) {
        this.job = job;
        name = job.path("name").asText();
        prefix = job.at("/data/prefix").asText() + "/";
        keys = IntStream.range(0, job.at("/data/keys").asInt())
                .mapToObj(number -> "%s%08d".formatted(prefix, number))
                .toList();
        valueBytes = job.at("/data/value_bytes").asInt();
        random = new Random(job.path("seed").asLong());
        body = new byte[job.at("/data/call_bytes").asInt()];
        random.nextBytes(body);
    }

    public static void main(String[] args) {
        try {
            new Workloads(new ObjectMapper().readTree(args[0])).drive();
        } catch (Exception e) {
            System.err.println(e);
            System.exit(1);
        }
        System.exit(0);
    }

    private void drive() throws Exception {
        String workload = job.path("workload").asText();
        String url = job.path("urls").path(workload.equals("serve") ? 1 : 0).asText();
        Operation operation = url.startsWith("nats:") ? nats(workload, url) : murmur(workload, url);
        int callers = job.path("callers").asInt();
        ExecutorService threads = Executors.newFixedThreadPool(callers);
        var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        for (String line = IO.readln(); line != null; line = IO.readln()) {
            if (line.equals("cpu")) {
                IO.println(system.getProcessCpuTime() / 1e9);
                continue;
            }
            long startNanos = System.nanoTime();
            double limitNanos = 1e9 * Double.parseDouble(line);
            Callable<Long> caller = () -> {
                long done = 0;
                do {
                    operation.run(done++);
                } while (System.nanoTime() - startNanos < limitNanos);
                return done;
            };
            long done = 0;
            for (Future<Long> result : threads.invokeAll(Collections.nCopies(callers, caller))) {
                done += result.get();
            }
            IO.println(done + " " + (System.nanoTime() - startNanos) / 1e9);
        }
    }

    private Operation murmur(String workload, String url) throws Exception {
        MurmurClient murmur = MurmurClient.at(url);
        Read entry = key -> murmur.entries().get(key).orElseThrow().bytes();
        Read ledger = key -> murmur.ledger().get(key).orElseThrow().value().bytes();
        Function<String, List<String>> list =
                start -> murmur.entries().list(start).map(SwarmEntry::key).toList();
        AtomicLong total = new AtomicLong();
        return switch (workload) {
            case "get" -> get(entry);
            case "put" -> put(murmur.entries()::put, entry);
            case "list_10" ->
                _ -> {
                    int first = 10 * random.nextInt(keys.size() / 10);
                    String ten = keys.get(first).substring(0, keys.get(first).length() - 1);
                    expect(list.apply(ten), keys.subList(first, first + 10));
                };
            case "list_all" -> _ -> expect(list.apply(prefix), keys);
            case "counter" -> _ -> expect(murmur.values().counter(name).add(1), total.incrementAndGet());
            case "ledger_get" -> {
                murmur.ledger().put(name, value(name));
                yield _ -> expect(ledger.get(name), value(name));
            }
            case "ledger_put" -> put(murmur.ledger()::put, ledger);
            case "lock" ->
                _ -> {
                    try (HeldLock lock = murmur.locks().acquire(name)) {
                        lock.check();
                    }
                };
            case "call" -> {
                var calls = murmur.calls();
                yield call(() -> calls.call(name, body).body().bytes());
            }
            case "serve" -> {
                murmur.calls().serve(name, Map.of(), WORKERS, IncomingCall::body);
                yield _ -> Thread.sleep(50);
            }
            default -> throw new IllegalArgumentException("there is no workload " + workload);
        };
    }

    private Operation nats(String workload, String url) throws Exception {
        Connection nats = Nats.connect(url);
        return switch (workload) {
            case "get", "put" -> {
                KeyValue bucket = nats.keyValue("keys");
                Read read = key -> Objects.requireNonNull(bucket.get(key).getValue());
                yield workload.equals("get") ? get(read) : put(bucket::put, read);
            }
            case "call" -> {
                Callable<Message> request = () -> Objects.requireNonNull(nats.request(name, body, PATIENCE));
                yield call(() -> request.call().getData());
            }
            case "serve" -> {
                nats.createDispatcher(request -> nats.publish(request.getReplyTo(), request.getData()))
                        .subscribe(name, "workers");
                yield _ -> Thread.sleep(50);
            }
            default -> throw new IllegalArgumentException("there is no workload " + workload);
        };
    }

    private Operation get(Read read) {
        return _ -> {
            String key = keys.get(random.nextInt(keys.size()));
            expect(read.get(key), value(key));
        };
    }

    private Operation put(Write write, Read read) {
        return number -> {
            String key = name + "/" + number % 100;
            byte[] value = value(Long.toString(random.nextLong()));
            write.put(key, value);
            if (number % 100 == 0) {
                expect(read.get(key), value);
            }
        };
    }

    /** Waits until the worker is known. */
    private Operation call(Callable<byte[]> call) throws Exception {
        long startNanos = System.nanoTime();
        while (true) {
            try {
                call.call();
                return _ -> expect(call.call(), body);
            } catch (RuntimeException e) {
                if (System.nanoTime() - startNanos > PATIENCE.toNanos()) {
                    throw e;
                }
                Thread.sleep(100);
            }
        }
    }

    private byte[] value(String key) {
        return (key + ".".repeat(valueBytes - key.length())).getBytes(UTF_8);
    }

    private static void expect(Object actual, Object expected) {
        if (!Objects.deepEquals(actual, expected)) {
            throw new IllegalStateException("an operation had a wrong result");
        }
    }
}
