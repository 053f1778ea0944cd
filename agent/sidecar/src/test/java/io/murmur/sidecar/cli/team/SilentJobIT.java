package io.murmur.sidecar.cli.team;

import static io.murmur.sidecar.feature.call.Calling.inBackground;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.feature.gateway.GatewayTrust;
import io.murmur.sidecar.feature.gateway.Login;
import io.murmur.sidecar.testing.TeamSwarm;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A gateway cannot tell a job that has moved from one whose responses it has missed. */
@Timeout(60)
class SilentJobIT {
    private static BufferedReader send(GatewayLink link, String request) throws Exception {
        var socket = link.open().tls();
        String text = request + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n";
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        var _ = socket.getInputStream().read(); // the pause
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
    }

    private static String status(GatewayLink link, String request) throws Exception {
        return send(link, request).readLine().split(" ", -1)[1];
    }

    @Test
    void itsWritesAreRefusedAndItsKeysOutlastItsConnection(@TempDir Path folder) throws Exception {
        try (TeamSwarm swarm = new TeamSwarm(folder, false, Map.of())) {
            String text = swarm.invite("a");
            Requests other = TeamSwarm.api(swarm.job(text, "other"));
            JoinToken token = JoinToken.parse(text);
            Semaphore responding = new Semaphore(1);
            try (GatewayLink link =
                    new GatewayLink(token.seeds().getFirst(), new Dialer(Map.of()), GatewayTrust.context(_ -> ""))) {
                var _ = inBackground(() -> {
                    link.run(
                            key -> Login.Control.of(token.key(), key, false, "silent"),
                            responding::acquireUninterruptibly);
                    return true;
                });
                Eventually.until(link::admits);
                String id = send(link, "GET /v1/application")
                        .lines()
                        .filter(line -> line.startsWith("data:"))
                        .findFirst()
                        .orElseThrow()
                        .split("\"", -1)[3];
                assertEquals("200", status(link, "PUT /v1/entries/mine?application=" + id));

                Eventually.until(() -> status(link, "PUT /v1/entries/probe").equals("503"));
                assertEquals("200", status(link, "GET /v1/entries/mine"));
            } finally {
                responding.release(100);
            }
            Eventually.until(() -> !swarm.run("jobs").assertSuccess().contains("a/silent"));
            other.put("/v1/entries/barrier", "");
            assertEquals(200, other.get("/v1/entries/mine").statusCode());
            Eventually.until(() -> other.get("/v1/entries/mine").statusCode() == 404);
        }
    }
}
