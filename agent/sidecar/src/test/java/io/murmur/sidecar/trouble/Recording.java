package io.murmur.sidecar.trouble;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.sidecar.telemetry.Prometheus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a Prometheus read of swarms in some minutes, a sample every 15 seconds.
 *
 * @param minutes how many there are
 */
record Recording(List<Series> series, int minutes) {
    static final Duration STEP = Duration.ofSeconds(15);
    static final int STEPS = 4; // a minute

    private static final String SWARM = "murmur_swarm_name";

    /**
     * One series.
     *
     * @param values one a step, and one before the first; NaN where there was none
     */
    record Series(String name, Map<String, String> labels, List<Double> values) {
        boolean counts() {
            return name.matches(".*_(total|count|sum|bucket)");
        }

        /** The agent that tells it; empty where none does. */
        String agent() {
            return labels.getOrDefault("instance", "");
        }
    }

    /**
     * Reads the last minutes.
     *
     * @param names of the metrics that are wanted
     */
    static Recording read(Prometheus prometheus, Set<String> names, int minutes) throws Exception {
        long end = System.currentTimeMillis() / 1000;
        long begin = end - Duration.ofMinutes(minutes).toSeconds();
        List<Series> all = new ArrayList<>();
        for (String name : names) {
            JsonNode found = prometheus
                    .get("/api/v1/query_range?query=" + name + "&start=" + begin + "&end=" + end + "&step="
                            + STEP.toSeconds())
                    .get("result");
            for (JsonNode series : found) {
                Map<String, String> labels = new TreeMap<>();
                series.get("metric")
                        .properties()
                        .forEach(label ->
                                labels.put(label.getKey(), label.getValue().asText()));
                labels.remove("__name__");
                all.add(new Series(name, labels, values(series.get("values"), begin, minutes * STEPS + 1)));
            }
        }
        return new Recording(all, minutes);
    }

    private static List<Double> values(JsonNode samples, long begin, int count) {
        List<Double> values = new ArrayList<>(Collections.nCopies(count, Double.NaN));
        for (JsonNode sample : samples) {
            int step = (int) ((sample.get(0).asLong() - begin) / STEP.toSeconds());
            values.set(step, sample.get(1).asDouble());
        }
        return values;
    }

    /** What would have been read if there had been no other swarms than these. */
    Recording of(Set<String> swarms) {
        return new Recording(
                series.stream()
                        .filter(one -> !one.labels().containsKey(SWARM)
                                || swarms.contains(one.labels().get(SWARM)))
                        .toList(),
                minutes);
    }
}
