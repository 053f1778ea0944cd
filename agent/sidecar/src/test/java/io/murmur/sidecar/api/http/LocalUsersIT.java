package io.murmur.sidecar.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.sidecar.os.process.Account;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class LocalUsersIT {
    private static final int NOBODY = 65_534;

    @AutoClose
    private final TestSwarm swarm = new TestSwarm("agent: {leave: 10ms}");

    /** Sends a request with a body as the user nobody, and returns the response. */
    private static String asNobody(Sidecar agent, String request) throws Exception {
        assumeTrue(Account.ownUser() == 0, "only root can act as another user");
        String script = "exec 3<>/dev/tcp/127.0.0.1/$0; printf '%s HTTP/1.0\\r\\n%b' \"$1\" \"$2\" >&3; cat <&3";
        Process process = new ProcessBuilder(
                        "setpriv",
                        "--reuid=" + NOBODY,
                        "--regid=" + NOBODY,
                        "--clear-groups",
                        "bash",
                        "-c",
                        script,
                        String.valueOf(
                                Objects.requireNonNull(agent.api()).bound().getPort()),
                        request,
                        request.startsWith("PUT") ? "Content-Length: 3\\r\\n\\r\\nnew" : "\\r\\n")
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void anotherUserGetsOnlyTheHealth() throws Exception {
        Sidecar agent = swarm.start();
        assertEquals(200, Requests.to(agent).put("/v1/entries/key", "old").statusCode());

        for (String request : List.of("GET /v1/entries/key", "PUT /v1/entries/key", "GET /")) {
            String response = asNobody(agent, request);
            assertTrue(response.startsWith("HTTP/1.1 403") && response.contains("the user nobody"), response);
        }
        String health = asNobody(agent, "GET /v1/health/live");
        assertTrue(health.startsWith("HTTP/1.1 200"), health);
        assertTrue(Requests.to(agent).get("/v1/entries/key").body().contains("\"old\""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"nobody", "65534", "'*'"})
    void theSettingAdmitsFurtherUsers(String user) throws Exception {
        String response = asNobody(swarm.start("api: {users: [" + user + "]}"), "PUT /v1/entries/key");
        assertTrue(response.startsWith("HTTP/1.1 200"), response);
    }

    @Test
    void anAccountHasTheGroupsOfTheUserDatabase() {
        assertEquals("root", Account.of(0).name());
        assertTrue(Account.of(0).groups().contains(0));
        assertEquals(new Account("4000000000", List.of()), Account.of((int) 4_000_000_000L));
    }
}
