package io.murmur.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.MurmurSchema;
import io.murmur.schema.Signal;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CardinalityTest {
    @Test
    void onlyBoundedMetricsHaveIdAttributes() {
        Set<Signal.Metric> few = Set.of(
                MurmurMetrics.MEMBERSHIP_SIZE,
                MurmurMetrics.MEMBER_DEAD,
                MurmurMetrics.GROUP_LEADERS,
                MurmurMetrics.MEMBER_FAULTY,
                MurmurMetrics.ROLLUP_WORST,
                MurmurMetrics.LEADER_TERM);
        Set<String> highCardinality = Set.of(
                MurmurAttributes.ENTRY_VERSION.getKey(),
                MurmurAttributes.ELECTION_TERM.getKey(),
                MurmurAttributes.CONTENT_HASH.getKey(),
                MurmurAttributes.AGENT_NAME.getKey());
        List<String> used = MurmurSchema.SCHEMA.metrics().stream()
                .filter(metric -> !few.contains(metric))
                .flatMap(metric -> metric.attributes().stream())
                .map(use -> use.attribute().name())
                .toList();

        assertEquals(
                List.of(),
                used.stream()
                        .filter(name -> name.matches(".*[._]id") || highCardinality.contains(name))
                        .toList());
        assertTrue(MurmurAttributes.PEER_ID.getKey().matches(".*[._]id"));
    }
}
