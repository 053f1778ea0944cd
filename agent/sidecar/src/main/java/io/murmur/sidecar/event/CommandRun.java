package io.murmur.sidecar.event;

import io.murmur.config.HandlerSpec;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.process.ChildProcess;
import io.murmur.sidecar.process.PosixSignal;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Runs a handler's command. It gets no shell, so no text that others sent can become a part of it.
 */
final class CommandRun {
    private CommandRun() {}

    /**
     * How a run ended.
     *
     * @param code the exit code; -1 if the command was stopped because it took too long
     */
    record Result(int code, Bytes output, Bytes errors) {
        boolean late() {
            return code < 0;
        }
    }

    /**
     * Runs a command and waits for its end. Throws if it cannot be started. A late command is killed with all that it has
     * started. One that exits in time may leave processes behind, such as a service that it has restarted.
     */
    static Result of(HandlerSpec handler, Occurrence occurrence) throws IOException, InterruptedException {
        Map<String, String> environment = ChildProcess.environment();
        occurrence.tell(environment);
        ChildProcess process = ChildProcess.start(handler.run(), environment, ChildProcess.Streams.PIPE);
        KeptOutput output = KeptOutput.of(process.output());
        KeptOutput errors = KeptOutput.of(process.errors());
        boolean exited = false;
        try {
            tell(process, occurrence.json());
            exited = process.awaitExit(handler.within().nanos());
        } finally {
            if (!exited) {
                process.group().signal(PosixSignal.KILL);
            }
        }
        return new Result(exited ? process.exitCode() : -1, Bytes.of(output.bytes()), Bytes.of(errors.bytes()));
    }

    /** Writes less than a pipe holds, so this does not wait for a command that reads nothing. */
    private static void tell(ChildProcess process, String json) {
        try (OutputStream input = process.input()) {
            input.write(json.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // the command has ended already, or has closed its input: it does not want to know
        }
    }
}
