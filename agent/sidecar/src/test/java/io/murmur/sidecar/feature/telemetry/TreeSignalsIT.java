package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that an agent in a real tree exports the series that the tree's alerts query. */
@Timeout(120)
@Tag("slow")
class TreeSignalsIT {
    private static final String LOST = "murmur_hierarchy_lost_groups{";

    @Test
    void theBasicSetShowsGathersAndALostGroup() throws Exception {
        String address = "127.0.0.1:" + Ports.free();
        URI metrics = URI.create("http://" + address + "/metrics");
        try (TestSwarm swarm = new TestSwarm()) {
            Sidecar observed = swarm.startTree(9, i -> i == 0 ? "telemetry: {prometheus: '" + address + "'}" : "{}")
                    .getFirst();
            assertTrue(exports(metrics, "murmur_gather_outcome=\"whole\""), "the fixture has gathered");
            assertFalse(exports(metrics, LOST));

            swarm.kill(swarm.groups().stream()
                    .filter(group -> !group.contains(observed))
                    .min(Comparator.comparingInt(List::size))
                    .orElseThrow());

            Eventually.until(
                    () -> !Objects.requireNonNull(observed.node().view().tree())
                            .lost()
                            .isEmpty());
            assertTrue(exports(metrics, LOST));
        }
    }

    private static boolean exports(URI metrics, String text) throws Exception {
        return ObservedSwarm.series(metrics).stream().anyMatch(series -> series.contains(text));
    }
}
