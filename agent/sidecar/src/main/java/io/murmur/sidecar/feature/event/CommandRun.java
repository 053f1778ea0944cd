package io.murmur.sidecar.feature.event;

import io.murmur.config.HandlerSpec;
import io.murmur.protocol.call.CallEvent.Received;
import io.murmur.protocol.call.CallRequest;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.os.process.ChildProcess;
import io.murmur.sidecar.os.process.PosixSignal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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
        ChildProcess process = start(
                handler,
                occurrence,
                traceparent == null ? Map.of() : Map.of("TRACEPARENT", traceparent),
                occurrence.json().getBytes(StandardCharsets.UTF_8));
        CapturedOutput output = CapturedOutput.of(process.output(), false);
        CapturedOutput errors = CapturedOutput.of(process.errors(), false);
        boolean exited = false;
        try {
            exited = process.awaitExit(handler.within().nanos());
        } finally {
            if (!exited) {
                process.group().signal(PosixSignal.KILL);
            }
        }
        return new Result(exited ? process.exitCode() : -1, Bytes.of(output.bytes()), Bytes.of(errors.bytes()));
    }

    /**
     * Runs a command as {@link #of} does, but also waits for the end of its output, so that no response is silently
     * truncated. Kills it once that exceeds the limit of a response. The result has the end of its standard error.
     */
    static Result ofCall(HandlerSpec handler, Occurrence occurrence, Received call)
            throws IOException, InterruptedException {
        Map<String, String> context = Map.of(
                "TRACEPARENT",
                call.traceparent(),
                "TRACESTATE",
                call.metadata().tracestate(),
                "BAGGAGE",
                call.metadata().baggage());
        ChildProcess process = start(handler, occurrence, context, call.body().toArray());
        long endNanos = System.nanoTime() + handler.within().nanos();
        CapturedOutput errors = CapturedOutput.of(process.errors(), true);
        FutureTask<Bytes> reading = new FutureTask<>(() -> {
            try (InputStream from = process.output()) {
                return Bytes.of(from.readNBytes(CallRequest.BODY_BYTES_MAX + 1));
            }
        });
        Thread.ofPlatform().name("murmur-output").daemon().start(reading);
        Bytes output = Bytes.NONE;
        boolean exited = false;
        try {
            output = reading.get(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            exited = output.length() <= CallRequest.BODY_BYTES_MAX && process.awaitExit(endNanos - System.nanoTime());
        } catch (TimeoutException e) {
            // the result says so
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot read the command's output", e);
        } finally {
            if (!exited) {
                process.group().signal(PosixSignal.KILL);
            }
        }
        return new Result(exited ? process.exitCode() : -1, output, Bytes.of(errors.bytes()));
    }

    private static ChildProcess start(
            HandlerSpec handler, Occurrence occurrence, Map<String, String> context, byte[] input) throws IOException {
        Map<String, String> environment = ChildProcess.environment();
        occurrence.exportTo(environment);
        // the agent's own are those of whatever started it
        environment.keySet().removeAll(List.of("TRACEPARENT", "TRACESTATE", "BAGGAGE"));
        context.forEach((variable, value) -> environment.compute(variable, (_, _) -> value.isEmpty() ? null : value));
        ChildProcess process = ChildProcess.start(handler.run(), environment, ChildProcess.Streams.PIPE);
        // the input may exceed the pipe's buffer, and a command that never reads it must still time out
        Thread.ofPlatform().name("murmur-input").daemon().start(() -> write(process, input));
        return process;
    }

    private static void write(ChildProcess process, byte[] bytes) {
        try (OutputStream input = process.input()) {
            input.write(bytes);
        } catch (IOException e) {
            // the command has exited or closed its standard input
        }
    }
}
