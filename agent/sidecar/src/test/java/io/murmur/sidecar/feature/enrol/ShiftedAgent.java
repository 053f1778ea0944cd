package io.murmur.sidecar.feature.enrol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.ProcessSwarm;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.SwarmFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An agent in its own process, whose wall clock libfaketime shifts. */
final class ShiftedAgent implements AutoCloseable {
    private static final Path FAKETIME =
            Path.of(System.getProperty("faketime", "/usr/lib/x86_64-linux-gnu/faketime/libfaketime.so.1"));

    final String name;
    private final Path folder;
    private final List<Integer> ports = Ports.free(2);
    private @Nullable Program process;
    private int day;

    ShiftedAgent(Path folder, String name) throws IOException {
        assumeTrue(Files.exists(FAKETIME), "skipped: there is no " + FAKETIME + "; -Dfaketime names libfaketime");
        this.folder = folder;
        this.name = name;
        setDay(0);
    }

    /** Runs {@code init} or {@code join} on the real clock, and returns its output. */
    String setUp(String... words) {
        Stream<String> options = Stream.of(
                "--no-start",
                "--name=" + name,
                "--dir=" + folder.resolve(name),
                "--bind=127.0.0.1:" + ports.getFirst(),
                "--api=127.0.0.1:" + ports.getLast());
        return CommandRun.succeed(Stream.concat(Stream.of(words), options).toArray(String[]::new));
    }

    /** The agent sees the change within a second. */
    void setDay(int next) throws IOException {
        day = next;
        Path draft = Files.writeString(folder.resolve("next.clock"), String.format(Locale.ROOT, "%+dd%n", next));
        Files.move(draft, folder.resolve(name + ".clock"), StandardCopyOption.ATOMIC_MOVE);
    }

    long millis() {
        return System.currentTimeMillis() + Duration.ofDays(day).toMillis();
    }

    private Program launch(String log, String... words) throws IOException {
        List<String> command = ProcessSwarm.murmur();
        command.addAll(List.of(words));
        return Program.start(
                log,
                folder,
                command,
                Map.of(
                        "LD_PRELOAD", FAKETIME.toString(),
                        "FAKETIME_TIMESTAMP_FILE",
                                folder.resolve(name + ".clock").toString(),
                        "FAKETIME_CACHE_DURATION", "1",
                        "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                        "FAKETIME_FORCE_MONOTONIC_FIX", "0",
                        "NO_FAKE_STAT", "1"));
    }

    void start() throws IOException {
        process = launch(name, "agent", "--config=" + folder.resolve(name).resolve("murmur.yaml"));
    }

    void stop() throws InterruptedException {
        process().stop();
        process = null;
    }

    boolean isRunning() {
        return process != null;
    }

    Program process() {
        return Objects.requireNonNull(process);
    }

    private String[] withApi(String... words) {
        return Stream.concat(Stream.of(words), Stream.of("--api=127.0.0.1:" + ports.getLast()))
                .toArray(String[]::new);
    }

    /** Runs a command against the agent, on the real clock. */
    CommandRun command(String... words) {
        return CommandRun.of(withApi(words));
    }

    /** Runs a command against the agent, on the agent's clock. */
    void shiftedCommand(String... words) throws IOException, InterruptedException {
        try (Program command = launch("command", withApi(words))) {
            assertEquals(0, command.awaitExit(), command.log());
        }
    }

    Path file(String file) {
        return folder.resolve(name).resolve("data").resolve(file);
    }

    Credential passport() throws IOException {
        return SwarmFile.CREDENTIAL.read(file("agent.passport"));
    }

    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
    }
}
