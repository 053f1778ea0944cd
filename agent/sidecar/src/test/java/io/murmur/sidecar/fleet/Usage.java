package io.murmur.sidecar.fleet;

import io.murmur.sidecar.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;

/** Measures a process's resource usage and stores the results. */
final class Usage {
    private static final Path TABLE = Path.of("target", "fleets.md");

    private Usage() {}

    /** Returns the CPU seconds that a process has used. */
    static double cpu(Program program) {
        return ProcessHandle.of(program.pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .map(time -> time.toMillis() / 1e3)
                .orElse(Double.NaN);
    }

    /** Returns a process's peak resident memory, in MiB. */
    static long memory(Program program) throws IOException {
        try (Stream<String> lines = Files.lines(Path.of("/proc/" + program.pid() + "/status"))) {
            return lines.filter(line -> line.startsWith("VmHWM:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) >> 10)
                    .findFirst()
                    .orElse(0);
        }
    }

    /** Appends a row to the results table. */
    static void append(String line) throws IOException {
        Files.writeString(TABLE, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
