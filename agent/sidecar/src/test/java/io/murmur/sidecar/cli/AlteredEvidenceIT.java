package io.murmur.sidecar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import io.murmur.protocol.testing.Quick;
import io.murmur.sidecar.cli.Alterations.Alteration;
import io.murmur.sidecar.cli.EvidenceKinds.Kind;
import io.murmur.sidecar.cli.base.Terminal;
import io.murmur.sidecar.testing.CommandRun;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every verifier refuses altered evidence in one line, or reports the same as for the genuine one. {@code
 * -Devidence.alterations} sets the number for each kind, and {@code -Devidence.kinds} selects kinds by a pattern.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AlteredEvidenceIT {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private final HttpServer lyingAgent;
    private volatile Path file = Path.of("");
    private List<Kind> kinds = List.of();

    AlteredEvidenceIT() throws IOException {
        lyingAgent = HttpServer.create();
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        kinds = EvidenceKinds.all(folder);
        file = folder.resolve("evidence");
        lyingAgent.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        lyingAgent.createContext("/", exchange -> {
            try (exchange) {
                byte[] response = Files.readAllBytes(file);
                exchange.getResponseHeaders().add("Connection", "close"); // avoids a delayed ACK
                exchange.sendResponseHeaders(200, response.length);
                exchange.getResponseBody().write(response);
            }
        });
        lyingAgent.start();
    }

    @AfterAll
    void stop() {
        lyingAgent.stop(0);
    }

    Stream<Kind> kinds() {
        return kinds.stream().filter(kind -> kind.name().matches(System.getProperty("evidence.kinds", ".*")));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void someAlterationsGiveNoFalseReport(Kind kind) throws IOException {
        assertNoFalseReport(kind, Quick.runs(8));
    }

    /** The default exceeds the number of alterations of the largest JSON document, so it covers every field. */
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("kinds")
    void noAlterationGivesAFalseReport(Kind kind) throws IOException {
        assertNoFalseReport(kind, Integer.getInteger("evidence.alterations", 400));
    }

    private void assertNoFalseReport(Kind kind, int count) throws IOException {
        long seed = "random".equals(System.getProperty("murmur.seed"))
                ? new Random().nextLong()
                : Long.getLong("murmur.seed", 1);
        List<String> commands = kind.command().startsWith("ledger verify") // it has no JSON
                ? List.of(kind.command())
                : List.of(kind.command(), kind.command() + " --json");
        List<String> genuine = new ArrayList<>();
        Files.write(file, kind.bytes());
        for (String command : commands) {
            genuine.add(report(kind, command, run(command)));
        }
        List<String> faults = new ArrayList<>();
        for (Alteration alteration : alterations(kind, count, new Random(seed))) {
            Files.write(file, alteration.result().get());
            for (int i = 0; i < commands.size(); i++) {
                CommandRun run = run(commands.get(i));
                if (run.code() == 0 ? !genuine.get(i).equals(report(kind, commands.get(i), run)) : !isRefusal(run)) {
                    faults.add("%n%s: %.400s".formatted(alteration.name(), run));
                }
            }
        }
        assertEquals(List.of(), faults, kind + " with seed " + seed);
    }

    private List<Alteration> alterations(Kind kind, int count, Random random) throws IOException {
        byte[] bytes = kind.bytes();
        List<Alteration> all = new ArrayList<>();
        while (all.size() < count) {
            List<Alteration> pass = new ArrayList<>(Alterations.of(bytes, random));
            all.add(new Alteration("truncate", () -> Arrays.copyOf(bytes, random.nextInt(bytes.length))));
            List<Alteration> whole = new ArrayList<>();
            whole.add(new Alteration("empty", () -> new byte[0]));
            whole.add(new Alteration(
                    "repeat", () -> new String(bytes, UTF_8).repeat(2).getBytes(UTF_8)));
            kinds.forEach(other -> whole.add(new Alteration("substitute " + other, other::bytes)));
            // Near the start, so that the many bytes of a large file do not displace them.
            whole.forEach(each -> pass.add(random.nextInt(Math.min(pass.size(), 200)), each));
            pass.stream().filter(each -> !each.name().matches(kind.stillTrue())).forEach(all::add);
        }
        return all.subList(0, count);
    }

    private CommandRun run(String command) {
        // A pipe gets a field's value unchanged.
        return command.startsWith("map get") ? Terminal.run(words(command)) : CommandRun.of(words(command));
    }

    private String[] words(String command) {
        String api = command.contains("FILE")
                ? ""
                : " --api=127.0.0.1:" + lyingAgent.getAddress().getPort();
        return Stream.of((command + api).split(" "))
                .map(word -> word.equals("FILE") ? file.toString() : word)
                .toArray(String[]::new);
    }

    private static boolean isRefusal(CommandRun run) {
        return (run.code() == 1 || run.code() == 2)
                && (run.out() + run.err())
                        .matches("(murmur: |NOT PROVED: |REFUSED: |\\{\"(accepted|verified)\":false)\\P{Cc}*\n");
    }

    /** Returns the output of a successful run, without the fields that it marks as not verified. */
    private static String report(Kind kind, String command, CommandRun run) throws IOException {
        String all = run.expect(0) + run.err();
        assertFalse(all.contains("\n" + Alterations.FORGED_LINE) || all.contains("\r") || all.contains("\033"), all);
        if (!command.endsWith("--json") || kind.unverified().isEmpty()) {
            return run.out().replaceAll("(?m)^age +\\d+ s \\(not verified\\)\n| \\(not verified: .*\\)$", "");
        }
        assertTrue(run.err().contains("not verified: " + String.join(", ", kind.unverified())), all);
        JsonNode document = JSON.readTree(run.out());
        kind.unverified().forEach(field -> remove(document, field));
        return document.toString();
    }

    private static void remove(JsonNode node, String path) {
        int dot = path.indexOf('.');
        if (!(node instanceof ObjectNode object)) {
            node.forEach(item -> remove(item, path));
        } else if (dot < 0) {
            object.remove(path);
        } else {
            remove(object.path(path.substring(0, dot)), path.substring(dot + 1));
        }
    }

    @Test
    void aHugeFileIsRefusedInOneLine() throws IOException {
        for (Kind kind : kinds().filter(each -> each.command().contains("FILE")).toList()) {
            try (RandomAccessFile sparse =
                    new RandomAccessFile(Files.write(file, kind.bytes()).toFile(), "rw")) {
                sparse.setLength(3L << 30);
            }
            assertRefused(kind.command());
        }
    }

    @Test
    void genuineEvidenceOfSomethingElseIsRefused() throws IOException {
        serve("histogram");
        assertRefused("aggregate get queue --proof");
        assertRefused("aggregate get disk --agent=" + "1".repeat(16));
        assertRefused("aggregate get disk --proof --quantiles=0.1");
        serve("field");
        assertRefused("map get other f --verify");
        assertRefused("map get owners g --verify");
        assertRefused("map get owners f --root=" + "1".repeat(64));
        serve("page");
        assertRefused("set list blocked --after=e4 --verify");
    }

    @Test
    void anAgentCannotChooseWhichConcurrentValueWins() throws IOException {
        ObjectNode field = JSON.readValue(serve("field").toFile(), ObjectNode.class);
        ObjectNode winner = field.deepCopy().retain("value", "owner", "writtenMillis");
        field.setAll((ObjectNode) field.withArrayProperty("concurrent").set(0, winner));
        field.withArrayProperty("proofs").add(field.at("/proofs/0")).remove(0);
        Files.writeString(file, field.toString());
        assertRefused("map get owners f --verify");
    }

    @Test
    void aProofUnderAnotherRootNamesThatRootAndNoValue() throws IOException {
        ObjectNode expected = JSON.readValue(serve("key").toFile(), ObjectNode.class);
        expected.remove(List.of("verdict", "entry", "content"));

        ObjectNode refusal = JSON.readValue(
                run("proof balance --json --root=" + "1".repeat(64)).expect(1), ObjectNode.class);

        assertTrue(refusal.remove("reason").asText().contains("another root"));
        assertEquals(expected.put("verified", false), refusal);
    }

    @Test
    void aPipeGetsAVerifiedValueUnchangedAndThenTheVerdict() throws IOException {
        String value = JSON.readTree(serve("field").toFile()).get("value").asText();
        assertTrue(value.startsWith(EvidenceKinds.HOSTILE));

        assertEquals(
                value + "\nverified: 2 parts are under the swarm root, with valid signatures\n",
                CommandRun.of(words("map get owners f --verify")).expect(0));
    }

    @Test
    void aLedgerProofVerifiesWithAddedFieldsAndNamesThem() throws IOException {
        ObjectNode proof = JSON.readValue(serve("ledger key").toFile(), ObjectNode.class);
        String command = "ledger verify FILE --root=" + proof.at("/anchor/root").asText();
        CommandRun genuine = run(command);
        assertEquals("", genuine.err());
        proof.withObjectProperty("content").put("note\033", 1);
        proof.putObject("saved").put("by", "cron");
        Files.writeString(file, proof.toString());

        CommandRun added = run(command);

        assertEquals(genuine.expect(0), added.expect(0));
        assertTrue(added.err().matches("murmur: not verified: the added fields note\\P{Cc}+, saved\n"), added.err());
    }

    @ParameterizedTest
    @ValueSource(strings = {"value", "Value", "VALUEBASE64"})
    void aFieldThatAnotherParserCouldTakeForAVerifiedOneIsRefused(String field) throws IOException {
        String proof = Files.readString(serve("ledger key"));
        Files.writeString(file, proof.replaceFirst("\"value\":", "\"" + field + "\":\"forged\",$0"));

        assertRefused("ledger verify FILE --root="
                + JSON.readTree(proof).at("/anchor/root").asText());
    }

    @ParameterizedTest
    @ValueSource(strings = {"aggregate get queue --proof", "aggregate verify FILE"})
    void anAggregateShowsNamesAndItsAgeAsNotVerified(String command) throws IOException {
        ObjectNode aggregate = JSON.readValue(serve("top").toFile(), ObjectNode.class);
        aggregate.withObjectProperty("coverage").put("ageMillis", 7_000);
        Files.writeString(file, aggregate.toString());

        List<String> lines = run(command).expect(0).lines().toList();

        String ada = aggregate.at("/figures/top/1/id").asText();
        assertTrue(lines.contains("top       3 at " + ada + " (not verified: ada)"), lines::toString);
        assertTrue(lines.contains("age       7 s (not verified)"), lines::toString);
    }

    private Path serve(String name) throws IOException {
        return Files.write(
                file,
                kinds.stream()
                        .filter(kind -> kind.name().equals(name))
                        .findFirst()
                        .orElseThrow()
                        .bytes());
    }

    private void assertRefused(String command) {
        CommandRun run = run(command);
        assertTrue(isRefusal(run), () -> command + ": " + run);
    }
}
