package io.murmur.sidecar.bench;

import io.murmur.config.ConfigReader;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Compares the footprint of idle agents in this build and another. Each build runs {@link #main} in its own JVM, so
 * that method may use only what both builds have. It avoids {@code TestSwarm}, whose YAML mapper would add to the
 * measured memory.
 */
public final class IdleFootprint {
    private static final int SECONDS = 60;

    private IdleFootprint() {}

    /** @param checkout the checkout in which the other build was packaged */
    static void compare(int agents, Path checkout) throws IOException, InterruptedException {
        List<Process> both = List.of(
                launch("this", Path.of("target"), agents),
                launch("other", checkout.resolve("agent/sidecar/target"), agents));
        for (Process build : both) {
            build.waitFor();
        }
    }

    private static Process launch(String name, Path target, int agents) throws IOException {
        String classes = String.join(File.pathSeparator, target + "/classes", target + "/lib/*", "target/test-classes");
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:MarkSweepDeadRatio=0",
                        "-XX:-UseTLAB",
                        "-XX:+UseCompactObjectHeaders",
                        "-Djdk.reflect.useNativeAccessorOnly=true",
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-cp",
                        classes,
                        IdleFootprint.class.getName(),
                        name,
                        Integer.toString(agents))
                .inheritIO()
                .start();
    }

    /**
     * Measures the memory of one agent, then the traffic of several. The arguments are the build's name and the number
     * of agents.
     */
    public static void main(String[] args) throws Exception {
        int agents = Integer.parseInt(args[1]);
        Keyring keyring = Keyring.of("bench", List.of(Keyring.generate(new SecureRandom())));
        Counts counts = new Counts();
        Sidecar first = start("", keyring, counts);
        Swarm.pause(25 * Swarm.SECOND);
        printMemory(args[0]);
        for (int i = 1; i < agents; i++) {
            start("127.0.0.1:" + first.node().self().address().port(), keyring, counts);
        }
        Swarm.pause(30 * Swarm.SECOND);
        long datagrams = counts.datagrams();
        long bytes = counts.bytes();
        Swarm.pause(SECONDS * Swarm.SECOND);
        double agentSeconds = (double) agents * SECONDS;
        System.out.println(String.format(
                Locale.ROOT,
                "unused: %s build, each agent %.2f datagrams/s, %.0f B/s",
                args[0],
                (counts.datagrams() - datagrams) / agentSeconds,
                (counts.bytes() - bytes) / agentSeconds));
        System.exit(0);
    }

    private static Sidecar start(String seed, Keyring keyring, Counts counts) throws Exception {
        String yaml = "{agent: {bind: '127.0.0.1:0', join: [%s]}, api: {bind: '127.0.0.1:0'}}".formatted(seed);
        return Sidecar.start(ConfigReader.read("bench", yaml, Map.of()), keyring, "bench", List.of(counts));
    }

    private static void printMemory(String build) {
        System.gc();
        long heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        long classes = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals("Metaspace"))
                .mapToLong(pool -> pool.getUsage().getUsed())
                .sum();
        System.out.println("unused: %s build, live heap %d KB, classes %d KB, threads %d"
                .formatted(
                        build,
                        heap / 1_000,
                        classes / 1_000,
                        ManagementFactory.getThreadMXBean().getThreadCount()));
    }
}
