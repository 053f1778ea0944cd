package io.murmur.sidecar.feature.event;

import io.murmur.config.HandlerSpec;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.os.process.ChildProcess;
import io.murmur.sidecar.os.process.PosixSignal;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs a handler's command. No shell is involved, so event data cannot inject commands. */
final class CommandRun {
    private CommandRun() {}

    /**
     * The outcome of a run.
     *
     * @param code the exit code, or -1 if the command timed out
     */
    record Result(int code, Bytes output, Bytes errors) {
        boolean timedOut() {
            return code < 0;
        }
    }

    /**
     * Runs a command and waits for it to exit. Throws if it cannot be started. On timeout, kills its whole process
     * group. A command that exits in time may leave processes behind, such as a service that it restarted.
     */
    static Result of(HandlerSpec handler, Occurrence occurrence, @Nullable String traceparent)
            throws IOException, InterruptedException {
        Map<String, String> environment = ChildProcess.environment();
        occurrence.exportTo(environment);
        // the agent's own are those of whatever started it
        environment.keySet().removeAll(List.of("TRACEPARENT", "TRACESTATE", "BAGGAGE"));
        if (traceparent != null) {
            environment.put("TRACEPARENT", traceparent);
        }
        ChildProcess process = ChildProcess.start(handler.run(), environment, ChildProcess.Streams.PIPE);
        CapturedOutput output = CapturedOutput.of(process.output());
        CapturedOutput errors = CapturedOutput.of(process.errors());
        boolean exited = false;
        try {
            writeInput(process, occurrence.json());
            exited = process.awaitExit(handler.within().nanos());
        } finally {
            if (!exited) {
                process.group().signal(PosixSignal.KILL);
            }
        }
        return new Result(exited ? process.exitCode() : -1, Bytes.of(output.bytes()), Bytes.of(errors.bytes()));
    }

    /** A question may exceed the pipe's buffer, and a command that never reads it must still time out. */
    private static void writeInput(ChildProcess process, String json) {
        Thread.ofPlatform().name("murmur-input").daemon().start(() -> write(process, json));
    }

    private static void write(ChildProcess process, String json) {
        try (OutputStream input = process.input()) {
            input.write(json.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // the command has exited or closed its standard input
        }
    }
}
