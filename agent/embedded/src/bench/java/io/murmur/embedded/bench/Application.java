package io.murmur.embedded.bench;

import io.murmur.embedded.EmbeddedAgent;
import io.murmur.program.Context;
import io.murmur.program.Program;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** The JVM that {@link Footprint} measures. Given a seed and a key, it runs an agent. Prints one figure a line. */
final class Application {
    private static final Duration SETTLE = Duration.ofSeconds(3);
    private static final int LATER_STARTS = 5;

    private Application() {}

    public static void main(String[] arguments) throws Exception {
        if (arguments.length == 0) {
            memory();
        } else {
            WithAgent.run(arguments[0], arguments[1]);
        }
    }

    /** A class of its own, so that the other JVM opens none of Murmur's jars. */
    private static final class WithAgent implements Program {
        @Override
        public void onStart(Context agent) {
            agent.watch("bench/");
            agent.report("load", 1);
            agent.every("write", Duration.ofSeconds(1));
        }

        @Override
        public void onTimer(Context agent, String name) {
            agent.put("bench/last", agent.id());
        }

        static void run(String seed, String key) throws Exception {
            long began = System.nanoTime();
            try (EmbeddedAgent agent = start(seed, key)) {
                print("first start, ms", (System.nanoTime() - began) / 1e6);
                while (!agent.health().ready()) {
                    LockSupport.parkNanos(10_000_000);
                }
                memory();
            }
            List<Long> nanos = new ArrayList<>();
            while (nanos.size() < LATER_STARTS) {
                began = System.nanoTime();
                try (EmbeddedAgent _ = start(seed, key)) {
                    nanos.add(System.nanoTime() - began);
                }
            }
            print("second start, ms", nanos.getFirst() / 1e6);
            nanos.sort(null);
            print("later starts, ms", nanos.get(LATER_STARTS / 2) / 1e6);
        }

        /** Returns once the program's {@code onStart} has run. */
        private static EmbeddedAgent start(String seed, String key) throws Exception {
            EmbeddedAgent agent = EmbeddedAgent.builder()
                    .name("measured")
                    .bind("127.0.0.1:0")
                    .seeds(seed)
                    .key(key)
                    .program(new WithAgent())
                    .start();
            agent.run(Context::name);
            return agent;
        }
    }

    private static void memory() throws IOException {
        idle(SETTLE);
        double resident = residentMegabytes();
        System.gc();
        idle(SETTLE.dividedBy(3)); // the collector returns memory in the background
        double collected = residentMegabytes();
        long live = 0;
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (pool.getName().equals("Metaspace")) {
                live += pool.getUsage().getUsed();
            } else if (pool.getType() == MemoryType.HEAP) {
                live += pool.getCollectionUsage().getUsed();
            }
        }
        print("resident, MB", resident);
        print("resident after a full collection, MB", collected);
        print("live heap and metaspace, MB", live / 1e6);
    }

    private static void idle(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        while (end - System.nanoTime() > 0) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }

    private static double residentMegabytes() throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc/self/status"))) {
            if (line.startsWith("VmRSS:")) {
                return Long.parseLong(line.substring(6, line.length() - 2).strip()) * 1_024 / 1e6;
            }
        }
        throw new IOException("/proc/self/status has no VmRSS");
    }

    private static void print(String figure, double value) {
        System.out.print(figure);
        System.out.print('\t');
        System.out.println(value);
    }
}
