package io.murmur.sidecar.cli.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.Launched;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** {@code murmur export} and {@code murmur import}. */
@Timeout(120)
@Isolated("the commands run full collections, which would pause other agents")
class TransferIT {
    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    private final Path folder;

    TransferIT(@TempDir Path folder) {
        this.folder = folder;
    }

    private void start(String... settings) {
        for (String yaml : settings) {
            swarm.start(yaml);
        }
        swarm.awaitMembers();
        swarm.agents().forEach(agent -> CommandRun.soon(agent, "health"));
    }

    private static String export(List<String> records) {
        return ExportFile.HEADER + "\n" + String.join("\n", records) + "\n{\"records\":" + records.size() + "}\n";
    }

    private static String key(String key, String value) {
        return Json.text(new ExportLine("key", key, null, null, value, null, "swarm", null));
    }

    private static String keys(int count) {
        return export(IntStream.range(0, count)
                .mapToObj(i -> key("k" + (1_000 + i), "v"))
                .toList());
    }

    private CommandRun importAt(int agent, String export) throws IOException {
        return swarm.at(
                agent,
                "import",
                Files.writeString(folder.resolve("export"), export).toString());
    }

    private static void assertSays(int code, String text, CommandRun run) {
        run.expect(code);
        assertTrue(run.err().contains(text), run.err());
    }

    @Test
    void anExportEqualsWhatWasImportedHoweverOften() throws IOException {
        start("{}", "{}");
        String export = ExportFileTest.fixture();
        swarm.at(0, "counter", "add", "app/jobs", "5").expect(0);
        swarm.at(0, "map", "put", "owners", "billing", "other").expect(0);
        for (int agent : List.of(0, 0, 1)) {
            assertSays(0, "records imported: 16;", importAt(agent, export));
            swarm.awaitConvergence();
            assertEquals(export, swarm.at(agent, "export").expect(0));
        }
        assertEquals("007", swarm.at(1, "get", "app/007").assertSuccess());
        List<String> selected =
                export.lines().filter(line -> line.matches(".*\"(app/|idle).*")).toList();
        assertEquals(
                export(selected),
                swarm.at(0, "export", "--prefix=app/", "--prefix=idle").expect(0));
    }

    @Test
    void aRepeatAtAnotherAgentAtOnceAddsNothingToACounter() throws IOException {
        String slow = "gossip: {interval: 500ms, newsInterval: 500ms, hotInterval: 500ms}";
        start(slow, slow);
        String export = export(List.of("{\"kind\":\"counter\",\"key\":\"jobs\",\"value\":\"3\"}"));
        importAt(0, export).expect(0);
        importAt(1, export).expect(0);
        assertEquals("3", swarm.at(1, "counter", "get", "jobs").assertSuccess());
        swarm.awaitConvergence();
        assertEquals("3", swarm.at(0, "counter", "get", "jobs").assertSuccess());
    }

    @Test
    void theLastLineOfAKeyOrFieldWinsWhateverItsSize() throws IOException {
        start("{}");
        String field = "{\"kind\":\"map\",\"key\":\"m\",\"element\":\"f\",\"value\":\"%s\"}";
        List<String> lines = new ArrayList<>();
        for (String value : List.of("1", "2".repeat(5_000), "3", "4")) {
            lines.addAll(List.of(key("a", value), key("b", value), field.formatted(value), field.formatted(value)));
        }
        importAt(0, export(lines)).expect(0);
        assertEquals(
                export(List.of(field.formatted("4"), key("a", "4"), key("b", "4"))),
                swarm.at(0, "export").expect(0));
    }

    @Test
    void aCounterIsSetEvenIfTheDifferenceExceeds64Bits() throws IOException {
        start("{}");
        for (long value : List.of(-9L, Long.MAX_VALUE, Long.MIN_VALUE)) {
            importAt(0, export(List.of("{\"kind\":\"counter\",\"key\":\"jobs\",\"value\":\"" + value + "\"}")))
                    .expect(0);
            assertEquals("" + value, swarm.at(0, "counter", "get", "jobs").assertSuccess());
        }
    }

    @Test
    void aRepeatWritesNoElementOrNumberAgain() throws Exception {
        start("{}");
        String export = export(ExportFileTest.fixture().lines().skip(1).limit(9).toList());
        importAt(0, export).expect(0);
        swarm.at(0, "export").expect(0); // a read publishes the last additions
        String root = Requests.to(swarm.agent(0)).root();
        importAt(0, export).expect(0);
        assertEquals(export, swarm.at(0, "export").expect(0));
        assertEquals(root, Requests.to(swarm.agent(0)).root());
    }

    @Test
    void valuesOfAnySizeArriveWhateverTheAgentsInlineLimit() throws IOException {
        start("limits: {value: 100B}");
        String binary = Json.text(new ExportLine("key", null, "/y8=", null, null, "////".repeat(9_000), "group", null));
        String export =
                export(List.of(key("..", "é".repeat(50_000)), key("a", "1"), key("b", "x".repeat(200)), binary));
        importAt(0, export).expect(0);
        assertEquals(export, swarm.at(0, "export").expect(0));
    }

    @Test
    @Tag("thorough")
    void anExportHasAllPages() throws IOException {
        start("{}");
        List<String> records =
                IntStream.range(10_000, 20_001).mapToObj(i -> key("k" + i, "v")).toList();
        importAt(0, export(records)).expect(0);
        assertTrue(export(records).equals(swarm.at(0, "export").expect(0)), "the export differs");
    }

