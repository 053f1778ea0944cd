package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.feature.telemetry.OtlpReceiver.Mode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A receiver that is down, slow or rejecting costs agents only the signals that overflow a queue, and those are
 * counted.
 */
@Tag("slow")
class StallIT {
    /** Produces more spans than the SDK's queue and one in-flight batch can hold. */
    private static final int WRITES = 4_000;

    private static void write(ObservedSwarm swarm, int count) {
        List<CompletableFuture<Outcome>> writes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            byte[] key = ("key-" + i).getBytes(StandardCharsets.UTF_8);
            writes.add(swarm.agents().getFirst().node().put(key, new byte[40], Scope.SWARM));
            if (writes.size() == 200) {
                settle(writes);
            }
        }
        settle(writes);
    }

    private static void settle(List<CompletableFuture<Outcome>> writes) {
        writes.forEach(write -> assertTrue(write.join() instanceof Outcome.Written));
        writes.clear();
    }

    /**
     * Makes a traced write, and returns whether any such span has arrived. The first ones may still find the queue
     * full.
     */
    private static boolean exportsTrace(OtlpReceiver receiver, ObservedSwarm swarm) {
        try {
            assertEquals(200, ObservedSwarm.put(swarm.agents().getFirst(), "after", TRACEPARENT));
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
        return receiver.spans().stream().anyMatch(span -> span.trace().equals(TRACE));
    }

    @Test
    void aStalledReceiverLosesNoUpdateAndDroppedSpansAreCounted() throws Exception {
        try (OtlpReceiver receiver = new OtlpReceiver();
                ObservedSwarm swarm = new ObservedSwarm()) {
            for (int i = 0; i < 2; i++) {
                swarm.join(ObservedSwarm.exportingTo(receiver, 1));
            }
            receiver.await("membership converges", swarm::isComplete);
            receiver.setMode(Mode.STALL);
            receiver.await("a stalled export", () -> receiver.waiting() > 0);
            write(swarm, WRITES);
            receiver.await("every update is everywhere", () -> swarm.allHaveEntries(WRITES));

            receiver.setMode(Mode.ACCEPT);
            receiver.await("drops are counted", () -> receiver.sum("otel.sdk.processor.span.processed", true) > 0);
            int received = receiver.spans().size();
            receiver.await("it recovers", () -> exportsTrace(receiver, swarm));
            assertTrue(receiver.spans().size() > received);
        }
    }

    @Test
    void aRejectingReceiverLosesNoUpdateAndExportsResume() throws Exception {
        try (OtlpReceiver receiver = new OtlpReceiver();
                ObservedSwarm swarm = new ObservedSwarm()) {
            receiver.setMode(Mode.REJECT);
            swarm.join(ObservedSwarm.exportingTo(receiver, 1));
            swarm.join(ObservedSwarm.exportingTo(receiver, 1));
            receiver.await("membership converges", swarm::isComplete);
            write(swarm, 500);
            receiver.await("every update is everywhere", () -> swarm.allHaveEntries(500));
            receiver.setMode(Mode.ACCEPT);
            receiver.await("it recovers", () -> exportsTrace(receiver, swarm));
        }
    }

    @Test
    void withoutAReceiverAnAgentStartsWritesAndStops() throws Exception {
        try (OtlpReceiver receiver = new OtlpReceiver(Ports.free());
                ObservedSwarm swarm = new ObservedSwarm()) {
            receiver.stop();
            swarm.join(ObservedSwarm.exportingTo(receiver, 1));
            write(swarm, 500);
            receiver.await("every update is held", () -> swarm.allHaveEntries(500));
        }
    }

    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final String TRACEPARENT = "00-" + TRACE + "-00f067aa0ba902b7-01";
}
