package io.murmur.sidecar.feature.event;

import io.murmur.config.HandlerSpec;
import io.murmur.schema.MurmurAttributes.HandlerOutcome;
import io.murmur.schema.MurmurAttributes.HandlerTrigger;
import io.murmur.telemetry.FeatureSignals;
import io.murmur.telemetry.FeatureSignals.HandlerRun;
import io.murmur.telemetry.metric.OutcomeCounts;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs the commands of handlers, and reports each outcome to the log and to telemetry. */
final class HandlerRuns {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.event.HandlerRuns");

    private final OutcomeCounts<HandlerOutcome> counts = new OutcomeCounts<>(HandlerOutcome.class);

    Map<HandlerOutcome, Long> counts() {
        return counts.snapshot();
    }

    /**
     * Runs a command and waits for it. Returns null if it fails.
     *
     * @param codeMax the highest exit code that is not a failure
     * @param consequence follows the cause of a failure in the log
     */
    CommandRun.@Nullable Result run(
            HandlerSpec handler, Occurrence occurrence, FeatureSignals cause, int codeMax, String consequence) {
        FeatureSignals signals = cause.begin();
        long startNanos = System.nanoTime();
        try {
            CommandRun.Result result =
                    CommandRun.of(handler, occurrence, signals.isPrivate() ? null : signals.traceparent());
            if (!result.timedOut() && result.code() <= codeMax) {
                record(handler, signals, new HandlerRun(HandlerOutcome.SUCCEEDED, result.code(), ""), startNanos);
                LOG.log(Level.DEBUG, "{0} exited with {1}{2}", title(handler), result.code(), outputSuffix(result));
                return result;
            }
            record(
                    handler,
                    signals,
                    result.timedOut() ? HandlerRun.TIMED_OUT : HandlerRun.exited(result.code()),
                    startNanos);
            String end = result.timedOut() ? "timed out after " + handler.within() : "exited with " + result.code();
            LOG.log(Level.WARNING, "{0} {1}{2}{3}", title(handler), end, consequence, outputSuffix(result));
        } catch (IOException e) {
            record(handler, signals, HandlerRun.NOT_STARTED, startNanos);
            LOG.log(Level.WARNING, "{0} failed to start{1}: {2}", title(handler), consequence, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return null;
    }

    void record(HandlerSpec handler, FeatureSignals signals, HandlerRun run, long startNanos) {
        counts.add(run.outcome());
        signals.handled(trigger(handler), run, System.nanoTime() - startNanos);
    }

    private static HandlerTrigger trigger(HandlerSpec handler) {
        return switch (handler.on()) {
            case MEMBER_JOINED -> HandlerTrigger.MEMBER_JOINED;
            case MEMBER_RETURNED -> HandlerTrigger.MEMBER_RETURNED;
            case MEMBER_DEAD -> HandlerTrigger.MEMBER_DEAD;
            case MEMBER_LEFT -> HandlerTrigger.MEMBER_LEFT;
            case LEADER_CHANGED -> HandlerTrigger.LEADER_CHANGED;
            case GROUP_LOST -> HandlerTrigger.GROUP_LOST;
            case GROUP_RESOLVED -> HandlerTrigger.GROUP_RESOLVED;
            case TROUBLE -> HandlerTrigger.TROUBLE;
            case TROUBLE_ENDED -> HandlerTrigger.TROUBLE_ENDED;
            case PATTERN -> HandlerTrigger.PATTERN;
            case EVENT -> HandlerTrigger.EVENT;
            case QUERY -> HandlerTrigger.QUERY;
            case QUESTION -> HandlerTrigger.QUESTION;
            case CALL -> HandlerTrigger.CALL;
        };
    }

    private static String outputSuffix(CommandRun.Result result) {
        String printed =
                (text(result.output().toArray()) + "\n" + text(result.errors().toArray())).strip();
        return printed.isEmpty() ? "" : ": " + printed.replaceAll("\\s*\\R\\s*", " | ");
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    static String title(HandlerSpec handler) {
        String name = handler.name().isEmpty() ? "" : " " + handler.name();
        return "the handler on " + handler.on().word() + name + " ("
                + handler.run().getFirst() + ")";
    }
}
