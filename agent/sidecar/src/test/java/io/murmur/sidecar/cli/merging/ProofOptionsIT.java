package io.murmur.sidecar.cli.merging;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.merging.MergingDocuments.FieldDocument;
import io.murmur.sidecar.testing.TestSwarm;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

@Timeout(60)
class ProofOptionsIT {
    private static void verify(String response, String name, String... options) {
        MapCommand.check(
                CommandLine.populateCommand(new ProofOptions(), options),
                name,
                Json.read(response, FieldDocument.class));
    }

    @Test
    void aResponseThatDiffersFromItsPartsIsNotProved() throws Exception {
        try (TestSwarm swarm = new TestSwarm()) {
            Requests api = Requests.to(swarm.start());
            api.put("/v1/maps/m/fields/f", "true");
            String genuine = api.get("/v1/maps/m/fields/f?proof=true").body();
            verify(genuine, "m", "--verify");

            assertThrows(Failure.class, () -> verify(genuine, "another map", "--verify"));
            assertThrows(Failure.class, () -> verify(genuine, "m", "--root", "1".repeat(64)));
            for (String forged : List.of(
                    genuine.replaceFirst("\"value\":\"true\"", "\"value\":\"false\""),
                    genuine.replaceFirst("\"field\":\"f\"", "\"field\":\"g\""),
                    genuine.replaceFirst("\"entry\":\"", "\"entry\":\"AAAA"),
                    api.get("/v1/maps/m/fields/f").body())) {
                assertThrows(Failure.class, () -> verify(forged, "m", "--verify"), forged);
            }
        }
    }
}
