package io.murmur.sidecar.feature.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.LedgerKeyDocument;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.LedgerKeysDocument;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.LedgerProofDocument;
import io.murmur.sidecar.feature.telemetry.Dashboards;
import io.murmur.sidecar.feature.telemetry.OtlpReceiver;
import io.murmur.sidecar.feature.telemetry.OtlpReceiver.ReceivedSpan;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.InBothTopologies;
import io.murmur.sidecar.testing.PlainHttp;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;

/** Three agents found a ledger by gossip, and the test uses it through the command line. */
@Timeout(180)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class LedgerSwarmIT extends InBothTopologies {
    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final List<String> NAMES = List.of("ada", "ben", "cleo");
    private static final List<Integer> METRICS = Ports.free(3);

    @TempDir
    private static Path folder = Path.of("");

    @SuppressWarnings("NullAway.Init")
    private OtlpReceiver receiver;

    @SuppressWarnings("NullAway.Init")
    private LocalLedger ledger;

    @Override
    protected void startAgents() throws Exception {
        receiver = new OtlpReceiver();
        ledger = new LocalLedger(swarm, folder.resolve(topology.name()), NAMES.toArray(String[]::new));
        for (String name : NAMES) {
            ledger.start(
                    name,
                    Map.of(
                            "telemetry.endpoint",
                            receiver.endpoint(),
                            "telemetry.interval",
                            "500ms",
                            "telemetry.prometheus",
                            "127.0.0.1:" + METRICS.get(NAMES.indexOf(name))));
        }
        ledger.awaitLeaders();
        PlainHttp.send(PlainHttp.request(ledger.agent("ben"), "/v1/ledger/traced")
                .header("traceparent", "00-" + TRACE + "-00f067aa0ba902b7-01")
                .PUT(BodyPublishers.ofString("value")));
    }

    @AfterParameterizedClassInvocation
    void stop() {
        ledger.close();
        receiver.close();
    }

    @Test
    void anAcknowledgedWriteIsVisibleAtEveryAgent() {
        String cursor = Json.read(ledger.at("ada", "ledger list --json").assertSuccess(), LedgerKeysDocument.class)
                .cursor();
        ledger.at("ada", "ledger put colour red --if-version=0").assertSuccess();
        assertEquals("red", ledger.at("ben", "ledger get colour").assertSuccess());
        ledger.at("cleo", "ledger cas colour red blue").assertSuccess();
        assertEquals(1, ledger.at("ada", "ledger cas colour red green").code());
        assertEquals(
                "colour = blue", ledger.at("ben", "ledger list --prefix=col").assertSuccess());
        ledger.at("ben", "ledger delete colour").assertSuccess();
        assertEquals(1, ledger.at("cleo", "ledger get colour").code());
        assertEquals("-5", ledger.at("cleo", "ledger add stock -5").assertSuccess());
        assertEquals(
                "put colour = red\nput colour = blue\ndelete colour",
                ledger.at("cleo", "ledger watch --prefix=col --count=3 --since=" + cursor)
                        .assertSuccess());
    }

    @Test
    void lockedCommandsRunSeriallyWithIncreasingTokens() throws Exception {
        Path tokens = Files.createFile(folder.resolve(topology + ".tokens"));
        // The path is passed as @FILE, which picocli must not expand.
        String script = "f=${0#@}; mkdir $f.in && echo $MURMUR_LOCK_TOKEN >>$f && sleep 0.1 && rmdir $f.in && exit 7";
        NAMES.stream()
                .map(name -> lock(name, "--ttl=5m job", script, "@" + tokens))
                .toList()
                .forEach(run -> assertEquals(7, run.join().code(), run.join().err()));

        List<Long> seen = Files.readAllLines(tokens).stream().map(Long::valueOf).toList();
        assertEquals(NAMES.size(), seen.size());
        assertEquals(List.copyOf(new TreeSet<>(seen)), seen);
        assertEquals(1, ledger.at("ada", "ledger holders job").code());
    }

    private CompletableFuture<CommandRun> lock(String agent, String words, String script, String argument) {
        return CompletableFuture.supplyAsync(
                () -> ledger.at(agent, "lock --wait=1m " + words, "--", "sh", "-c", script, argument),
                Thread.ofPlatform()::start);
    }

    @Test
    void aProofVerifiesOfflineUnlessItIsAltered() throws Exception {
        ledger.at("ada", "ledger put price ten").assertSuccess();
        String proof = ledger.at("ben", "ledger proof price").assertSuccess();
        String signers = NAMES.stream()
                .map(name -> ledger.agent(name).node().writer().hex())
                .collect(Collectors.joining(",", "--signer=", ""));
        String root =
                "--root=" + Json.read(proof, LedgerProofDocument.class).anchor().root();

        assertTrue(verify(proof, signers).assertSuccess().startsWith("price = ten"));
        assertTrue(verify(proof, root).assertSuccess().startsWith("price = ten"));
        assertTrue(verify(ledger.at("cleo", "ledger proof none").assertSuccess(), signers)
                .assertSuccess()
                .startsWith("none is missing"));
        assertEquals(1, verify(proof.replace("\"ten\"", "\"one\""), root).code());
        assertEquals(
                1,
                verify(proof.replace("\"position\":", "\"position\":1"), root).code());
        assertEquals(1, verify(proof, "--root=" + "1".repeat(64)).code());
        assertEquals(1, verify(proof, "--signer=" + "1".repeat(32)).code());
        assertEquals(2, verify("{}", root).code());
    }

    @Test
    void aWriteIsProvedAfterItsKeyHasChanged() throws Exception {
        long version = Json.read(ledger.at("ada", "ledger put bid low --json").assertSuccess(), LedgerKeyDocument.class)
                .version();
        ledger.at("ada", "ledger put bid high").assertSuccess();
        String proof =
                ledger.at("ben", "ledger proof bid --at-version=" + version).assertSuccess();
        String signer = "--signer=" + ledger.agent("ben").node().writer().hex();
        assertTrue(verify(proof, signer).assertSuccess().startsWith("bid = low"));
        assertEquals(
                1,
                verify(proof.replace("\"write\":" + version + ",", ""), signer).code());
        assertEquals(1, ledger.at("ben", "ledger proof bid --at-version=999999").code());
    }

    private static CommandRun verify(String proof, String trusted) throws IOException {
        return CommandRun.of(
                "ledger",
                "verify",
                trusted,
                Files.writeString(folder.resolve("proof"), proof).toString());
    }

    @Test
    void theAgentsExportEveryMetricOfTheLedgerDashboard() throws Exception {
        Set<String> missing = new TreeSet<>();
        Dashboards.panels().stream()
                .filter(panel -> panel.title().startsWith("Murmur / Ledger"))
                .forEach(panel -> missing.addAll(panel.metrics()));
        missing.removeIf(metric -> metric.startsWith("murmur_lock_")); // not in the basic set
        assertTrue(missing.size() > 10);
        for (int port : METRICS) {
            String scraped = PlainHttp.get(URI.create("http://127.0.0.1:" + port + "/metrics"), "text/plain");
            missing.removeIf(metric -> scraped.contains("\n" + metric + "{"));
        }
        assertEquals(Set.of(), missing);
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void oneTraceLeadsFromTheRequestToEveryReplica() throws Exception {
        String route = "PUT /v1/ledger/{key}";
        receiver.await(
                "the whole trace",
                () -> spans(route).count() == 1
                        && spans("replicate").findAny().isPresent()
                        && spans("apply").map(ReceivedSpan::agent).distinct().count() == 3);

        assertEquals(
                spans(route).map(ReceivedSpan::id).toList(),
                Stream.concat(spans("replicate"), spans("apply"))
                        .map(ReceivedSpan::parent)
                        .distinct()
                        .toList());
    }

    private Stream<ReceivedSpan> spans(String name) {
        return receiver.spans().stream()
                .filter(exported -> exported.trace().equals(TRACE)
                        && exported.span().getName().equals(name));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aDeadAgentLosesItsLocksAndAMinorityServesNoReads() throws Exception {
        Path pid = folder.resolve(topology + ".pid");
        CompletableFuture<CommandRun> holder =
                lock("cleo", "--ttl=15s chief", "echo $$ >$0; exec sleep 170", pid.toString());
        receiver.await("the command runs", () -> pid.toFile().length() > 0);
        assertEquals(1, ledger.at("ada", "lock --wait=0s chief", "--", "true").code());

        ledger.stop("cleo");
        assertEquals(3, holder.join().code());
        assertTrue(
                ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).isEmpty());
        ledger.at("ada", "lock --ttl=5m --wait=1m chief", "--", "true").assertSuccess();

        ledger.stop("ben");
        Sidecar alone = ledger.agent("ada");
        receiver.await(
                "its health reports the lost leader",
                () -> alone.node().troubles().reason(Trouble.LEDGER).contains("no leader"));
        try (HttpClient http = HttpClient.newHttpClient()) {
            assertEquals(
                    503,
                    http.send(
                                    PlainHttp.request(alone, "/v1/ledger/traced?deadline=200ms")
                                            .build(),
                                    BodyHandlers.discarding())
                            .statusCode());
        }
    }
}
