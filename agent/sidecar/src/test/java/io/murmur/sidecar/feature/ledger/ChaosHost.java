package io.murmur.sidecar.feature.ledger;

import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.ProcessSwarm;
import io.murmur.sidecar.testing.Program;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An agent with its own network namespace, small disk and wall clock. The machine's network and clock are not affected.
 */
final class ChaosHost implements AutoCloseable {
    static final List<String> NAMES = List.of("ada", "ben", "cleo", "dan", "eve");

    /** The namespace of the bridge that connects the hosts. */
    static final String HUB = "murmur-" + ProcessHandle.current().pid();

    private static final int PAGE_BYTES = 4096;

    private final Path folder;
    private final String name;
    private final String namespace;
    private final Path disk;
    private final Path clock;
    private final Map<String, String> environment = new HashMap<>();
    private @Nullable Program agent;

    ChaosHost(Path folder, String name, String key, Path faketime) throws IOException {
        this.folder = folder;
        this.name = name;
        this.namespace = HUB + "-" + name;
        this.disk = Files.createDirectory(folder.resolve(name));
        this.clock = folder.resolve(name + ".clock");
        environment.putAll(Map.of(
                "MURMUR_SECURITY_KEYS",
                key,
                "LD_PRELOAD",
                faketime.toString(),
                "FAKETIME_TIMESTAMP_FILE",
                clock.toString(),
                "FAKETIME_CACHE_DURATION",
                "1",
                "FAKETIME_DONT_FAKE_MONOTONIC",
                "1",
                "FAKETIME_FORCE_MONOTONIC_FIX",
                "0",
                "NO_FAKE_STAT",
                "1"));
        // Snapshots and replacements happen early, so that short faults overlap them.
        Files.writeString(folder.resolve(name + ".yaml"), """
                agent: {name: %s, bind: "%s:17946", join: ["%s:17946", "%s:17946"]}
                api: {enabled: false, socket: "%s"}
                store: {dataDir: "%s/data"}
                ledger: {bind: "%s:17948", founders: %s, shards: 3, snapshotEntries: 100, replaceAfter: 10s}
                """.formatted(
                        name, address(name), address("ada"), address("ben"), socket(), disk, address(name), NAMES));
        stepClock(0);
    }

    private static String address(String name) {
        return "10.77.0." + (NAMES.indexOf(name) + 1);
    }

    static void ip(String words) throws IOException {
        GoClients.run(("ip " + words).split(" ", -1));
    }

    void build() throws IOException {
        ip("netns add " + namespace);
        GoClients.run("mount", "-t", "tmpfs", "-o", "size=96m", "murmur", disk.toString());
        ip("-n " + HUB + " link add name " + name + " up master hub type veth peer name eth0 netns " + namespace);
        ip("-n " + namespace + " address add " + address(name) + "/24 dev eth0");
        ip("-n " + namespace + " link set eth0 up");
        ip("-n " + namespace + " link set lo up");
    }

    String name() {
        return name;
    }

    String socket() {
        return folder.resolve(name + ".sock").toString();
    }

    Program agent() {
        return Objects.requireNonNull(agent);
    }

    void start() throws IOException {
        List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", namespace));
        command.addAll(ProcessSwarm.command());
        command.replaceAll(word -> word.startsWith("-Xmx") ? "-Xmx256m" : word);
        command.add("--config=" + name + ".yaml");
        agent = Program.start(name, folder, command, environment);
    }

    CommandRun status() {
        return ledger("status", "--json");
    }

    /** Runs a subcommand of {@code murmur ledger} against this agent. */
    CommandRun ledger(String... words) {
        List<String> command = new ArrayList<>(List.of("ledger"));
        command.addAll(List.of(words));
        command.add("--api=unix:" + socket());
        return CommandRun.of(command.toArray(String[]::new));
    }

    /** Flips a bit, zeroes a page, truncates or deletes one file of a replica. The agent must be stopped. */
    void damage(Random random) throws IOException {
        // Small files would otherwise get most of the damage.
        String prefix = random.nextBoolean() ? "log_" : "";
        List<Path> files;
        try (Stream<Path> all = Files.walk(disk.resolve("data/ledger/shards"))) {
            files = all.filter(
                            file -> Files.isRegularFile(file) && file.toFile().length() > 0)
                    .filter(file -> !file.endsWith("in_use.lock"))
                    .filter(file -> file.getFileName().toString().startsWith(prefix))
                    .sorted()
                    .toList();
        }
        if (files.isEmpty()) {
            damage(random); // A replica has no log right after it has installed a snapshot.
            return;
        }
        Path file = files.get(random.nextInt(files.size()));
        byte[] bytes = Files.readAllBytes(file);
        int used = bytes.length;
        while (used > 1 && bytes[used - 1] == 0) {
            used--; // An open segment ends in preallocated zeros.
        }
        int at = random.nextInt(used);
        int kind = random.nextInt(4);
        System.out.println("damage of kind " + kind + " at byte " + at + " of " + file);
        switch (kind) {
            case 0 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
            case 1 ->
                Arrays.fill(bytes, at & -PAGE_BYTES, Math.min(bytes.length, (at & -PAGE_BYTES) + PAGE_BYTES), (byte) 0);
            case 2 -> bytes = Arrays.copyOf(bytes, at);
            default -> {
                Files.delete(file);
                return;
            }
        }
        Files.write(file, bytes);
    }

    void signal(String signal) throws IOException {
        GoClients.run("kill", "-" + signal, Long.toString(agent().pid()));
    }

    /** Drops all packets from another host. */
    void dropFrom(ChaosHost other) throws IOException {
        ip("netns exec " + namespace
                + " nft add table ip cut ; add chain ip cut heard { type filter hook input priority 0 ; } ;"
                + " add rule ip cut heard ip saddr " + address(other.name) + " drop");
    }

    /** Resets the host's TCP connections at random, until the result is closed. */
    AutoCloseable resetConnections() throws IOException {
        ip("netns exec " + namespace
                + " nft add table ip broken ; add chain ip broken heard { type filter hook input priority 0 ; } ;"
                + " add rule ip broken heard ip protocol tcp numgen random mod 20 == 0 reject with tcp reset");
        return this::clearFirewall;
    }

    void clearFirewall() throws IOException {
        ip("netns exec " + namespace + " nft flush ruleset");
    }

    void fillDisk() throws IOException {
        byte[] block = new byte[1 << 20];
        try (OutputStream ballast = Files.newOutputStream(disk.resolve("ballast"))) {
            for (int i = 0; i <= 96; i++) {
                ballast.write(block);
            }
        } catch (IOException full) {
            return;
        }
        throw new AssertionError("the disk does not fill");
    }

    void freeDisk() throws IOException {
        Files.delete(disk.resolve("ballast"));
    }

    void stepClock(int seconds) throws IOException {
        Path next = Files.writeString(folder.resolve("next.clock"), String.format(Locale.ROOT, "%+d%n", seconds));
        Files.move(next, clock, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() throws IOException {
        if (agent != null) {
            agent.close();
        }
        ip("netns delete " + namespace);
        GoClients.run("umount", "--lazy", disk.toString());
    }
}
