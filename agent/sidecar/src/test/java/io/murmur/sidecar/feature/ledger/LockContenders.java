package io.murmur.sidecar.feature.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.sidecar.testing.ProcessSwarm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps two {@code murmur lock} processes competing for one lock. A file lock (flock) detects any overlap. */
final class LockContenders implements AutoCloseable {
    /** Runs until its input is closed, and takes a short time to stop after a signal. */
    private static final String COMMAND = """
            exec 9>>exclusive
            flock -n 9 || echo "$MURMUR_LOCK_TOKEN" >>overlaps
            trap 'sleep 0.3; exit' TERM
            echo "$MURMUR_LOCK_TOKEN $0" >>runs
            read line
            """;

    private record Contender(ChaosHost host, Process process) {}

    private final Path folder;
    private final Map<String, Contender> running = new HashMap<>();
    private int started;

    LockContenders(Path folder) throws IOException {
        this.folder = folder;
        Files.createFile(folder.resolve("runs"));
    }

    /** Replaces the processes that have exited, rotating through the agents. */
    void refill(List<ChaosHost> hosts) throws IOException {
        running.values().removeIf(contender -> !contender.process.isAlive());
        while (running.size() < 2) {
            ChaosHost host = hosts.get(started % hosts.size());
            String id = Integer.toString(started++);
            List<String> command = ProcessSwarm.murmur();
            command.addAll(List.of("lock", "--api=unix:" + host.socket(), "--ttl=4s", "command", "--"));
            command.addAll(List.of("sh", "-c", COMMAND, id));
            Process process = new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            folder.resolve("lock.log").toFile()))
                    .start();
            running.put(id, new Contender(host, process));
        }
    }

    Optional<ChaosHost> hostOfHolder() throws IOException {
        return holder().map(Contender::host);
    }

    /** Lets the running command exit, so that the next one acquires the lock. */
    void release() throws IOException {
        Optional<Contender> holder = holder();
        if (holder.isPresent()) {
            holder.get().process.getOutputStream().close();
        }
    }

    private Optional<Contender> holder() throws IOException {
        List<String> runs = runs();
        return Optional.ofNullable(
                runs.isEmpty() ? null : running.get(runs.getLast().split(" ", -1)[1]));
    }

    /** Asserts that no two commands overlapped and that their tokens increased. Returns how many have run. */
    int check() throws IOException {
        assertFalse(Files.exists(folder.resolve("overlaps")), "two commands have run at once: see " + folder);
        List<Long> tokens =
                runs().stream().map(run -> Long.valueOf(run.split(" ", -1)[0])).toList();
        assertEquals(tokens.stream().sorted().distinct().toList(), tokens);
        return tokens.size();
    }

    private List<String> runs() throws IOException {
        return Files.readAllLines(folder.resolve("runs"));
    }

    /** Also closes the commands' input, which makes them exit. */
    @Override
    public void close() {
        running.values().forEach(contender -> contender.process.destroyForcibly());
    }
}
