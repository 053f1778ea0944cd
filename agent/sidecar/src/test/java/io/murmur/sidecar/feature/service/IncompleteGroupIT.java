package io.murmur.sidecar.feature.service;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.service.ServiceDocuments.InstancesDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.ServicesDocument;
import io.murmur.sidecar.testing.TestSwarm;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A tree in which only the first agent has room for the entries. */
@Timeout(240)
@Tag("thorough")
class IncompleteGroupIT {
    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    @Test
    void answersAboutItsServicesArePartialUntilItHasRecovered() throws Exception {
        Requests large = Requests.to(swarm.startTree(6, i -> i == 0 ? "{}" : "{limits: {state: 64KiB}}")
                .getFirst());
        awaitPartial(large, false);

        for (int i = 0; i < 20; i++) {
            String path = "/v1/entries/fill/" + i;
            Eventually.until(() -> large.put(path, "x".repeat(10_000)).statusCode() == 200);
        }
        awaitPartial(large, true);

        for (int i = 0; i < 20; i++) {
            String path = "/v1/entries/fill/" + i;
            Eventually.until(() -> large.delete(path).statusCode() != 429);
        }
        awaitPartial(large, false);
    }

    private static void awaitPartial(Requests api, boolean partial) throws Exception {
        Eventually.until(() -> {
            var names = Json.read(api.get("/v1/services").body(), ServicesDocument.class);
            var instances = Json.read(api.get("/v1/services/web").body(), InstancesDocument.class);
            return Objects.requireNonNull(names.coverage()).partial() == partial
                    && Objects.requireNonNull(instances.coverage()).partial() == partial;
        });
    }
}
