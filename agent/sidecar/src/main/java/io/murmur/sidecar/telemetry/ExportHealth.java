package io.murmur.sidecar.telemetry;

import io.murmur.sidecar.health.Trouble;
import io.murmur.sidecar.health.Troubles;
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
 * Whether the receiver of the agent's signals takes them. A receiver that is away is one trouble, however many attempts fail:
 * it begins with the first signals that do not arrive, and is over when metrics arrive and nothing else is refused. Metrics are
 * sent all the time, other signals only when there are any.
 */
final class ExportHealth implements ExportListener {
    /** Held here, since the JDK forgets the level of a logger that nobody holds. */
    private static final List<Logger> SDK = Stream.of(
                    "exporter", "sdk.trace.export", "sdk.metrics.export", "sdk.logs.export")
            .map(part -> Logger.getLogger("io.opentelemetry." + part))
            .toList();

    /** A refusal that is older says nothing of the receiver as it is now. */
    private static final long REFUSAL_NANOS = Duration.ofMinutes(1).toNanos();

    private final String receiver;
    private final Troubles troubles;
    private final LongSupplier nanos;
    /** When each kind of signals was refused last, where it was not taken since. */
    private final Map<Kind, Long> refused = new EnumMap<>(Kind.class);

    private boolean away;
    private long sinceNanos;
    private long takenNanos;
    /** Spans and log records that were sent in vain. */
    private long undelivered;
    /** Spans and log records that the SDK had no room for. */
    private long dropped;
    /** Both together before the trouble began. */
    private long lostBefore;

    /** @param receiver its URL */
    ExportHealth(String receiver, Troubles troubles, LongSupplier nanos) {
        this.receiver = receiver;
        this.troubles = troubles;
        this.nanos = nanos;
        this.takenNanos = nanos.getAsLong();
        SDK.forEach(logger -> logger.setLevel(Level.OFF)); // a stack trace for each attempt
    }

    @Override
    public synchronized void dropped(long total) {
        dropped = total;
    }

    @Override
    public Sending begin(Kind kind, int count) {
        long beganNanos = nanos.getAsLong();
        return new Sending() {
            @Override
            public void taken() {
                ExportHealth.this.taken(kind);
            }

            @Override
            public void failed(boolean answered, String why) {
                ExportHealth.this.failed(kind, count, beganNanos, answered, why);
            }
        };
    }

    private synchronized void failed(Kind kind, int count, long beganNanos, boolean answered, String why) {
        long before = undelivered + dropped;
        undelivered += count;
        if (answered) {
            refused.put(kind, nanos.getAsLong());
        } else if (beganNanos - takenNanos < 0) {
            return; // the receiver was away then, and is back
        }
        if (!away) {
            away = true;
            sinceNanos = beganNanos;
            lostBefore = before;
        }
        troubles.begin(
                Trouble.TELEMETRY,
                "no telemetry arrives at " + receiver + kind.path() + ": " + why
                        + ". The agent works on without it and keeps trying");
    }

    private synchronized void taken(Kind kind) {
        long now = nanos.getAsLong();
        takenNanos = now;
        refused.remove(kind);
        refused.values().removeIf(lastNanos -> now - lastNanos > REFUSAL_NANOS);
        if (away && kind == Kind.METRICS && refused.isEmpty()) {
            away = false;
            troubles.end(
                    Trouble.TELEMETRY,
                    "telemetry arrives at " + receiver + " again, after " + time(Duration.ofNanos(now - sinceNanos))
                            + ", in which " + lost(undelivered + dropped - lostBefore));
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
