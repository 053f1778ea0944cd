package io.murmur.telemetry.rollup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.query.rollup.Figures;
import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.MurmurSchema;
import io.murmur.schema.Signal;
import io.murmur.telemetry.export.AgentResource;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.data.HistogramPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.testing.exporter.InMemoryMetricReader;
import io.opentelemetry.sdk.testing.time.TestClock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What a member records comes out of its leader, when the tree passes it on unchanged. */
public class RolledUpMetricsTest {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final TestClock clock = TestClock.create();
    private Figures reported = new Figures();
    private boolean memberAlone;

    private final Exporter member = new Exporter("eve\u001f=é", (own, alone, _) -> {
        reported = own;
        memberAlone = alone;
        return null;
    });
    private final Exporter leader = new Exporter("ada", (own, _, _) -> {
        reported.counts().forEach((series, count) -> own.counts().merge(series, count, Long::sum));
        reported.levels().forEach((series, level) -> own.levels().merge(series, level, Long::sum));
        own.peaks().putAll(reported.peaks());
        return own;
    });

    private final class Exporter {
        final InMemoryMetricReader reader = InMemoryMetricReader.create();
        final Meter meter =
                SdkMeterProvider.builder().registerMetricReader(reader).build().get("test");
        final RolledUpMetrics metrics;

        Exporter(String name, RolledUpMetrics.Tree tree) {
            metrics = new RolledUpMetrics(tree, new AgentResource(name.length(), name, "swarm", "1"), INTERVAL, clock);
            MurmurMetrics.stateSize(meter).buildWithCallback(size -> size.record(name.length()));
        }

        Collection<MetricData> collect() {
            return metrics.collect(reader.collectAllMetrics(), false);
        }
    }

    private Collection<MetricData> nextExport() {
        clock.advance(INTERVAL);
        assertEquals(List.of(), member.collect());
        return leader.collect();
    }

    private static double sum(Collection<MetricData> export, Signal.Metric metric) {
        return Symptoms.sum(export, metric);
    }

    @Test
    void countersAreAddedOnceAndOtherGaugesAreTheLeadersOwn() {
        MurmurMetrics.gossipRounds(member.meter).build().add(5);
        MurmurMetrics.gossipRounds(leader.meter).build().add(2);
        assertEquals(7, sum(nextExport(), MurmurMetrics.GOSSIP_ROUNDS));
        assertEquals(7, sum(leader.collect(), MurmurMetrics.GOSSIP_ROUNDS), "a second scrape");

        MurmurMetrics.gossipRounds(member.meter).build().add(1);
        Collection<MetricData> export = nextExport();

        assertEquals(8, sum(export, MurmurMetrics.GOSSIP_ROUNDS));
        assertEquals(2, sum(export, MurmurMetrics.ROLLUP_AGENTS));
        assertEquals("ada".length(), sum(export, MurmurMetrics.STATE_SIZE));
    }

    @Test
    void histogramsWithOtherBoundsShareTheLeadersBuckets() {
        MurmurMetrics.gossipPropagationDelay(leader.meter)
                .setExplicitBucketBoundariesAdvice(List.of(.1, 1.))
                .build()
                .record(2);
        MurmurMetrics.gossipPropagationDelay(member.meter)
                .setExplicitBucketBoundariesAdvice(List.of(.05, .1, .5, 1.))
                .build()
                .record(.25);

        HistogramPointData point = (HistogramPointData) Points.of(MurmurMetrics.GOSSIP_PROPAGATION_DELAY, nextExport())
                .findAny()
                .orElseThrow();

        assertEquals(List.of(0L, 1L, 1L), point.getCounts());
        assertEquals(2.25, point.getSum());
    }

    private static Map<String, Double> worst(Collection<MetricData> export) {
        return Points.of(MurmurMetrics.ROLLUP_WORST, export)
                .collect(Collectors.toMap(
                        point -> point.getAttributes().get(MurmurAttributes.PEER_NAME) + " "
                                + point.getAttributes().get(MurmurAttributes.ROLLUP_MEASURE),
                        Points::value));
    }

