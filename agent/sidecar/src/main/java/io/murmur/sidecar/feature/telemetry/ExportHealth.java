package io.murmur.sidecar.feature.telemetry;

import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.telemetry.export.ExportListener;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Reports an outage of the OTLP receiver as one trouble, however many exports fail. The trouble starts with the first
 * failed export. It ends when a metrics export succeeds and no other signal is being rejected, because only metrics are
 * exported at regular intervals.
 */
final class ExportHealth implements ExportListener {
    /** Strong references: the JDK drops the level of a logger that has been garbage collected. */
    private static final List<Logger> SDK_LOGGERS = Stream.of(
                    "exporter", "sdk.trace.export", "sdk.metrics.export", "sdk.logs.export")
            .map(part -> Logger.getLogger("io.opentelemetry." + part))
            .toList();

    /** How long a rejection counts against the receiver. */
    private static final long REJECTION_TTL_NANOS = Duration.ofMinutes(1).toNanos();

    private final String receiver;
    private final Troubles troubles;
    private final LongSupplier nanos;
    /** The time of the last rejection of each signal that has not been accepted since. */
    private final Map<Kind, Long> rejectedNanos = new EnumMap<>(Kind.class);

    private boolean down;
    private long sinceNanos;
    private long lastSuccessNanos;
    /** Spans and log records in failed exports. */
    private long undelivered;
    /** Spans and log records that the SDK dropped because a queue was full. */
    private long dropped;
    /** The sum of undelivered and dropped signals when the outage started. */
    private long lostBefore;

    /** @param receiver the receiver's base URL */
    ExportHealth(String receiver, Troubles troubles, LongSupplier nanos) {
        this.receiver = receiver;
        this.troubles = troubles;
        this.nanos = nanos;
        this.lastSuccessNanos = nanos.getAsLong();
        SDK_LOGGERS.forEach(logger -> logger.setLevel(Level.OFF)); // they log a stack trace for each attempt
    }

    @Override
    public synchronized void dropped(long total) {
        dropped = total;
    }

    @Override
    public Export start(Kind kind, int count) {
        long startNanos = nanos.getAsLong();
        return new Export() {
            @Override
            public void succeeded() {
                ExportHealth.this.succeeded(kind);
            }

            @Override
            public void failed(boolean rejected, String reason) {
                ExportHealth.this.failed(kind, count, startNanos, rejected, reason);
            }
        };
    }

    private synchronized void failed(Kind kind, int count, long startNanos, boolean rejected, String reason) {
        long before = undelivered + dropped;
        undelivered += count;
        if (rejected) {
            rejectedNanos.put(kind, nanos.getAsLong());
        } else if (startNanos - lastSuccessNanos < 0) {
            return; // the export started during an outage that has since ended
        }
        if (!down) {
            down = true;
            sinceNanos = startNanos;
            lostBefore = before;
        }
        troubles.raise(
                Trouble.TELEMETRY,
                "cannot export telemetry to " + receiver + kind.path() + ": " + reason
                        + ". The agent keeps running and retries");
    }

    private synchronized void succeeded(Kind kind) {
        long now = nanos.getAsLong();
        lastSuccessNanos = now;
        rejectedNanos.remove(kind);
        rejectedNanos.values().removeIf(lastNanos -> now - lastNanos > REJECTION_TTL_NANOS);
        if (down && kind == Kind.METRICS && rejectedNanos.isEmpty()) {
            down = false;
            troubles.clear(
                    Trouble.TELEMETRY,
                    "telemetry export to " + receiver + " recovered after " + time(Duration.ofNanos(now - sinceNanos))
                            + "; " + lost(undelivered + dropped - lostBefore));
        }
    }

    private static String time(Duration time) {
        return time.toMinutes() < 2 ? time.toSeconds() + " seconds" : time.toMinutes() + " minutes";
    }

    private static String lost(long count) {
        return switch ((int) Math.min(count, 2)) {
            case 0 -> "nothing was lost";
            case 1 -> "one span or log record was lost";
            default -> count + " spans and log records were lost";
        };
    }
}
