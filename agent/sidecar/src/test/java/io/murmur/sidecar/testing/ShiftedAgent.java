package io.murmur.sidecar.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.SwarmFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An agent in its own process, whose wall clock libfaketime shifts. */
public final class ShiftedAgent implements AutoCloseable {
    private static final Path FAKETIME =
            Path.of(System.getProperty("faketime", "/usr/lib/x86_64-linux-gnu/faketime/libfaketime.so.1"));

    public final String name;
    private final Path folder;
    private final List<Integer> ports = Ports.free(2);
    private @Nullable Program process;
    private int day;
    private final Map<String, String> variables = new HashMap<>();
    private @Nullable String classPath;

    public ShiftedAgent(Path folder, String name) throws IOException {
        assumeTrue(Files.exists(FAKETIME), "skipped: there is no " + FAKETIME + "; -Dfaketime names libfaketime");
        this.folder = folder;
        this.name = name;
        setDay(0);
    }

    /** Runs {@code init} or {@code join} on the real clock, and returns its output. */
    public String setUp(String... words) {
        Stream<String> options = Stream.of(
                "--no-start",
                "--name=" + name,
                "--dir=" + folder.resolve(name),
                "--bind=127.0.0.1:" + ports.getFirst(),
                "--api=127.0.0.1:" + ports.getLast());
        return CommandRun.succeed(Stream.concat(Stream.of(words), options).toArray(String[]::new));
    }

    /** The agent sees the change within a second. */
    public void setDay(int next) throws IOException {
        day = next;
        Path draft = Files.writeString(folder.resolve("next.clock"), String.format(Locale.ROOT, "%+dd%n", next));
        Files.move(draft, folder.resolve(name + ".clock"), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns the environment of later starts, which the caller may change. */
    public Map<String, String> variables() {
        return variables;
    }

    /** Makes later starts run another release. */
    public void useRelease(String otherClassPath) {
        classPath = otherClassPath;
    }

    public long millis() {
        return System.currentTimeMillis() + Duration.ofDays(day).toMillis();
    }

    private Program launch(String log, String... words) throws IOException {
        List<String> command =
                classPath == null ? ProcessSwarm.murmur() : Launched.murmur(classPath, List.of("-Xmx96m"));
        command.addAll(List.of(words));
        variables.putAll(Map.of(
                "LD_PRELOAD", FAKETIME.toString(),
                "FAKETIME_TIMESTAMP_FILE", folder.resolve(name + ".clock").toString(),
                "FAKETIME_CACHE_DURATION", "1",
                "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                "FAKETIME_FORCE_MONOTONIC_FIX", "0",
                "NO_FAKE_STAT", "1"));
        return Program.start(log, folder, command, variables);
    }

    public void start() throws IOException {
        process = launch(name, "agent", "--config=" + folder.resolve(name).resolve("murmur.yaml"));
    }

    public void stop() throws InterruptedException {
        process().stop();
        process = null;
    }

    public boolean isRunning() {
        return process != null;
    }

    public Program process() {
        return Objects.requireNonNull(process);
    }

    private String[] withApi(String... words) {
        return Stream.concat(Stream.of(words), Stream.of("--api=127.0.0.1:" + ports.getLast()))
                .toArray(String[]::new);
    }

    /** Runs a command against the agent, on the real clock. */
    public CommandRun command(String... words) {
        return CommandRun.of(withApi(words));
    }

    /** Runs a command against the agent, on the agent's clock. */
    public void shiftedCommand(String... words) throws IOException, InterruptedException {
        try (Program command = launch("command", withApi(words))) {
            assertEquals(0, command.awaitExit(), command.log());
        }
    }

    public Path file(String file) {
        return folder.resolve(name).resolve("data").resolve(file);
    }

    public Credential passport() throws IOException {
        return SwarmFile.CREDENTIAL.read(file("agent.passport"));
    }

    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
    }
}
