package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Contract;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.ledger.LocalLedger;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestAuthority;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The work of each operation in {@code docs/openapi.yaml} is in its caller's trace, at every agent that takes part. */
@Timeout(120)
class TracedRoutesIT {
    private static final int AGENTS = 5;

    /** The GET routes that only read this agent's memory, so that the request's span is their work. */
    private static final Set<String> LOCAL_READS = Set.of(
            "/v1/entries",
            "/v1/proofs/{key}",
            "/v1/watch",
            "/v1/discarded",
            "/v1/sets",
            "/v1/sets/{set}",
            "/v1/sets/{set}/watch",
            "/v1/sets/{set}/elements/{element}",
            "/v1/maps",
            "/v1/maps/{map}",
            "/v1/maps/{map}/watch",
            "/v1/maps/{map}/fields/{field}",
            "/v1/maxima",
            "/v1/maxima/{maximum}",
            "/v1/maxima/{maximum}/watch",
            "/v1/minima",
            "/v1/minima/{minimum}",
            "/v1/minima/{minimum}/watch",
            "/v1/counters",
            "/v1/counters/{counter}",
            "/v1/counters/{counter}/watch",
            "/v1/network",
            "/v1/patterns",
            "/v1/tree",
            "/v1/leader",
            "/v1/leader/watch",
            "/v1/questions",
            "/v1/questions/{question}",
            "/v1/decisions/{question}/certificate",
            "/v1/questions-watch",
            "/v1/voters",
            "/v1/voters/watch",
            "/v1/voters/{voter}/evidence",
            "/v1/epoch",
            "/v1/post-quantum/key",
            "/v1/decisions/{question}/post-quantum-certificate",
            "/v1/decisions/{question}/countersignatures/watch",
            "/v1/census/request",
            "/v1/census/watch",
            "/v1/censuses",
            "/v1/censuses/{question}",
            "/v1/censuses/{question}/certificate",
            "/v1/revocations",
            "/v1/admission",
            "/v1/authority/former",
            "/v1/queries/{name}",
            "/v1/events",
            "/v1/aggregates",
            "/v1/reports",
            "/v1/application",
            "/v1/tags",
            "/v1/traces",
            "/v1/version",
            "/v1/access",
            "/v1/health",
            "/v1/health/ready",
            "/v1/health/live",
            "/v1/passport-request",
            "/v1/issuers",
            "/v1/enrolments",
            "/v1/join-tokens");

    /** The routes that only change this agent's memory or files. */
    private static final Set<String> LOCAL_CHANGES = Set.of(
            "POST /v1/reload",
            "DELETE /v1/discarded",
            "POST /v1/join-tokens",
            "POST /v1/teams/{team}/tokens",
            "DELETE /v1/join-tokens/{id}",
            "POST /v1/services/{service}/beat",
            "POST /v1/call-responses/{id}",
            "DELETE /v1/workers/{id}",
            "POST /v1/query-responses/{id}");

    /** Streams that outlast their request, and routes whose messages to other agents carry no context. */
    private static final Set<String> REQUEST_ONLY = Set.of(
            "GET /v1/ledger/{key}",
            "GET /v1/ledger",
            "GET /v1/sessions",
            "GET /v1/locks/{lock}",
            "GET /v1/calls/{service}",
            "GET /v1/ledger-watch",
            "GET /v1/locks-watch",
            "GET /v1/aggregates/{aggregate}/watch",
            "GET /v1/services/{service}/watch",
            "GET /v1/ledger-status",
            "GET /v1/jobs",
            "DELETE /v1/jobs/{job}",
            "DELETE /v1/teams/{team}",
            "GET /v1/traces/{trace}",
            "GET /v1/traces/{trace}/waterfall",
            "GET /v1/ledger-proofs/{key}",
            "GET /v1/member-keys/{id}",
            "POST /v1/discarded/restore",
            "DELETE /v1/groups/{id}");

    /** The routes that write one entry like a PUT, or gather like a count, but need a signed file or a swarm that these tests do not have. */
    private static final Set<String> NOT_CALLED = Set.of(
            "GET /v1/authority",
            "POST /v1/epoch/support",
            "POST /v1/post-quantum/attestation",
            "POST /v1/revocations",
            "POST /v1/authority/deletions",
            "POST /v1/authority/plans",
            "POST /v1/authority/passports",
            "POST /v1/delegations",
            "POST /v1/key-permits");

