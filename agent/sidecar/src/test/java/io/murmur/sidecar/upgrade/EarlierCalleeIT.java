package io.murmur.sidecar.upgrade;

import static io.murmur.sidecar.feature.call.Calling.assertKind;
import static io.murmur.sidecar.feature.call.Calling.awaitInstances;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.schema.MurmurMetrics;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.feature.call.CallDocuments.WorkerDocument;
import io.murmur.sidecar.feature.telemetry.OtlpReceiver;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real agents of release 0.3 beside callers and workers. */
@Timeout(300)
@Tag("slow")
class EarlierCalleeIT {
    @Test
    void inAFlatSwarm(@TempDir Path folder) throws Exception {
        assertRefusesCalls(folder, MixedAgents.FLAT, 2);
    }

    /** Callers of both groups call it. */
    @Test
    void inATree(@TempDir Path folder) throws Exception {
        assertRefusesCalls(folder, MixedAgents.TREE, 5);
    }

    private static void assertRefusesCalls(Path folder, String topology, int size) throws Exception {
        MixedAgents.oldClassPath();
        try (OtlpReceiver receiver = new OtlpReceiver();
                MixedAgents agents = new MixedAgents(folder)) {
            agents.startOld(
                    0,
                    topology,
                    0,
                    Map.of("MURMUR_TELEMETRY_ENDPOINT", receiver.endpoint(), "MURMUR_TELEMETRY_METRICS", "all"));
            for (int agent = 1; agent < size; agent++) {
                agents.start(agent, topology, 0);
            }
            if (topology.equals(MixedAgents.TREE)) {
                agents.awaitTree();
            }
            agents.awaitServices();
            try (Events worker = agents.api(1).events("/v1/calls/job?tag=size=large", null)) {
                worker.next("ready", WorkerDocument.class);
                for (int agent = 1; agent < size; agent++) {
                    for (String body : List.of("", "x".repeat(100_000))) {
                        // without a response, the call would end as unreachable
                        assertKind("callee-release", agents.api(agent).post("/v1/calls?agent=a0", body));
                    }
                    assertKind("no-instance", agents.api(agent).post("/v1/calls?service=web", ""));
                }
                for (int agent = 1; agent < size; agent++) {
                    awaitInstances(agents.api(agent), "job?where=size=large", 1);
                }
                awaitInstances(agents.api(0), "job", 0); // it ignores an instance without a port
                agents.awaitServices();
            }
            agents.leave(0); // which exports its last metrics
            assertFalse(receiver.sum(MurmurMetrics.WIRE_REFUSALS.name()).isEmpty());
            assertEquals(
                    List.of(),
                    Stream.of(
                                    MurmurMetrics.WIRE_REFUSALS,
                                    MurmurMetrics.TRUST_REFUSALS,
                                    MurmurMetrics.HIERARCHY_REFUSALS)
                            .flatMap(metric -> receiver.sum(metric.name()).stream())
                            // a forming tree has stale messages of elections
                            .filter(point ->
                                    point.getAsInt() > 0 && !point.toString().contains("election"))
                            .toList());
        }
    }
}
