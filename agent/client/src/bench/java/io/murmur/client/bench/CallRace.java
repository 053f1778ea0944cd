package io.murmur.client.bench;

import io.murmur.client.IncomingCall;
import io.murmur.client.MurmurClient;
import io.murmur.client.SwarmCalls;
import io.murmur.protocol.testing.Ports;
import io.nats.client.Connection;
import io.nats.client.Nats;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Measures calls between two installed agents: {@code LAUNCHER nats} beside request and reply across two routed NATS
 * servers, {@code LAUNCHER lossy} over a bad link, {@code LAUNCHER streams}, or {@code LAUNCHER cold|warm OTHER}
 * beside another build.
 */
public final class CallRace {
    private static final byte[] BODY = new byte[1_024];
    private static final int CALLERS = 64;
    private static final int WARM_UP_TURNS = 5;
    private static final int TURNS = 7;
    private static final Duration TURN = Duration.ofSeconds(3);
    private static final int COLD_TURNS = 5;
    private static final Duration COLD_TURN = Duration.ofSeconds(10);

    private CallRace() {}

    public static void main(String[] args) throws Exception {
        try (Processes processes =
                new Processes(Path.of(args[0]).toAbsolutePath().toString())) {
            if (args[1].equals("lossy")) {
                LossyLink.measure(processes);
            } else if (args[1].equals("streams")) {
                StreamDelay.measure(processes);
            } else if (args[1].equals("warm")) {
                try (Processes other =
                        new Processes(Path.of(args[2]).toAbsolutePath().toString())) {
                    race(List.of(murmur(processes), murmur(other)));
                }
            } else if (args[1].equals("cold")) {
                raceCold(List.of(args[0], args[2]));
            } else {
                race(List.of(murmur(processes), nats(processes)));
            }
        }
        System.exit(0);
    }

    private static Callable<byte[]> murmur(Processes processes) throws Exception {
        List<String> apis = processes.securePair();
        SwarmCalls calls = MurmurClient.at(apis.getFirst()).calls();
        processes.worker(apis.getLast());
        return () -> calls.call("echo", BODY).body().bytes();
    }

    private static Callable<byte[]> nats(Processes processes) throws Exception {
        String route = "nats://127.0.0.1:" + Ports.free();
        String[] urls = new String[2];
        for (int i = 0; i < urls.length; i++) {
            String port = Integer.toString(Ports.free());
            String own = i == 0 ? route : "nats://127.0.0.1:" + Ports.free();
            processes.start(
                    "nats-server",
                    "-a",
                    "127.0.0.1",
                    "-p",
                    port,
                    "--cluster_name=race",
                    "--cluster",
                    own,
                    "--routes",
                    route);
            String url = "nats://127.0.0.1:" + port;
            Processes.await(() -> {
                Nats.connect(url).close();
                return url;
            });
            urls[i] = url;
        }
        processes.worker(urls[1]);
        Connection nats = Nats.connect(urls[0]);
        return () -> Objects.requireNonNull(nats.request("echo", BODY, Duration.ofMinutes(1)))
                .getData();
    }

    private static void race(List<Callable<byte[]>> systems) throws Exception {
        for (Callable<byte[]> system : systems) {
            Processes.await(system);
        }
        double[][] micros = new double[2][TURNS];
        double[][] rates = new double[2][TURNS];
        for (int turn = -WARM_UP_TURNS; turn < TURNS; turn++) {
            int at = Math.max(0, turn);
            for (int i = 0; i < systems.size(); i++) {
                rates[i][at] = rate(systems.get(i), TURN);
                micros[i][at] = medianMicros(systems.get(i));
            }
            print("turn " + turn, micros[0][at], micros[1][at], rates[0][at], rates[1][at]);
        }
        print("medians", median(micros[0]), median(micros[1]), median(rates[0]), median(rates[1]));
    }

    /** Callers and worker run in this JVM, which the first turn warms up, so that only the agents are cold. */
    private static void raceCold(List<String> launchers) throws Exception {
        double[][] rates = new double[2][COLD_TURNS];
        for (int turn = -1; turn < COLD_TURNS; turn++) {
            for (int i = 0; i < launchers.size(); i++) {
                rates[i][Math.max(0, turn)] = coldRate(launchers.get(i));
            }
        }
        double rate = median(rates[0]);
        double other = median(rates[1]);
        System.out.printf("medians: %.0f and %.0f calls a second (%.2f)%n", rate, other, rate / other);
    }

    private static double coldRate(String launcher) throws Exception {
        try (Processes processes =
                new Processes(Path.of(launcher).toAbsolutePath().toString())) {
            List<String> apis = processes.securePair();
            MurmurClient caller = MurmurClient.at(apis.getFirst());
            MurmurClient callee = MurmurClient.at(apis.getLast());
            try (var _ = callee.calls().serve("echo", Map.of(), CALLERS, IncomingCall::body)) {
                Callable<byte[]> call =
                        () -> caller.calls().call("echo", BODY).body().bytes();
                Processes.await(call);
                return rate(call, COLD_TURN);
            }
        }
    }

    private static void print(String title, double micros, double natsMicros, double rate, double natsRate) {
        System.out.printf(
                "%s: one caller %.0f and %.0f us (%.2f); %d callers %.0f and %.0f a second (%.2f)%n",
                title, micros, natsMicros, micros / natsMicros, CALLERS, rate, natsRate, rate / natsRate);
    }

    private static double medianMicros(Callable<byte[]> call) throws Exception {
        double[] micros = new double[3_000];
        for (int i = 0; i < micros.length; i++) {
            long startNanos = System.nanoTime();
            call.call();
            micros[i] = (System.nanoTime() - startNanos) / 1e3;
        }
        return median(micros);
    }

    private static double rate(Callable<byte[]> call, Duration turn) throws Exception {
        long endNanos = System.nanoTime() + turn.toNanos();
        Callable<Integer> caller = () -> {
            int calls = 0;
            while (System.nanoTime() < endNanos) {
                calls += call.call().length == BODY.length ? 1 : 0;
            }
            return calls;
        };
        try (ExecutorService threads = Executors.newFixedThreadPool(CALLERS)) {
            double calls = 0;
            for (Future<Integer> result : threads.invokeAll(Collections.nCopies(CALLERS, caller))) {
                calls += result.get();
            }
            return calls / turn.toSeconds();
        }
    }

    static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }
}
