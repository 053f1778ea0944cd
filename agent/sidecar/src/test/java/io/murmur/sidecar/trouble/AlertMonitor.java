package io.murmur.sidecar.trouble;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.sidecar.feature.telemetry.Prometheus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Polls Prometheus's alerts and remembers when each first fired. */
final class AlertMonitor {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final Prometheus prometheus;
    private final long startNanos = System.nanoTime();
    private final Map<String, Long> firstNanos = new LinkedHashMap<>();
    private final Map<String, Set<String>> texts = new LinkedHashMap<>();
    private List<String> firing = List.of();
    private boolean quiet;

    AlertMonitor(Prometheus prometheus) {
        this.prometheus = prometheus;
    }

    void poll() throws Exception {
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

    /** Waits one poll interval. Returns false if Prometheus has exited. */
    boolean pause() throws InterruptedException {
        return !prometheus.program().endsWithin(POLL_INTERVAL);
    }

    /** Returns the names of the alerts that are firing. */
    List<String> firing() {
        return firing;
    }

    /** Returns whether no alert is firing or pending. */
    boolean quiet() {
        return quiet;
    }

    /** Returns the names of all alerts that have fired. */
    Set<String> fired() {
        return texts.keySet();
    }

    /** Returns every summary that an alert has had. */
    String text(String alert) {
        return texts.getOrDefault(alert, Set.of()).stream().collect(Collectors.joining(" / "));
    }

    /** Returns the time from this monitor's creation until an alert first fired. */
    Duration after(String alert) {
        return Duration.ofNanos(firstNanos.getOrDefault(alert, startNanos) - startNanos);
    }

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }
}
