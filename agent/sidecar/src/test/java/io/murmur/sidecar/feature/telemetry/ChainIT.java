package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.sidecar.feature.telemetry.Dashboards.Panel;
import io.murmur.sidecar.feature.telemetry.OtlpReceiver.ReceivedSpan;
import io.murmur.sidecar.testing.ProcessSwarm;
import io.murmur.sidecar.testing.ProcessSwarm.Member;
import io.murmur.sidecar.testing.Program;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the whole chain: five agents, a real Collector, a real Prometheus and the dashboards' queries. The setup writes
 * some entries and kills one agent.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class ChainIT {
    private static final List<String> NAMES = List.of("ada", "ben", "cleo", "dan", "eve");
    private static final int VICTIM = 3;
    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final String TRACEPARENT = "00-" + TRACE + "-00f067aa0ba902b7-01";
    private static final int WRITES = 20;
    /** The metrics of features that this swarm does not use, and of failures that it does not have. */
    private static final Pattern UNUSED = Pattern.compile(
            "murmur_(ledger|lock|aggregate|call|census|check|dns|handler|keyring|merging|passport|query|service|swarm|team|voter)_"
                    + "|murmur_hierarchy_lost_groups|murmur_member_faulty");

    @TempDir
    private static Path directory = Path.of("");

    private static final List<AutoCloseable> PARTS = new ArrayList<>();
    private static OtlpReceiver receiver;
    private static Prometheus prometheus;
    private static ProcessSwarm swarm;
    private static @Nullable Weaver weaver;

    @BeforeAll
    static void start() throws Exception {
        Program.onThePath("prometheus");
        receiver = part(new OtlpReceiver());
        Collector collector = part(new Collector(directory));
        List<String> more =
                new ArrayList<>(List.of(Collector.forwardTo(receiver.endpoint()), Collector.spansByAgent()));
        if (Weaver.installed()) {
            weaver = part(Weaver.start(directory));
            more.add(weaver.onwards("otlp_http/onwards"));
        }
        collector.start(more.toArray(String[]::new));
        prometheus = part(Prometheus.start(directory, collector.metricsPort()));
        swarm = part(ProcessSwarm.start(directory, collector.endpoint(), NAMES));
        // a rate needs two samples
        write();
        prometheus.program().await("every agent has every entry", ChainIT::converged);
        write();
        assertEquals(200, swarm.members().getFirst().delete("key-0"));
        prometheus
                .program()
                .await("a count of the swarm", () -> swarm.members().getFirst().get("/v1/count") == 200);
        swarm.found();
        assertEquals(200, swarm.members().getLast().put("key-1", "followed", "traceparent", TRACEPARENT));
        // a killed agent loses its unexported spans
        receiver.await("the spans of the write", () -> trace().size() >= NAMES.size() + 1);
        swarm.members().get(VICTIM).program().kill();
    }

    private static void write() throws Exception {
        for (int i = 0; i < WRITES; i++) {
            assertEquals(200, swarm.members().get(i % NAMES.size()).put("key-" + i, "value"));
        }
    }

    /** On a busy machine, earlier writes may have left the rate window, and their exemplars may have been missed. */
    private static void writeAgain() throws Exception {
        assertEquals(200, swarm.running().getFirst().put("key-1", "value"));
    }

    private static boolean converged() throws Exception {
        return instances("murmur_state_size == " + WRITES).equals(ids(swarm.members()));
    }

    private static <T extends AutoCloseable> T part(T part) {
        PARTS.addFirst(part);
        return part;
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable part : PARTS) {
            part.close();
        }
    }

    @Test
    void oneWriteIsTracedThroughAllFiveAgents() {
        List<ReceivedSpan> all = trace();
        assertEquals(ids(swarm.members()), all.stream().map(ReceivedSpan::agent).collect(Collectors.toSet()));
        ReceivedSpan create = all.stream()
                .filter(received -> received.span().getKind() == SpanKind.SPAN_KIND_PRODUCER)
                .findFirst()
                .orElseThrow();
        List<ReceivedSpan> applied = all.stream()
                .filter(received -> received.span().getKind() == SpanKind.SPAN_KIND_CONSUMER)
                .toList();
        assertEquals(NAMES.size() - 1, applied.size());
        for (ReceivedSpan process : applied) {
            assertEquals(create.id(), process.parent());
            assertEquals(create.span().getSpanId(), process.span().getLinks(0).getSpanId());
        }
    }

    private static List<ReceivedSpan> trace() {
        return receiver.spans().stream()
                .filter(received -> received.trace().equals(TRACE))
                .toList();
    }

    private static Set<String> ids(List<Member> members) {
        return members.stream().map(Member::id).collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void everySurvivorReportsTheDeadMember() throws Exception {
        String dead = "murmur_membership_size{murmur_member_state=\"dead\"} == 1";
        prometheus.program().await("the dead one", () -> instances(dead).equals(ids(swarm.running())));
    }

    private static Set<String> instances(String expression) throws Exception {
        return prometheus.query(expression).stream()
                .map(sample -> sample.label("instance"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void everyPanelOfEveryDashboardShowsData() throws Exception {
        List<Panel> panels = Dashboards.panels();
        assertTrue(panels.size() > 50, "all dashboards");
        prometheus.program().awaitNone("panels that show something", () -> {
            writeAgain();
            List<String> empty = new ArrayList<>();
            for (Panel panel : panels) {
                int series = 0;
                for (String query : panel.queries()) {
                    series += prometheus.query(query).size();
                }
                if (series == 0 && !panel.quiet()) {
                    empty.add(panel.toString());
                }
            }
            return empty;
        });
        for (String choice : Dashboards.choices()) {
            assertTrue(prometheus.get(choice).size() > 0, choice);
        }
    }

    @Test
    void everyMetricThatDashboardsQueryExists() throws Exception {
        Set<String> queried = new TreeSet<>();
        Dashboards.panels().forEach(panel -> queried.addAll(panel.metrics()));
        queried.removeIf(metric -> UNUSED.matcher(metric).lookingAt() || metric.startsWith("murmur_rollup_"));
        prometheus.program().awaitNone("exported metrics", () -> {
            Set<String> missing = new TreeSet<>(queried);
            prometheus.get("/api/v1/label/__name__/values").forEach(name -> missing.remove(name.asText()));
            return missing;
        });
    }

    @Test
    void rulesEvaluateAndTheDeadMemberRaisesAnAlert() throws Exception {
        prometheus.program().awaitNone("rules that work", () -> {
            List<String> wrong = new ArrayList<>();
            for (JsonNode group : prometheus.get("/api/v1/rules").get("groups")) {
                for (JsonNode rule : group.get("rules")) {
                    if (!isHealthy(rule)) {
                        wrong.add(rule.toString());
                    }
                }
            }
            return wrong;
        });
        prometheus.program().await("an alert that is due", () -> {
            JsonNode alerts = prometheus.get("/api/v1/alerts").get("alerts");
            return alerts.findValuesAsText("alertname").contains("MurmurMembersDead");
        });
    }

    /** Returns whether a rule evaluates without error and, if it is a recording rule, has produced a series. */
    private static boolean isHealthy(JsonNode rule) throws Exception {
        boolean recorded = !rule.get("type").asText().equals("recording")
                || rule.get("name").asText().contains("rollup") // these agents export for themselves
                || !prometheus.query(rule.get("name").asText()).isEmpty();
        return recorded && rule.get("health").asText().equals("ok");
    }

    @Test
    void anExemplarLeadsFromAMetricToATrace() throws Exception {
        String queried = "/api/v1/query_exemplars?start=0&end=4000000000&query="
                + Prometheus.encoded("murmur_gossip_propagation_delay_seconds_bucket");
        prometheus.program().await("an exemplar of an exported trace", () -> {
            writeAgain();
            Set<String> received =
                    receiver.spans().stream().map(ReceivedSpan::trace).collect(Collectors.toSet());
            return prometheus.get(queried).findValuesAsText("trace_id").stream().anyMatch(received::contains);
        });
    }

    /** Runs late because it stops the agents, which freezes their counters. */
    @Test
    @Order(Integer.MAX_VALUE - 1)
    void spanMetricsMatchTheAgentsOwnCounts() throws Exception {
        List<Member> remaining = swarm.running();
        assertEquals(NAMES.size() - 1, remaining.size());
        swarm.leave();
        prometheus.program().awaitNone("counts that agree", () -> {
            // a scrape that times out on a busy machine also hides the series, until the next one
            String ended = "absent(murmur_gossip_rounds_total) and on() (min(up) == 1)";
            assertTrue(prometheus.query(ended).isEmpty(), "the series ended before they agreed");
            if (!instances("murmur_gossip_rounds_total").containsAll(ids(remaining))) {
                return List.of("no series");
            }
            List<String> different = new ArrayList<>();
            for (RedMetric red : RedMetric.ALL) {
                for (Member member : remaining) {
                    red.difference(prometheus, member.id()).ifPresent(different::add);
                }
            }
            return different;
        });
    }

    /** Runs last, so that Weaver sees every signal. */
    @Test
    @Order(Integer.MAX_VALUE)
    void weaverSeesFiveAgentsBehindTheCollectorAndFindsNoViolation() throws Exception {
        assumeTrue(weaver != null, Weaver.missing());
        Weaver listening = Objects.requireNonNull(weaver);
        listening.stop();
        assertEquals(ids(swarm.members()), listening.agents());
    }
}
