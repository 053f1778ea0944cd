package io.murmur.sidecar.feature.event;

import io.murmur.config.HandlerSpec;
import io.murmur.config.HandlerTrigger;
import io.murmur.protocol.call.CallEvent.Received;
import io.murmur.protocol.call.CallOutcome;
import io.murmur.protocol.call.CallRequest;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.feature.call.CallOrigin;
import io.murmur.sidecar.feature.call.Worker;
import io.murmur.sidecar.feature.call.Workers;
import io.murmur.sidecar.feature.call.Workers.Attachment;
import io.murmur.sidecar.feature.service.RegistrationException;
import io.murmur.telemetry.FeatureSignals;
import io.murmur.telemetry.FeatureSignals.HandlerRun;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;

/** Keeps a worker for each configured handler of calls, and runs its command for each call. */
public final class CallHandlers implements Feature {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.event.CallHandlers");

    /** Leaves room for the cause in the 4 KiB of a failure's message. */
    private static final int ERROR_CHARS_MAX = 1_300;

    private static final ThreadFactory THREADS =
            Thread.ofPlatform().name("murmur-handler").daemon().factory();

    private final Supplier<List<HandlerSpec>> configured;
    private final Workers workers;
    private final HandlerRuns runs;
    private final FeatureSignals signals;
    private final Map<HandlerSpec, Attachment> attached = new HashMap<>();
    private final Set<HandlerSpec> refused = new HashSet<>();
    private final Map<Long, Thread> running = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /** Its runs count as those of the other handlers do. */
    public CallHandlers(Handlers others, Workers workers, FeatureSignals signals) {
        this.configured = others::configured;
        this.workers = workers;
        this.runs = others.runner();
        this.signals = signals.causedByPeer("", 0); // only metrics, because the call has the span
    }

    /** Drains first, so that a changed handler keeps the id by which other agents know its instance. */
    @Override
    public synchronized void tick() {
        List<HandlerSpec> handlers = configured.get();
        attached.forEach((handler, attachment) -> {
            if (!handlers.contains(handler)) {
                attachment.drain();
            }
        });
        attached.keySet().retainAll(handlers);
        refused.retainAll(handlers);
        for (HandlerSpec handler : handlers) {
            if (handler.on() == HandlerTrigger.CALL && !closed && !attached.containsKey(handler)) {
                attach(handler);
            }
        }
    }

    private void attach(HandlerSpec handler) {
        try {
            Attachment attachment =
                    workers.attach(handler.name(), handler.tags().values(), handler.concurrency());
            attached.put(handler, attachment);
            attachment.start(new Command(handler, attachment));
        } catch (RegistrationException e) {
            if (refused.add(handler)) {
                LOG.log(Level.WARNING, "{0} takes no calls yet: {1}", HandlerRuns.title(handler), e.getMessage());
            }
        }
    }

    private final class Command implements Worker {
        private final HandlerSpec handler;
        private final Attachment attachment;

        Command(HandlerSpec handler, Attachment attachment) {
            this.handler = handler;
            this.attachment = attachment;
        }

        @Override
        public boolean offer(Received call) {
            if (closed) {
                return false;
            }
            Thread thread = THREADS.newThread(() -> serve(handler, call));
            running.put(call.id(), thread);
            thread.start();
            return true;
        }

        @Override
        public void cancel(long call) {
            Optional.ofNullable(running.get(call)).ifPresent(Thread::interrupt);
        }

        @Override
        public void drained() {
            THREADS.newThread(() -> attachment.close("its handler was removed")).start();
        }
    }

    private void serve(HandlerSpec handler, Received call) {
        long startNanos = System.nanoTime();
        CallOrigin origin = CallOrigin.of(call);
        Map<String, String> fields = Map.of(
                "name",
                handler.name(),
                "caller",
                origin.id(),
                "callerName",
                origin.name(),
                "callerTeam",
                origin.team(),
                "proven",
                Boolean.toString(call.proven()),
                "timeoutMillis",
                Long.toString(Math.min(call.timeoutNanos(), handler.within().nanos()) / 1_000_000));
        try {
            CommandRun.Result result = CommandRun.ofCall(handler, Occurrence.of(HandlerTrigger.CALL, fields), call);
            boolean tooLong = result.output().length() > CallRequest.BODY_BYTES_MAX;
            HandlerRun run = result.timedOut() ? HandlerRun.TIMED_OUT : HandlerRun.exited(result.code());
            runs.record(handler, signals, run, startNanos);
            if (result.code() == 0) {
                var _ = workers.respond(call.id(), CallOutcome.OK, result.output());
            } else if (tooLong) {
                fail(handler, call, CallOutcome.FAILED, "printed more than the 1 MiB of a response");
            } else {
                String end = result.timedOut() ? "timed out after " + handler.within() : "exited with " + result.code();
                String errors = result.errors().text().strip();
                String last = errors.substring(Math.max(0, errors.length() - ERROR_CHARS_MAX));
                fail(handler, call, CallOutcome.FAILED, last.isEmpty() ? end : end + ": " + last);
            }
        } catch (IOException e) {
            runs.record(handler, signals, HandlerRun.NOT_STARTED, startNanos);
            fail(handler, call, CallOutcome.NOT_SERVED, "failed to start: " + e.getMessage());
        } catch (InterruptedException e) {
            // cancelled, or the agent stops; this thread ends
        } finally {
            running.remove(call.id());
            var _ = workers.respond(
                    call.id(), CallOutcome.UNKNOWN, Bytes.utf8("its handler was stopped")); // unless it has
        }
    }

    private void fail(HandlerSpec handler, Received call, CallOutcome outcome, String why) {
        LOG.log(Level.WARNING, "{0} {1}", HandlerRuns.title(handler), why.replaceAll("\\s*\\R\\s*", " | "));
        var _ = workers.respond(call.id(), outcome, Bytes.utf8("the handler " + why));
    }

    /** Kills the running commands, which would otherwise outlive the agent. */
    @Override
    public void close() {
        closed = true;
        running.values().forEach(Thread::interrupt);
        long endNanos = System.nanoTime() + Duration.ofSeconds(2).toNanos();
        try {
            for (Thread thread : running.values()) {
                var _ = thread.join(Duration.ofNanos(endNanos - System.nanoTime()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
