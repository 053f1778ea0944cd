package io.murmur.sidecar.cli.observe;

import io.murmur.sidecar.os.process.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Programs from the {@code PATH} that work and log in one directory. Closing kills them. */
final class Programs implements AutoCloseable {
    private static final long POLL_MILLIS = 100;
    private static final int REASON_LENGTH_MAX = 300;

    /** Runs its arguments, and kills them when its input closes, which it also does if this process is killed. */
    private static final String UNTIL_INPUT_CLOSES =
            "exec 3<&0; (read -r _ <&3; kill -9 $$) & exec \"$@\" </dev/null 3<&-";

    private final Path directory;
    private final Consumer<String> warnings;
    private final List<Process> processes = new ArrayList<>();
    private volatile boolean closed;

    /**
     * How to run a server.
     *
     * @param variables added to the environment
     * @param ready the URL that responds with 200 once it serves
     */
    record Server(String program, List<String> arguments, Map<String, String> variables, String ready) {}

    Programs(Path directory, Consumer<String> warnings) {
        this.directory = directory;
        this.warnings = warnings;
    }

    static Optional<Path> find(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> Path.of(entry, program).toAbsolutePath())
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    /**
     * Starts the first of the alternatives that is installed and works, and waits until it is ready.
     *
     * @return whether one runs
     */
    boolean serve(List<Server> alternatives) throws IOException, InterruptedException {
        for (Server server : alternatives) {
            if (find(server.program()).isPresent() && serve(server)) {
                return true;
            }
        }
        return false;
    }

    private boolean serve(Server server) throws IOException, InterruptedException {
        Process process = start(server.program(), server.arguments(), server.variables(), directory);
        while (Loopback.get(server.ready()).isEmpty()) {
            if (process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                reportExit(server.program(), process);
                return false;
            }
        }
        Thread.ofVirtual().start(() -> {
            // Ctrl+C reaches the programs too, and they exit with 0.
            if (process.onExit().join().exitValue() != 0) {
                reportExit(server.program(), process);
            }
        });
        return true;
    }

    /** Runs a program to its end, and returns whether it succeeded. */
    boolean run(Path workingDirectory, String program, String... arguments) throws IOException, InterruptedException {
        Process process = start(program, List.of(arguments), Map.of(), workingDirectory);
        if (process.waitFor() != 0) {
            reportExit(program, process);
        }
        return process.exitValue() == 0;
    }

    private synchronized Process start(
            String program, List<String> arguments, Map<String, String> variables, Path workingDirectory)
            throws IOException {
        if (closed) {
            throw new IOException("the swarm has stopped");
        }
        Path file = find(program).orElseThrow(() -> new IOException(program + " is not on the PATH"));
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(
                                Stream.of("/bin/sh", "-c", UNTIL_INPUT_CLOSES, program, file.toString()),
                                arguments.stream())
                        .toList())
                .directory(workingDirectory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log(program).toFile());
        Map<String, String> environment = builder.environment();
        environment.clear();
        environment.putAll(ChildProcess.environment());
        // These would send the programs' own telemetry elsewhere, or give them the agents' keys.
        environment.keySet().removeIf(name -> name.startsWith("OTEL_") || name.startsWith("MURMUR_"));
        environment.putAll(variables);
        Process process = builder.start();
        processes.add(process);
        return process;
    }

    private Path log(String program) {
        return directory.resolve(program + ".log");
    }

    private void reportExit(String program, Process process) {
        if (!closed) {
            warnings.accept(program + " exited with " + process.exitValue() + ": " + reason(program) + " (see "
                    + log(program) + ")");
        }
    }

    /** Returns the first line of a program's log that reports an error, or else the last. */
    private String reason(String program) {
        try {
            List<String> lines = new String(Files.readAllBytes(log(program)), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList();
            String reason = lines.stream()
                    .filter(line -> line.matches("(?i).*\\b(error|fatal)\\b.*"))
                    .findFirst()
                    .orElse(lines.isEmpty() ? "no output" : lines.getLast());
            return reason.substring(0, Math.min(reason.length(), REASON_LENGTH_MAX));
        } catch (IOException e) {
            return "its log cannot be read";
        }
    }

    /** Their data is temporary, so they need no orderly shutdown. */
    @Override
    public synchronized void close() {
        closed = true;
        for (Process process : processes) {
            List<ProcessHandle> descendants = process.descendants().toList();
            process.destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
        processes.forEach(process -> process.onExit().join());
    }
}
