package io.murmur.sidecar.feature.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.testing.TestSwarm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Reads a large value whose fetch takes longer than a request's usual timeout. */
@Timeout(90)
@Tag("slow")
class SlowReadIT {
    @Test
    void aReadWaitsWhileItsFetchProgresses() throws Exception {
        try (TestSwarm swarm = new TestSwarm()) {
            Requests writer = Requests.to(swarm.start("{transport: {datagramsMax: 32}}")); // 160 kB/s
            Requests reader = Requests.to(swarm.start());
            swarm.awaitMembers();
            swarm.awaitConvergence();
            String value = "x".repeat(1_000_000);
            assertEquals(200, writer.put("/v1/entries/long", value).statusCode());

            var response = Eventually.read(
                    () -> reader.send(reader.request("/v1/entries/long").header("Accept", "application/octet-stream")),
                    read -> read.statusCode() != 404);

            assertEquals(200, response.statusCode(), response::body);
            assertEquals(value, response.body());
        }
    }
}
