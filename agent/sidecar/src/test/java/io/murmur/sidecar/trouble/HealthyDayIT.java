package io.murmur.sidecar.trouble;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Campaign;
import io.murmur.sidecar.feature.telemetry.Prometheus;
import io.murmur.sidecar.testing.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks, in minutes, that no alert fires in a healthy day. Records real agents at the default intervals, then
 * evaluates the shipped rules on 24 hours built from the recording. This catches false alerts from the rules' windows
 * and from coinciding events, but not slow effects such as a leak.
 *
 * <p>To shorten it, set the swarm size, recorded minutes and evaluated hours: {@code -Dmurmur.crowd=50},
 * {@code -Dmurmur.recorded=2}, {@code -Dmurmur.hours=3}.
 */
@Tag("campaign")
class HealthyDayIT {
    private static final int MINUTES = Integer.getInteger("murmur.recorded", 5);
    private static final int HOURS = Integer.getInteger("murmur.hours", Campaign.runs(24));
    private static final int CROWD = Integer.getInteger("murmur.crowd", 300);
    /** Ensures that even the oldest recorded sample comes from a settled swarm. */
    private static final Duration WARM_UP = Duration.ofMinutes(1);

    private static final Layout FIVE = Layout.flat("ada", "ben", "cleo", "dan", "eve");
    private static final String ORCHARD = FIVE.agents().getFirst().swarm();

    @TempDir
    private static Path directory = Path.of("");

    private static @Nullable SyntheticDay day;

    static Stream<Arguments> swarms() {
        return Stream.of(
                Arguments.of("5 agents", Set.of(ORCHARD)),
                Arguments.of(
                        CROWD + " agents in groups, and those at the same Collector",
                        Set.of(ORCHARD, InProcessSwarm.SWARM)));
    }

    @BeforeAll
    static void record() throws Exception {
        Program.onThePath("promtool");
        Path rules = Path.of(Prometheus.configuration().at("/rule_files/0").asText());
        try (Deployment deployment = new Deployment(directory, FIVE, Speedup.NONE)) {
            deployment.start();
            try (InProcessSwarm crowd = new InProcessSwarm(CROWD, deployment.collector())) {
                Prometheus prometheus = deployment.prometheus();
                String settled = "sum(max by (murmur_swarm_name, murmur_group_id)"
                        + " (murmur_membership_size{murmur_member_state=\"alive\"})) == "
                        + (crowd.size() + FIVE.agents().size());
                prometheus
                        .program()
                        .await(
                                "all are in their groups",
                                () -> !prometheus.query(settled).isEmpty());
                prometheus.program().endsWithin(WARM_UP.plusMinutes(MINUTES));
                day = new SyntheticDay(Recording.read(prometheus, ruleInputs(prometheus, rules), MINUTES), rules);
            }
        }
    }

    /** Returns the metrics that the rules read, excluding those that they record. */
    private static Set<String> ruleInputs(Prometheus prometheus, Path rules) throws Exception {
        Set<String> names = new TreeSet<>();
        String text = Files.readString(rules);
        prometheus.get("/api/v1/label/__name__/values").forEach(name -> names.add(name.asText()));
        names.removeIf(name -> !text.contains(name) || text.contains("record: " + name));
        assertTrue(names.contains("murmur_membership_size"), names.toString());
        return names;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("swarms")
    void noAlertFiresInAHealthyDay(String name, Set<String> swarms) throws Exception {
        SyntheticDay all = Objects.requireNonNull(day);
        SyntheticDay selected = new SyntheticDay(all.recording().of(swarms), all.rules());
        List<String> fired = new ArrayList<>();
        for (int hour = 0; hour < HOURS; hour++) {
            String failure = selected.hour(hour, directory);
            if (!failure.isEmpty()) {
                fired.add("hour " + hour + ": " + failure);
            }
        }
        assertEquals(List.of(), fired, name);
    }
}
