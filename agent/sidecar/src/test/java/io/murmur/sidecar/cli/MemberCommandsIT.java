package io.murmur.sidecar.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.murmur.sidecar.testing.CommandRun;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Commands against canned responses of an agent that a test cannot start, because its swarm is large. */
@Timeout(60)
class MemberCommandsIT {
    private static final String WHOLE = "'coverage':{'scope':'swarm','agents':3,'groups':2,'partial':false}";
    private static final String PARTIAL =
            "'coverage':{'scope':'swarm','agents':2,'groups':1,'missingGroups':1,'partial':true,'reason':'missing'}";

    /** By method and target. Single quotes stand for double ones. */
    private final Map<String, String> responses = new HashMap<>(Map.of(
            "GET /v1/health", "{'lifecycle':'ready','troubles':[]}",
            "GET /v1/issuers", "{'issuers':[],'former':[]}",
            "GET /v1/version", "{'agentName':'ada','address':'127.0.0.1:1'}"));

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    MemberCommandsIT() throws IOException {}

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private CommandRun run(String... words) {
        server.createContext("/", exchange -> {
            String known = responses.get(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            boolean hasQuery = exchange.getRequestURI().getQuery() != null;
            String problem = "{'type':'urn:murmur:problem:%s','title':'no','detail':'no'}"
                    .formatted(hasQuery ? "bad-request" : "not-found");
            byte[] body = (known == null ? problem : known).replace('\'', '"').getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(known != null ? 200 : hasQuery ? 400 : 404, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        return CommandRun.at("127.0.0.1:" + server.getAddress().getPort(), words);
    }

    private static String member(String name, String status) {
        return "{'id':'%s-id','name':'%s','zone':'','address':'127.0.0.1:1','status':'%s'}"
                .formatted(name, name, status);
    }

    @Test
    void membersFollowsThePagesAndOnePartialPageMakesTheListPartial() {
        responses.put(
                "GET /v1/members",
                "{'members':[%s,%s],'live':3,'total':3,'next':'a',%s}"
                        .formatted(member("ada", "alive"), member("cleo", "left"), WHOLE));
        responses.put(
                "GET /v1/members?limit=1000&after=a",
                "{'members':[%s],'next':'b',%s}".formatted(member("ben", "alive"), PARTIAL));
        responses.put(
                "GET /v1/members?limit=1000&after=b", "{'members':[%s],%s}".formatted(member("cleo", "alive"), WHOLE));
        CommandRun run = run("members");
        assertEquals(
                List.of("NAME", "ada", "ben", "cleo", "3"),
                run.expect(0)
                        .lines()
                        .map(line -> line.substring(0, line.indexOf(' ')))
                        .toList());
        assertEquals(3, run.out().lines().filter(line -> line.contains("alive")).count(), "cleo has moved");
        assertEquals(
                "murmur: the answer is partial: it covers 2 agents in 1 group, because 1 group did not respond\n",
                run.err());
    }

    @Test
    void doctorSaysWhatTheSwarmWaitsFor() {
        responses.put(
                "GET /v1/swarm",
                "{'deadMembers':[],'lostGroups':[],'waitsFor':[{'kind':'flat','witness':'w'}],%s}".formatted(PARTIAL));
        String out = run("doctor").expect(0);
        assertTrue(out.startsWith("all is well: ada is in a swarm of at least 2\npartial: "), out);
        assertTrue(out.contains("\nwaiting for flat agents"), out);
    }

    @Test
    void doctorReportsALostGroupAndACutOnce() {
        responses.put("GET /v1/health", "{'lifecycle':'ready','troubles':[{'trouble':'lost'},{'trouble':'tree'}]}");
        responses.put(
                "GET /v1/swarm",
                "{'deadMembers':[],'cutOff':true,'lostGroups':[{'group':'g'}],'waitsFor':[],%s}".formatted(PARTIAL));
        assertEquals(
                List.of(
                        "cut off",
                        "lost group",
                        "partial",
                        "ada is in a swarm of at least 2",
                        "senders are not proven",
                        "protection",
                        "tombstones",
                        "horizon"),
                run("doctor")
                        .expect(1)
                        .lines()
                        .map(line -> line.replaceFirst(":.*", ""))
                        .toList());
    }
}
