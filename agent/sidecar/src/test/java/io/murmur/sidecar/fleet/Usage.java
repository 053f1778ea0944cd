package io.murmur.sidecar.fleet;

import io.murmur.sidecar.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;

/** What a program takes of its machine, and where that is noted. */
final class Usage {
    private static final Path TABLE = Path.of("target", "fleets.md");

    private Usage() {}

    /** CPU seconds that a process has used. */
    static double cpu(Program program) {
        return ProcessHandle.of(program.pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .map(time -> time.toMillis() / 1e3)
                .orElse(Double.NaN);
    }

    /** The most memory that a process has had, in MiB. */
    static long memory(Program program) throws IOException {
        try (Stream<String> lines = Files.lines(Path.of("/proc/" + program.pid() + "/status"))) {
            return lines.filter(line -> line.startsWith("VmHWM:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) >> 10)
                    .findFirst()
                    .orElse(0);
        }
    }

    /** Adds a line to the table of what was measured. */
    static void note(String line) throws IOException {
        Files.writeString(TABLE, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
