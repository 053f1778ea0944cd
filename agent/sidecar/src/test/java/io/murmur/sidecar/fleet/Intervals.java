package io.murmur.sidecar.fleet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.sidecar.feature.telemetry.Prometheus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings that observability.md prescribes for a longer interval.
 *
 * @param interval the export, scrape and rule evaluation interval
 */
record Intervals(Duration interval) {
    /** Reads {@code -Dmurmur.interval}, in seconds, with a default. */
    static Intervals ofProperty(int seconds) {
        return new Intervals(Duration.ofSeconds(Integer.getInteger("murmur.interval", seconds)));
    }

    /** Returns the time until all series have been exported and scraped. */
    Duration warmUp() {
        return interval.multipliedBy(2);
    }

    Duration measured() {
        return interval.multipliedBy(3);
    }

    /** Returns a metric expiration that tolerates one failed export followed by a late one. */
    String expiration() {
        return interval.multipliedBy(2).plusSeconds(15).toSeconds() + "s";
    }

    /** Returns the shipped Prometheus configuration, with rules whose shortest ranges span three scrapes. */
    ObjectNode prometheus(Path directory) throws IOException {
        ObjectNode shipped = Prometheus.configuration();
        String seconds = interval.toSeconds() + "s";
        shipped.withObject("/global")
                .put("scrape_interval", seconds)
                .put("scrape_timeout", seconds)
                .put("evaluation_interval", seconds);
        String given = Files.readString(Path.of(shipped.at("/rule_files/0").asText()));
        if (!given.contains("[45s]")) {
            throw new AssertionError("the rules lack the [45s] range that observability.md refers to");
        }
        Path rules = directory.resolve("rules.yaml");
        Files.writeString(rules, given.replace("[45s]", "[" + 3 * interval.toSeconds() + "s]"));
        shipped.withArray("/rule_files").removeAll().add(rules.toString());
        return shipped;
    }
}
