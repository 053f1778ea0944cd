package io.murmur.sidecar.feature.telemetry;

import io.murmur.config.text.Formats;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.telemetry.export.ExportListener;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Reports failing exports as one trouble, however many there are. It lasts until the last export to every destination
 * has succeeded.
 */
final class ExportHealth implements ExportListener {
    private final Troubles troubles;
    private final boolean declarative;
    private final LongSupplier nanos;
    /** The destinations whose last export failed, oldest first. */
    private final Map<Destination, Failure> failing = new LinkedHashMap<>();

    private long sinceNanos;
    /** The spans and log records that were lost since all destinations last worked. */
    private long lost;

    /** @param declarative whether a file configures the exporters, so that variables have no effect */
    ExportHealth(Troubles troubles, boolean declarative, LongSupplier nanos) {
        this.troubles = troubles;
        this.declarative = declarative;
        this.nanos = nanos;
    }

    @Override
    public synchronized void dropped(long count) {
        lost += count;
    }

    @Override
    public synchronized void failed(Destination destination, Failure failure) {
        if (failing.isEmpty()) {
            sinceNanos = nanos.getAsLong();
        }
        failing.put(destination, failure);
        lost += failure.lost();
        raise();
    }

    @Override
    public synchronized void succeeded(Destination destination) {
        boolean failed = failing.remove(destination) != null;
        if (!failing.isEmpty()) {
            raise();
            return;
        }
        if (failed) {
            troubles.clear(
                    Trouble.TELEMETRY,
                    "telemetry export to " + destination.url() + " recovered after "
                            + Formats.duration(Duration.ofNanos(nanos.getAsLong() - sinceNanos)) + "; " + lost(lost));
        }
        lost = 0;
    }

    private void raise() {
        Map.Entry<Destination, Failure> first = failing.entrySet().iterator().next();
        String advice = failing.entrySet().stream()
                .filter(each -> each.getValue().cause() == Cause.UNSUPPORTED)
                .map(each -> advice(each.getKey().kind()))
                .collect(Collectors.joining());
        troubles.raise(
                Trouble.TELEMETRY,
                "cannot export telemetry to " + first.getKey().url() + ": "
                        + first.getValue().reason() + ". The agent keeps running and retries" + advice);
    }

    private String advice(Kind kind) {
        return ". If the receiver takes no " + kind.name().toLowerCase(Locale.ROOT)
                + (declarative ? ", remove their exporter from the file" : ", set OTEL_" + kind + "_EXPORTER=none");
    }

    private static String lost(long count) {
        return switch ((int) Math.min(count, 2)) {
            case 0 -> "nothing was lost";
            case 1 -> "one span or log record was lost";
            default -> count + " spans and log records were lost";
        };
    }
}
