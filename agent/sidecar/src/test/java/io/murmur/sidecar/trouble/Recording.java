package io.murmur.sidecar.trouble;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.sidecar.feature.telemetry.Prometheus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A few minutes of series from Prometheus, sampled every 15 seconds.
 *
 * @param minutes the length of the recording
 */
record Recording(List<Series> series, int minutes) {
    static final Duration STEP = Duration.ofSeconds(15);
    static final int STEPS = 4; // per minute

    private static final String SWARM = "murmur_swarm_name";

    /**
     * One series.
     *
     * @param values one initial value, then one per step; NaN for a missing sample
     */
    record Series(String name, Map<String, String> labels, List<Double> values) {
        boolean counts() {
            return name.matches(".*_(total|count|sum|bucket)");
        }

        /** Returns the exporting agent's id, or an empty string. */
        String agent() {
            return labels.getOrDefault("instance", "");
        }
    }

    /**
     * Reads the most recent minutes.
     *
     * @param names the metrics to read
     */
    static Recording read(Prometheus prometheus, Set<String> names, int minutes) throws Exception {
        long end = System.currentTimeMillis() / 1000;
        long start = end - Duration.ofMinutes(minutes).toSeconds();
        List<Series> all = new ArrayList<>();
        for (String name : names) {
            JsonNode found = prometheus
                    .get("/api/v1/query_range?query=" + name + "&start=" + start + "&end=" + end + "&step="
                            + STEP.toSeconds())
                    .get("result");
            for (JsonNode series : found) {
                Map<String, String> labels = new TreeMap<>();
                series.get("metric")
                        .properties()
                        .forEach(label ->
                                labels.put(label.getKey(), label.getValue().asText()));
                labels.remove("__name__");
                all.add(new Series(name, labels, values(series.get("values"), start, minutes * STEPS + 1)));
            }
        }
        return new Recording(all, minutes);
    }

    private static List<Double> values(JsonNode samples, long start, int count) {
        List<Double> values = new ArrayList<>(Collections.nCopies(count, Double.NaN));
        for (JsonNode sample : samples) {
            int step = (int) ((sample.get(0).asLong() - start) / STEP.toSeconds());
            values.set(step, sample.get(1).asDouble());
        }
        return values;
    }

    /** Returns the recording without the series of other swarms. */
    Recording of(Set<String> swarms) {
        return new Recording(
                series.stream()
                        .filter(one -> !one.labels().containsKey(SWARM)
                                || swarms.contains(one.labels().get(SWARM)))
                        .toList(),
                minutes);
    }
}