    @Test
    void aMemberIsNamedForFiveMinutesAfterItsLastSymptom() {
        MurmurMetrics.networkThrottles(member.meter).build().add(20);
        MurmurMetrics.passportRemaining(member.meter).buildWithCallback(left -> left.record(3_600));
        assertEquals(Map.of("eve?=é throttled_datagrams", 2., "eve?=é passport", 3_600.), worst(nextExport()));

        for (int i = 0; i < 30; i++) {
            nextExport();
        }

        assertEquals(Map.of("eve?=é passport", 3_600.), worst(nextExport()));
    }

    /** Returns the rollup's own metrics for an agent with every symptom. */
    public static List<MetricData> exportOfASickAgent() {
        AgentResource agent = new AgentResource(1, "eve", "swarm", "1");
        InMemoryMetricReader reader = InMemoryMetricReader.create();
        Meter meter = SdkMeterProvider.builder()
                .setResource(agent.resource())
                .registerMetricReader(reader)
                .build()
                .get("test");
        Attributes series = Attributes.builder()
                .put(MurmurAttributes.ERROR_TYPE, "_OTHER")
                .put(MurmurAttributes.SERVICE_HEALTH, "unhealthy")
                .put(MurmurAttributes.HANDLER_OUTCOME, "failed")
                .put(MurmurAttributes.EXCHANGE_OUTCOME, "unanswered")
                .put(MurmurAttributes.STATE_MERGE_OUTCOME, "forged")
                .put(MurmurAttributes.JVM_MEMORY_POOL_NAME, "Tenured Gen")
                .build();
        MurmurSchema.SCHEMA.metrics().stream()
                .filter(metric -> !metric.name().startsWith("murmur.rollup."))
                .forEach(metric -> meter.counterBuilder(metric.name()).build().add(1, series));
        TestClock clock = TestClock.create();
        RolledUpMetrics metrics = new RolledUpMetrics((own, _, _) -> own, agent, INTERVAL, clock);
        clock.advance(INTERVAL);
        return metrics.collect(reader.collectAllMetrics(), false).stream()
                .filter(metric -> metric.getName().startsWith("murmur.rollup."))
                .toList();
    }

    @Test
    void onlyAnAgentWithMembersReportsTheDead() {
        MurmurMetrics.memberDead(leader.meter).build().set(1, Attributes.of(MurmurAttributes.PEER_NAME, "ben"));

        assertEquals(0, sum(leader.collect(), MurmurMetrics.MEMBER_DEAD));
        assertEquals(1, sum(nextExport(), MurmurMetrics.MEMBER_DEAD));
    }

    @Test
    void onlyATroubleOfItsOwnMakesAMemberExport() {
        var troubles = MurmurMetrics.agentTroubles(member.meter).build();
        troubles.set(1, Attributes.of(MurmurAttributes.AGENT_TROUBLE, "telemetry"));
        nextExport();
        assertFalse(memberAlone);

        troubles.set(1, Attributes.of(MurmurAttributes.AGENT_TROUBLE, "store"));
        nextExport();
        assertTrue(memberAlone);
    }

    @Test
    void seriesThatTheRegistryDoesNotDeclareAreOmitted() {
        for (String name : List.of(
                "made.up",
                "murmur.gossip.rounds\u001fkey=1",
                "murmur.state.size",
                "murmur.gossip.propagation.delay\u001d2,1:0",
                "murmur.gossip.propagation.delay\u001d1:7")) {
            reported.counts().put(name, 1L);
            reported.peaks().put(name, 1L);
        }

        assertEquals(
                List.of("murmur.rollup.agents", "murmur.state.size"),
                leader.collect().stream().map(MetricData::getName).toList());
    }
}
