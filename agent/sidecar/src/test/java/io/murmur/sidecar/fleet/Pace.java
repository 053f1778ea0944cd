package io.murmur.sidecar.fleet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.sidecar.telemetry.Prometheus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The intervals of a fleet, as the page on observability has them for one that is slower than usual.
 *
 * @param interval between two exports of an agent, two scrapes and two evaluations of the rules
 */
record Pace(Duration interval) {
    /** The pace that {@code -Dmurmur.interval} names in seconds. */
    static Pace ofProperty(int seconds) {
        return new Pace(Duration.ofSeconds(Integer.getInteger("murmur.interval", seconds)));
    }

    /** In which all series have come, and Prometheus has read them. */
    Duration warmUp() {
        return interval.multipliedBy(2);
    }

    Duration measured() {
        return interval.multipliedBy(3);
    }

    /** After which an agent counts as gone: one of its exports may fail, and the next be late. */
    String expiration() {
        return interval.multipliedBy(2).plusSeconds(15).toSeconds() + "s";
    }

    /** The user's configuration of Prometheus and the rules, whose shortest ranges hold three scrapes. */
    ObjectNode prometheus(Path folder) throws IOException {
        ObjectNode users = Prometheus.configuration();
        String seconds = interval.toSeconds() + "s";
        users.withObject("/global")
                .put("scrape_interval", seconds)
                .put("scrape_timeout", seconds)
                .put("evaluation_interval", seconds);
        String given = Files.readString(Path.of(users.at("/rule_files/0").asText()));
        if (!given.contains("[45s]")) {
            throw new AssertionError("the rules have no range of 45 s, which the page says to replace");
        }
        Path rules = folder.resolve("rules.yaml");
        Files.writeString(rules, given.replace("[45s]", "[" + 3 * interval.toSeconds() + "s]"));
        users.withArray("/rule_files").removeAll().add(rules.toString());
        return users;
    }
}