    /** The calls to a tree, in order. */
    private static final List<Call> TREE = List.of(
            new Call("PUT /v1/entries/{key}", "value", "process", AGENTS - 1),
            new Call("GET /v1/count/{key}", "", "gather", 2),
            new Call("GET /v1/convergence/{key}", "", "count", 2),
            new Call("PUT /v1/entries/nearly-full", "x".repeat(950), "process", AGENTS - 1),
            new Call("PUT /v1/entries/fragmented", "x".repeat(4_000), "process", AGENTS - 1),
            new Call("PUT /v1/entries/large", "x".repeat(100_000), "fetch", AGENTS - 1),
            new Call("PUT /v1/entries/expiring?ttl=1m", "value", "multicast carried", 2),
            new Call("PUT /v1/entries/near?scope=group", "value", "process", 1),
            new Call("DELETE /v1/entries/{key}", "", "process", AGENTS - 1),
            new Call(
                    "POST /v1/entries",
                    "{\"changes\": [{\"key\": \"b/one\", \"value\": \"1\"}]}",
                    "process",
                    AGENTS - 1),
            new Call("DELETE /v1/entries?prefix=b/", "", "process", AGENTS - 1),
            new Call("PUT /v1/sets/{set}/elements/{element}", "", "process", AGENTS - 1),
            new Call("DELETE /v1/sets/{set}/elements/{element}", "", "process", AGENTS - 1),
            new Call("PUT /v1/maps/{map}/fields/{field}", "value", "process", AGENTS - 1),
            new Call("DELETE /v1/maps/{map}/fields/{field}", "", "process", AGENTS - 1),
            new Call("POST /v1/sets/{set}", "{\"elements\": [{\"element\": \"b\"}]}", "process", AGENTS - 1),
            new Call(
                    "POST /v1/maps/{map}",
                    "{\"elements\": [{\"element\": \"b\", \"value\": \"1\"}]}",
                    "process",
                    AGENTS - 1),
            new Call("POST /v1/maxima/{maximum}", "{\"value\": 7}", "process", AGENTS - 1),
            new Call("POST /v1/minima/{minimum}", "{\"value\": 7}", "process", AGENTS - 1),
            new Call("POST /v1/counters/{counter}", "{\"amount\": 3}", "process", AGENTS - 1),
            new Call("POST /v1/counters/{counter}", "{\"amount\": 4}", "process", AGENTS - 1),
            new Call("DELETE /v1/counters/{counter}", "", "process", AGENTS - 1),
            new Call("POST /v1/events/{name}", "", "process", AGENTS - 1),
            new Call("POST /v1/queries/uptime", "", "query", AGENTS),
            new Call("POST /v1/calls?service=echo", "", "call", 1),
            new Call("POST /v1/call-streams?service=echo", "", "call", 1),
            new Call("GET /v1/signed-proofs/{key}?signers=2", "", "call", 2),
            new Call("PUT /v1/tags/{tag}", "web", "process", 1),
            new Call("DELETE /v1/tags/{tag}", "", "process", 1),
            new Call("PUT /v1/services/{service}", "{\"port\": 80}", "process", 1),
            new Call("GET /v1/services/{service}", "", "lookup", 2),
            new Call("GET /v1/services", "", "gather", 2),
            new Call("GET /v1/targets?service=other", "", "lookup", 2),
            new Call("DELETE /v1/services/{service}", "", "process", 1),
            new Call("PUT /v1/aggregates/{aggregate}", "", "process", AGENTS - 1),
            new Call("PUT /v1/aggregates/{aggregate}/value", "71.5", "process", 1),
            new Call("GET /v1/aggregates/{aggregate}", "", "gather", 2),
            new Call("DELETE /v1/aggregates/{aggregate}/value", "", "process", 1),
            new Call("DELETE /v1/aggregates/{aggregate}", "", "process", AGENTS - 1),
            new Call("GET /v1/count", "", "count", 2),
            new Call("GET /v1/members", "", "gather", 2),
            new Call("GET /v1/swarm", "", "gather", 2),
            new Call("GET /v1/choose", "", "gather", 2),
            new Call("GET /v1/tree/{id}", "", "gather", 2),
            new Call("DELETE /v1/members/{id}", "", "gather", 2),
            new Call("PUT /v1/capacity", "{\"entryBytes\": 8388608}", "process", AGENTS - 1),
            new Call("GET /v1/capacity", "", "GET /v1/capacity", 1),
            new Call("GET /v1/keys", "", "gather", 2),
            new Call("POST /v1/keys", "", "keys", 1),
            new Call("PUT /v1/keys/abcd", "", "keys", 1),
            new Call("PUT /v1/keys/abcd/use", "", "keys", 1),
            new Call("DELETE /v1/keys/abcd", "", "keys", 1));

