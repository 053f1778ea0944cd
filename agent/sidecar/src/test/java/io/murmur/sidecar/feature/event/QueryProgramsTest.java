package io.murmur.sidecar.feature.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.event.Audience;
import io.murmur.protocol.event.SwarmEvent;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.feature.event.EventDocuments.IncomingQueryDocument;
import io.murmur.telemetry.FeatureSignals;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class QueryProgramsTest {
    private final AtomicLong nanos = new AtomicLong();
    private final QueryPrograms programs = new QueryPrograms(nanos::get);
    private final List<IncomingQueryDocument> received = new ArrayList<>();
    private final List<byte[]> sent = new ArrayList<>();

    private boolean ask(String name) {
        return programs.dispatch(
                new SwarmEvent(name, Bytes.NONE, Audience.ALL, null), 1, 1_000, FeatureSignals.NONE, sent::add);
    }

    private void assertExpired(String id) {
        assertEquals(
                "urn:murmur:problem:query-expired",
                assertThrows(ApiException.class, () -> programs.respond(id, new byte[0]))
                        .problem()
                        .type());
    }

    @Test
    void programsTakeTurnsAndOneThatDoesNotReadIsSkipped() {
        List<IncomingQueryDocument> second = new ArrayList<>();
        programs.subscribe("status", received::add);
        programs.subscribe("status", _ -> false);
        programs.subscribe("status", second::add);
        for (int i = 0; i < 6; i++) {
            assertTrue(ask("status"));
        }
        assertEquals(List.of(3, 3), List.of(received.size(), second.size()));
        assertFalse(ask("other"));
    }

    @Test
    void aLateResponseIsRejectedAndNotSent() {
        programs.subscribe("status", received::add);
        assertTrue(ask("status"));
        nanos.set(1_000_000_000);
        assertExpired(received.getFirst().id());
        assertExpired("unknown");
        assertEquals(List.of(), sent);
    }

    @Test
    void theOldestOfTooManyQueriesExpires() throws ApiException {
        programs.subscribe("status", received::add);
        for (int i = 0; i <= QueryPrograms.PENDING_MAX; i++) {
            assertTrue(ask("status"));
        }
        assertExpired(received.getFirst().id());
        programs.respond(received.get(1).id(), new byte[0]);
        assertEquals(1, sent.size());
    }
}
