package io.murmur.sidecar.feature.telemetry;

import static io.murmur.sidecar.feature.call.Calling.inBackground;
import static io.murmur.sidecar.testing.TeamSwarm.api;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.call.CallDocuments.IncomingCallDocument;
import io.murmur.sidecar.feature.call.CallDocuments.WorkerDocument;
import io.murmur.sidecar.testing.PlainHttp;
import io.murmur.sidecar.testing.TeamSwarm;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What operators see of teams in metrics and traces. */
@Timeout(120)
class TeamSignalsIT {
    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";

    private final String prometheus = "127.0.0.1:" + Ports.free();

    @AutoClose
    private final TeamSwarm swarm;

    TeamSignalsIT(@TempDir Path folder) throws Exception {
        swarm = new TeamSwarm(folder, false, Map.of("MURMUR_TELEMETRY_PROMETHEUS", prometheus));
    }

    private String scrape() throws Exception {
        return PlainHttp.get(URI.create("http://" + prometheus + "/metrics"), "text/plain");
    }

    private void awaitSeries(String name, String value) throws Exception {
        Pattern line =
                Pattern.compile("(?m)^murmur_team_" + name + "\\{.*murmur_team_name=\"a\".*} " + value + "(\\.0)?$");
        var _ = Eventually.read(this::scrape, text -> line.matcher(text).find());
    }

    @Test
    void aGatewayHasSeriesOnlyOnceThereIsATeam() throws Exception {
        assertFalse(scrape().contains("murmur_team"));

        Requests job = api(swarm.job(swarm.invite("a", "--quota", "512KiB"), "one"));
        assertEquals(200, job.put("/v1/entries/small", "x".repeat(1_000)).statusCode());
        assertEquals(507, job.put("/v1/entries/large", "x".repeat(600_000)).statusCode());

        awaitSeries("jobs", "1");
        awaitSeries("quota_bytes", "524288");
        awaitSeries("usage_bytes", "1\\d{3}");
        awaitSeries("requests_total", "2");
        awaitSeries("refusals_total", "1");
    }

    @Test
    void aRequestAndBothEndsOfItsCallNameTheCallingJob() throws Exception {
        String token = swarm.invite("a");
        Requests caller = api(swarm.job(token, "caller"));
        Requests worker = api(swarm.job(token, "worker"));
        try (Events calls = worker.events("/v1/calls/job", null)) {
            calls.next("ready", WorkerDocument.class);
            var response = inBackground(() -> caller.send(caller.request("/v1/calls?service=job&wait=true")
                    .header("traceparent", "00-" + TRACE + "-b7ad6b7169203331-01")
                    .POST(BodyPublishers.noBody())));
            worker.post(
                    "/v1/call-responses/"
                            + calls.next("call", IncomingCallDocument.class).id(),
                    "");
            assertEquals(200, response.get().statusCode());
        }
        var _ = Eventually.read(
                () -> swarm.run("trace", TRACE).out(),
                trace -> trace.lines()
                                .filter(line -> line.contains("by a/caller"))
                                .count()
                        == 3);
    }
}
