package io.murmur.sidecar.feature.event;

import io.murmur.sidecar.os.health.MachineLoad;
import io.murmur.telemetry.vocabulary.Build;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The queries that every agent responds to without a handler. */
final class BuiltInQueries {
    private final long startNanos = System.nanoTime();

    /** Returns the response, or null if the query is not built in. */
    @Nullable
    String respond(String name) {
        return switch (name) {
            case "version" -> Build.VERSION;
            case "uptime" ->
                Duration.ofSeconds((System.nanoTime() - startNanos) / 1_000_000_000)
                        .toString()
                        .substring(2)
                        .toLowerCase(Locale.ROOT);
            case "load" -> load();
            default -> null;
        };
    }

    private static String load() {
        double load = MachineLoad.now();
        return load < 0 ? "unknown" : String.format(Locale.ROOT, "%.2f", load);
    }
}