    /** Its work is that of the frames that follow, which {@link CallSpansIT} sends. */
    private static final Call CHANNEL = new Call("POST /v1/call-channels", "", "call", 2);

    /** The read of a value that no agent fetches by itself. */
    private static final Call READ = new Call("GET /v1/entries/{key}", "", "fetch", 1);

    private static final List<Call> LEDGER = List.of(
            new Call("PUT /v1/ledger/{key}", "value", "apply", 2),
            new Call("POST /v1/ledger", "{\"steps\": [{\"op\": \"delete\", \"key\": \"a\"}]}", "replicate", 1),
            new Call("DELETE /v1/ledger/{key}", "", "apply", 2),
            new Call("POST /v1/sessions?ttl=5m", "", "apply", 2),
            new Call("PUT /v1/sessions/{session}", "", "apply", 2),
            new Call("PUT /v1/locks/{lock}?session={session}", "", "apply", 2),
            new Call("GET /v1/locks", "", "replicate", 1),
            new Call("DELETE /v1/locks/{lock}?session={session}", "", "apply", 2),
            new Call("DELETE /v1/sessions/{session}", "", "apply", 2),
            new Call("POST /v1/ledger-backups", "", "administer", 1),
            new Call("POST /v1/ledger-erasures?deadline=100ms", "", "administer", 1),
            new Call(
                    "POST /v1/ledger-restores",
                    "{\"counter\": 0, \"margin\": 0, \"shardBytes\": [0], \"replace\": false}",
                    "administer",
                    1),
            new Call("POST /v1/ledger-restores/{restore}/rows", "", "administer", 1),
            new Call("POST /v1/ledger-restores/{restore}/finish", "", "administer", 1));

    private static final String ASK = "{\"text\": \"roll out?\", \"until\": \"10m\"}";
    private static final String ACCEPT = "{\"choice\": \"accept\"}";
    private static final Call FOUND = new Call("POST /v1/epoch", "", "process", 1);
    private static final List<Call> VOTING = List.of(
            new Call("POST /v1/questions", ASK, "decision", 2),
            new Call("PUT /v1/questions/{question}/answer", ACCEPT, "vote", 1),
            new Call("POST /v1/questions", ASK, "process", 1),
            new Call("DELETE /v1/questions/{question}", "", "process", 1),
            new Call("POST /v1/censuses", ASK, "census", 2),
            new Call("PUT /v1/censuses/{question}/answer", ACCEPT, "vote", 1),
            new Call("POST /v1/censuses", ASK, "process", 1),
            new Call("DELETE /v1/censuses/{question}", "", "process", 1));

    private final TracedCalls calls = new TracedCalls();
    private final TestSwarm swarm = new TestSwarm();

    /** The values of path parameters. Any other has its own name as its value. */
    private final Map<String, String> values =
            new HashMap<>(Map.of("id", "0000000000000001", "restore", "0000000000000001"));

    /** @param work how the name of a span starts that {@code agents} agents must have */
    private record Call(String request, String body, String work, int agents) {
        String route() {
            return request.replaceFirst("\\?.*", "")
                    .replace("/uptime", "/{name}")
                    .replace("/abcd", "/{id}");
        }
    }

    TracedRoutesIT() throws IOException {}

    @AfterEach
    void stop() {
        swarm.close();
        calls.close();
    }

    @Test
    void everyRouteIsCalledOrListed() {
        Set<String> unknown = new TreeSet<>(Contract.requests());
        Stream.of(TREE, LEDGER, VOTING, List.of(READ, FOUND, CHANNEL))
                .flatMap(List::stream)
                .map(Call::route)
                .forEach(unknown::remove);
        LOCAL_READS.forEach(path -> assertTrue(unknown.remove("GET " + path), path));
        Stream.of(LOCAL_CHANGES, REQUEST_ONLY, NOT_CALLED)
                .flatMap(Set::stream)
                .forEach(route -> assertTrue(unknown.remove(route), route));
        assertEquals(Set.of(), unknown);
    }

