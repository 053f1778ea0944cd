package io.murmur.sidecar.trouble;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.sidecar.telemetry.Prometheus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Looks at the alerts of a Prometheus again and again, and remembers when each fired first. */
final class Watch {
    private static final Duration LOOK = Duration.ofMillis(100);

    private final Prometheus prometheus;
    private final long beganNanos = System.nanoTime();
    private final Map<String, Long> firstNanos = new LinkedHashMap<>();
    private final Map<String, Set<String>> texts = new LinkedHashMap<>();
    private List<String> firing = List.of();
    private boolean quiet;

    Watch(Prometheus prometheus) {
        this.prometheus = prometheus;
    }

    /** Takes one look. */
    void look() throws Exception {
        List<String> now = new ArrayList<>();
        JsonNode alerts = prometheus.get("/api/v1/alerts").get("alerts");
        quiet = alerts.isEmpty();
        for (JsonNode alert : alerts) {
            if (alert.get("state").asText().equals("firing")) {
                String name = alert.at("/labels/alertname").asText();
                now.add(name);
                firstNanos.putIfAbsent(name, System.nanoTime());
                texts.computeIfAbsent(name, _ -> new TreeSet<>())
                        .add(alert.at("/annotations/summary").asText());
            }
        }
        firing = now;
    }

    /** Lets some time pass until the next look; false if Prometheus has ended. */
    boolean waits() throws InterruptedException {
        return !prometheus.program().endsWithin(LOOK);
    }

    /** The names of those that fire now. */
    List<String> firing() {
        return firing;
    }

    /** Whether none fires, nor will soon. */
    boolean quiet() {
        return quiet;
    }

    /** The names of all that fired. */
    Set<String> fired() {
        return texts.keySet();
    }

    /** All that an alert's summary said. */
    String text(String alert) {
        return texts.getOrDefault(alert, Set.of()).stream().collect(Collectors.joining(" / "));
    }

    /** From the beginning of the watch to when an alert fired first. */
    Duration after(String alert) {
        return Duration.ofNanos(firstNanos.getOrDefault(alert, beganNanos) - beganNanos);
    }

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - beganNanos);
    }
}
