package io.murmur.sidecar.trouble;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.telemetry.Prometheus;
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
 * A healthy day without an alert, in minutes. Real agents are recorded with the users' own time constants; the users' rules
 * then judge 24 hours that are made of what was recorded. This shows that neither the rules' windows nor coincidences of what
 * healthy agents do make an alert. It does not show what only happens after hours, such as a leak.
 *
 * <p>{@code -Dmurmur.crowd=50}, {@code -Dmurmur.recorded=2} and {@code -Dmurmur.hours=3} make it shorter: agents in groups,
 * minutes that are recorded, hours that are judged.
 */
@Tag("campaign")
class HealthyDayIT {
    private static final int MINUTES = Integer.getInteger("murmur.recorded", 5);
    private static final int HOURS = Integer.getInteger("murmur.hours", 24);
    private static final int CROWD = Integer.getInteger("murmur.crowd", 300);
    /** Until the oldest value that is looked at is one of settled swarms. */
    private static final Duration WARM_UP = Duration.ofMinutes(1);

    private static final Setting FIVE = Setting.flat("ada", "ben", "cleo", "dan", "eve");
    private static final String ORCHARD = FIVE.places().getFirst().swarm();

    @TempDir
    private static Path folder = Path.of("");

    private static @Nullable Day day;

    static Stream<Arguments> swarms() {
        return Stream.of(
                Arguments.of("5 agents", Set.of(ORCHARD)),
                Arguments.of(
                        CROWD + " agents in groups, and those at the same Collector", Set.of(ORCHARD, Crowd.SWARM)));
    }

    @BeforeAll
    static void record() throws Exception {
        Program.onThePath("promtool");
        Path rules = Path.of(Prometheus.configuration().at("/rule_files/0").asText());
        try (Scene scene = new Scene(folder, FIVE, Pace.USERS)) {
            scene.start();
            try (Crowd crowd = new Crowd(CROWD, scene.collector())) {
                Prometheus prometheus = scene.prometheus();
                String settled = "sum(max by (murmur_swarm_name, murmur_group_id)"
                        + " (murmur_membership_size{murmur_member_state=\"alive\"})) == "
                        + (crowd.size() + FIVE.places().size());
                prometheus
                        .program()
                        .await(
                                "all are in their groups",
                                () -> !prometheus.query(settled).isEmpty());
                prometheus.program().endsWithin(WARM_UP.plusMinutes(MINUTES));
                day = new Day(Recording.read(prometheus, judged(prometheus, rules), MINUTES), rules);
            }
        }
    }

    /** The metrics that the rules speak of, without those that they make. */
    private static Set<String> judged(Prometheus prometheus, Path rules) throws Exception {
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
        Day all = Objects.requireNonNull(day);
        Day told = new Day(all.recording().of(swarms), all.rules());
        List<String> fired = new ArrayList<>();
        for (int hour = 0; hour < HOURS; hour++) {
            String fault = told.hour(hour, folder);
            if (!fault.isEmpty()) {
                fired.add("hour " + hour + ": " + fault);
            }
        }
        assertEquals(List.of(), fired, name);
    }
}
