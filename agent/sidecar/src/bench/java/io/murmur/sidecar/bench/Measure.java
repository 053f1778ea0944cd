package io.murmur.sidecar.bench;

import io.murmur.config.Config.Signatures;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.api.http.PageFrames;
import io.murmur.sidecar.api.http.PageLoad;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.trust.pair.GreetingCost;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/**
 * Runs the benchmarks of docs/reference/benchmarks.md: {@code join N}, {@code update N}, {@code death N}, {@code load N
 * SECONDS}, {@code rate N PER_SECOND SECONDS none|ed25519|batch}, {@code idle N SECONDS}, {@code leader N},
 * {@code stall N PER_SECOND SECONDS}, {@code services N}, {@code dns INSTANCES}, {@code lookups INSTANCES SECONDS}, {@code counter N SECONDS}, {@code choose N}, {@code page N
 * SECONDS}, {@code page-load N RUNS}, {@code unused N OTHER_CHECKOUT}, {@code greeting N}, {@code jmh REGEX}.
 */
public final class Measure {
    private static final Random RANDOM = new Random(7);

    private Measure() {}

    public static void main(String[] args) throws Exception {
        if (args[0].equals("jmh")) {
            org.openjdk.jmh.Main.main(new String[] {args[1]});
            return;
        }
        int agents = Integer.parseInt(args[1]);
        switch (args[0]) {
            case "join" -> join(agents, 10);
            case "update" -> update(agents, 30);
            case "death" -> death(agents, 10);
            case "load" -> load(agents, Integer.parseInt(args[2]));
            case "rate" ->
                new Rate(Integer.parseInt(args[2]), Integer.parseInt(args[3]))
                        .measure(agents, args[4].toUpperCase(Locale.ROOT));
            case "leader" -> new Failover(agents).measure(12);
            case "stall" -> new Stall(Integer.parseInt(args[2]), Integer.parseInt(args[3])).measure(agents);
            case "services" -> new Discovery().measure(agents, 10);
            case "dns" -> new DnsRace(agents).measure();
            case "lookups" -> LookupRace.measure(agents, Integer.parseInt(args[2]));
            case "counter" -> CounterRace.measure(agents, Integer.parseInt(args[2]));
            case "greeting" -> GreetingCost.measure(agents);
            case "choose" -> Choosing.measure(agents);
            case "page" -> PageFrames.measure(agents, Integer.parseInt(args[2]));
            case "page-load" -> PageLoad.measure(agents, Integer.parseInt(args[2]));
            case "unused" -> IdleFootprint.compare(agents, Path.of(args[2]));
            case "idle" -> idle(agents, Integer.parseInt(args[2]));
            default -> throw new IllegalArgumentException("unknown benchmark: " + args[0]);
        }
        System.exit(0);
    }

    /** Starts all agents at once, and measures the time from the last start to full membership. */
    private static void join(int agents, int runs) throws InterruptedException {
        Millis times = new Millis();
        for (int run = 0; run < runs; run++) {
            try (Swarm swarm = new Swarm(agents, Signatures.ED25519)) {
                swarm.start(i -> List.of());
                long up = System.nanoTime();
                boolean complete = Swarm.await(30 * Swarm.SECOND, swarm::complete);
                times.add(System.nanoTime() - up);
                System.out.printf("join: run %d %s%n", run, complete ? "complete" : "INCOMPLETE");
            }
        }
        System.out.printf("join: %d agents, all know all after the last is up: %s%n", agents, times);
    }