    @Test
    void aKeyExpiresWhenItWouldHaveAndAnExpiredOneIsSkipped() throws IOException {
        start("{}");
        long began = System.currentTimeMillis();
        long ends = began + 3_600_000;
        String export = export(Stream.of(
                        new ExportLine("key", "small", null, null, "1", null, null, ends),
                        new ExportLine("key", "large", null, null, "1".repeat(20_000), null, null, ends),
                        new ExportLine("key", "expired", null, null, "1", null, null, began))
                .map(Json::text)
                .toList());
        assertSays(0, "records imported: 2; expired keys skipped: 1", importAt(0, export));
        swarm.at(0, "get", "expired").expect(1);
        String exported = swarm.at(0, "export").expect(0);
        for (String key : List.of("small", "large")) {
            EntryDocument entry = Json.read(swarm.at(0, "get", key, "--json").expect(0), EntryDocument.class);
            long stored = Objects.requireNonNull(entry.endsMillis());
            assertEquals((double) ends, (double) stored, (double) (System.currentTimeMillis() - began + 10));
            assertTrue(exported.contains("\"endsMillis\":" + stored), key);
        }
    }

    @Test
    void anExportSaysWhatItLeavesOut() {
        start("{}");
        swarm.at(0, "put", "plain", "1").expect(0);
        for (String option : List.of("--own", "--ephemeral", "--scope=agent")) {
            swarm.at(0, "put", "other", "1", option).expect(0);
        }
        CommandRun run = swarm.at(0, "export");
        assertEquals(export(List.of(key("plain", "1"))), run.out());
        assertSays(0, "not exported: the ledger", run);
        assertSays(0, "records exported: 1; owned or ephemeral keys skipped: 2", run);
    }

    @Test
    void aValueThatCannotBeFetchedMakesTheExportPartial() throws IOException {
        start("{agent: {leave: 10ms}}", "limits: {contents: 1KiB}", "limits: {contents: 1KiB}");
        importAt(0, export(List.of(key("large", "x".repeat(20_000)), key("small", "1"))))
                .expect(0);
        swarm.awaitConvergence();
        swarm.leave(swarm.agent(0));
        CommandRun run = swarm.at(1, "export");
        assertSays(1, "left out large: ", run);
        assertSays(0, "records imported: 1; expired keys skipped: 0; the export was partial: ", importAt(1, run.out()));
    }

    @Test
    void anExportHasEveryAvailableValueInOrderAndNamesTheOthers() throws IOException {
        start("{}", "gossip: {contentMax: 0B}");
        List<String> records = IntStream.range(10, 40)
                .mapToObj(i -> key("k" + i, String.valueOf(i).repeat(i % 3 == 0 ? 1 : 10_000)))
                .toList();
        importAt(0, export(records)).expect(0);
        swarm.awaitConvergence();
        IntStream.range(10, 40)
                .filter(i -> i % 3 == 1)
                .forEach(i -> swarm.at(1, "get", "k" + i).expect(0));
        swarm.stop(swarm.agent(0));
        CommandRun run = swarm.at(1, "export");
        IntStream.range(10, 40).filter(i -> i % 3 == 2).forEach(i -> assertSays(1, "left out k" + i + ": ", run));
        assertEquals(
                IntStream.range(10, 40)
                        .filter(i -> i % 3 != 2)
                        .mapToObj(i -> records.get(i - 10))
                        .toList(),
                run.out().lines().filter(line -> line.contains("\"kind\"")).toList());
    }

    @Test
    @Tag("thorough")
    void aBadLastLineOnStandardInputWritesNothing() throws Exception {
        start("{}");
        String api = "--api=" + CommandRun.api(swarm.agent(0));
        for (String export : List.of(keys(300).replace("\"k1299\"", "\"\""), keys(300))) {
            assertFalse(swarm.at(0, "export").expect(0).contains("k1000"));
            Process process = new ProcessBuilder(Launched.murmur(List.of(), "import", api)).start();
            try (OutputStream input = process.getOutputStream()) {
                input.write(export.getBytes(StandardCharsets.UTF_16));
            }
            String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
            boolean isValid = export.equals(keys(300));
            assertEquals(isValid ? 0 : 2, process.waitFor(), err);
            assertTrue(isValid || err.contains("standard input:301: key must have"), err);
        }
        assertEquals(keys(300), swarm.at(0, "export").expect(0));
    }

    @Test
    void anImportThatFillsTheAgentSaysHowFarItGot() throws IOException {
        start("limits: {entries: 200}");
        for (int attempt = 0; attempt < 2; attempt++) {
            assertSays(1, "stopped at line 202, after 200 records: Out of capacity", importAt(0, keys(300)));
        }
        CommandRun run = Eventually.read(() -> swarm.at(0, "export"), export -> export.code() == 1);
        assertSays(1, "records exported: 200; owned or ephemeral keys skipped: 0; the export is partial", run);
    }

    @Test
    void anImportWaitsForABusyAgent() throws IOException {
        String slow =
                "gossip: {interval: 200ms, newsInterval: 200ms, hotInterval: 200ms, newsMax: 2}\napi: {writeWait: 0s}";
        start(slow, slow);
        List<String> records = IntStream.range(10, 20)
                .mapToObj(i -> key("k" + i, "x".repeat(5_000)))
                .toList();
        importAt(0, export(records)).expect(0);
        assertEquals(export(records), swarm.at(0, "export").expect(0));
    }
}