    @Test
    @Tag("slow")
    void inATree() throws Exception {
        swarm.startTree(AGENTS, "{gossip: {contentMax: 128KiB}, %s}".formatted(calls.settings()));
        Sidecar follower = swarm.agents().stream()
                .filter(agent ->
                        Objects.requireNonNull(agent.node().view().leadership()).leader()
                                != agent.node().self().id())
                .findFirst()
                .orElseThrow();
        values.put(
                "id",
                HexFormat.of()
                        .toHexDigits(
                                Objects.requireNonNull(follower.node().view().tree())
                                        .group(1)
                                        .group()));
        for (Call call : TREE) {
            send(follower, call);
            swarm.awaitConvergence(); // an entry that is overwritten on its way has no span
        }
        Sidecar other = swarm.agents().stream()
                .filter(agent -> !agent.equals(follower))
                .findFirst()
                .orElseThrow();
        Requests.to(other).put("/v1/entries/key", "x".repeat(200_000));
        swarm.awaitConvergence();
        send(follower, READ);
        calls.awaitAll();
        calls.awaitFetched();
    }

    @Test
    @Tag("slow")
    void atTheLedger(@TempDir Path folder) throws Exception {
        try (LocalLedger ledger = new LocalLedger(folder, "ada", "ben", "cleo")) {
            for (String name : List.of("ada", "ben", "cleo")) {
                ledger.start(
                        name,
                        Map.of("telemetry.endpoint", calls.receiver.endpoint(), "telemetry.followsPerSecond", "1000"));
            }
            ledger.awaitLeaders();
            for (Call call : LEDGER) {
                String response = send(ledger.agent("ada"), call);
                if (call.route().equals("POST /v1/sessions")) {
                    values.put(
                            "session",
                            new ObjectMapper()
                                    .readTree(response)
                                    .path("session")
                                    .asText());
                }
            }
            calls.awaitAll();
        }
    }

    @Test
    @Tag("slow")
    void amongVoters(@TempDir Path folder) throws Exception {
        TestAuthority authority = TestAuthority.create(folder);
        for (String name : List.of("agent-0", "agent-1")) {
            swarm.start(
                    "{store: {dataDir: '%1$s/%2$s'}, security: {authority: '%1$s/authority.pub', roll: '%1$s/roll'}, %3$s}"
                            .formatted(folder, name, calls.settings()));
        }
        Sidecar asker = swarm.agents().getFirst();
        swarm.awaitMembers();
        calls.call(asker, FOUND.request, enrolFirstAgent(authority), FOUND.work, FOUND.agents);
        Eventually.until(() -> swarm.agents().stream()
                        .allMatch(agent -> agent.voting().board().view().currentEpoch() != null)
                && asker.node().troubles().reason(Trouble.CENSUS).isEmpty());
        for (Call call : VOTING) {
            String response = send(asker, call);
            if (call.request.startsWith("POST")) {
                values.put(
                        "question",
                        new ObjectMapper().readTree(response).path("id").asText());
            }
            swarm.awaitConvergence();
        }
        calls.awaitAll();
        calls.awaitFetched();
        swarm.close(); // before its directories go
    }

    /** Makes the first agent the only voter, and the only one on the roll. Returns the founding. */
    private byte[] enrolFirstAgent(TestAuthority authority) throws IOException {
        Path folder = authority.folder();
        String place =
                CommandRun.at(swarm.agents().getFirst(), "census", "request").expect(0);
        Path places = Files.writeString(folder.resolve("places"), place);
        authority.sign("roll", places, "--out=" + folder.resolve("roll"));
        return Files.readAllBytes(authority.found(List.of(authority.file("agent-0", "request"))));
    }

    private String send(Sidecar agent, Call call) throws Exception {
        String request = Pattern.compile("\\{(\\w+)}")
                .matcher(call.request)
                .replaceAll(name -> values.getOrDefault(name.group(1), name.group(1)));
        return calls.call(agent, request, call.body.getBytes(StandardCharsets.UTF_8), call.work, call.agents);
    }
}