    /** Measures how long one write takes to reach every agent of an idle swarm. */
    private static void update(int agents, int writes) throws InterruptedException {
        Millis times = new Millis();
        try (Swarm swarm = Swarm.quiet(agents, Signatures.ED25519, i -> List.of())) {
            for (int i = 0; i < writes; i++) {
                Swarm.pause(3 * Swarm.SECOND + RANDOM.nextInt(1_500) * 1_000_000L);
                byte[] key = ("key-" + i).getBytes(StandardCharsets.UTF_8);
                Hash hash = Scope.SWARM.position(key, new Hasher());
                long start = System.nanoTime();
                swarm.nodes()
                        .get(RANDOM.nextInt(agents))
                        .put(key, new byte[56], Scope.SWARM)
                        .join();
                boolean all = Swarm.await(
                        30 * Swarm.SECOND,
                        () -> swarm.nodes().stream()
                                .allMatch(node -> node.view().find(Scope.SWARM, hash) != null));
                times.add(System.nanoTime() - start);
                if (!all) {
                    System.out.println("update: LOST");
                }
            }
        }
        System.out.printf("update: %d agents, one update on all: %s%n", agents, times);
    }

    /** Kills an agent, and measures the time until all others declare it dead. */
    private static void death(int agents, int runs) throws InterruptedException {
        Millis times = new Millis();
        for (int run = 0; run < runs; run++) {
            Counts counts = new Counts();
            try (Swarm swarm = Swarm.quiet(agents, Signatures.ED25519, i -> List.of(counts))) {
                // a new member has longer to refute a suspicion
                Swarm.pause(30 * Swarm.SECOND + RANDOM.nextInt(1_000) * 1_000_000L);
                Node victim = swarm.nodes().get(RANDOM.nextInt(agents));
                long start = System.nanoTime();
                victim.kill();
                boolean dead = Swarm.await(
                        60 * Swarm.SECOND,
                        () -> swarm.declaredDead(victim.self().id()));
                times.add(System.nanoTime() - start);
                System.out.printf(
                        "death: run %d %s, others declared dead: %d%n",
                        run, dead ? "dead" : "NOT DEAD", counts.declaredDead().size() - 1);
            }
        }
        System.out.printf("death: %d agents, dead on all: %s%n", agents, times);
    }

    /** Saturates every core, and counts the live agents that are declared dead. */
    private static void load(int agents, int seconds) throws InterruptedException {
        Counts counts = new Counts();
        try (Swarm swarm = Swarm.quiet(agents, Signatures.ED25519, i -> List.of(counts))) {
            List<Thread> burners = new ArrayList<>();
            for (int i = 0; i < 2 * Runtime.getRuntime().availableProcessors(); i++) {
                burners.add(Thread.ofPlatform().daemon().start(() -> {
                    double sum = 1;
                    while (!Thread.currentThread().isInterrupted() && sum > 0) {
                        sum = Math.sqrt(sum + 1);
                    }
                }));
            }
            counts.load(); // starts the measurement interval
            Swarm.pause(seconds * Swarm.SECOND);
            double busy = counts.load();
            burners.forEach(Thread::interrupt);
            System.out.printf(
                    Locale.ROOT,
                    "load: %d agents, %d s with the machine %.0f %% busy: %d suspicions, live agents declared dead: %d%n",
                    swarm.nodes().size(),
                    seconds,
                    100 * busy,
                    counts.suspicions(),
                    counts.declaredDead().size());
        }
    }

    /** Measures the traffic and CPU use of an idle agent. */
    private static void idle(int agents, int seconds) throws InterruptedException {
        Counts counts = new Counts();
        try (Swarm swarm = Swarm.quiet(agents, Signatures.ED25519, i -> List.of(counts))) {
            Swarm.pause(20 * Swarm.SECOND);
            long datagrams = counts.datagrams();
            long bytes = counts.bytes();
            long cpu = counts.cpuNanos();
            long start = System.nanoTime();
            Swarm.pause(seconds * Swarm.SECOND);
            double elapsed = (System.nanoTime() - start) / 1e9;
            System.out.printf(
                    Locale.ROOT,
                    "idle: %d agents, each %.2f datagrams/s, %.0f B/s with IP and UDP headers, %.3f %% of a core%n",
                    swarm.nodes().size(),
                    (counts.datagrams() - datagrams) / elapsed / agents,
                    (counts.bytes() - bytes) / elapsed / agents,
                    (counts.cpuNanos() - cpu) / 1e7 / elapsed / agents);
        }
    }
}
