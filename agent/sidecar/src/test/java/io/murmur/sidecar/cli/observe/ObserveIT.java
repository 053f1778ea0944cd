package io.murmur.sidecar.cli.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.api.http.Chromium;
import io.murmur.sidecar.feature.telemetry.OtlpReceiver;
import io.murmur.sidecar.testing.Launched;
import io.murmur.sidecar.testing.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The telemetry of {@code murmur dev}, as a process with only some of the real programs on its {@code PATH}. */
@Tag("slow")
@Timeout(300)
class ObserveIT {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Makes every query outlast the viewer's refresh interval, as a loaded machine can. */
    private static final String SLOW_QUERIES = """
            window.fetch = (original => async (url, options) => {
              await new Promise(resolve => setTimeout(resolve, String(url).includes('/api/v1/query') ? 6000 : 0));
              return original(url, options);
            })(fetch)""";

    @TempDir
    private Path folder = Path.of("");

    private List<ProcessHandle> programs = List.of();

    @BeforeEach
    void createDirectories() throws IOException {
        Files.createDirectory(folder.resolve("bin"));
        Files.createDirectory(folder.resolve("tmp"));
    }

    @AfterEach
    void killPrograms() {
        programs.forEach(ProcessHandle::destroyForcibly);
    }

    @Test
    void oneCommandShowsEveryDashboardAndATraceOnLoopbackAndLeavesNothing() throws Exception {
        install("jaeger", "otelcol", "prometheus");
        assumeTrue(
                Files.exists(ROOT.resolve("agent/telemetry/viewer/target/index.html")),
                "skipped: there is no built viewer; run `npm ci && npm run build` in agent/telemetry/viewer");
        try (Program dev = start(Map.of(), "2", "--observe")) {
            JsonNode swarm = addresses(dev);
            assertEquals(List.of(), warnings(dev));
            assertTraceHasEveryAgent(swarm);
            assertEveryDashboardIsDrawn(swarm.at("/observe/dashboard").asText());
            assertEquals(3, programs.size());
            assertEquals(Set.of("127.0.0.1"), listeningHosts());

            dev.stop();

            assertEquals(0, dev.awaitExit(), dev.log());
            assertEquals(List.of(), warnings(dev));
            assertFalse(programs.stream().anyMatch(ProcessHandle::isAlive));
            try (Stream<Path> left = Files.list(folder.resolve("tmp"))) {
                assertEquals(List.of(), left.toList());
            }
        }
    }

    private void assertEveryDashboardIsDrawn(String viewer) throws Exception {
        try (Chromium browser = new Chromium(Files.createDirectory(folder.resolve("browser")))) {
            browser.show(1400, 600, false); // only panels in view are drawn
            browser.open(viewer + "?dashboard=murmur-ledger");
            browser.await("document.querySelector('canvas')");
            for (JsonNode file : get(viewer + "settings.json").get("dashboards")) {
                JsonNode dashboard = get(viewer + file.asText());
                String name = dashboard.get("title").asText().replace("Murmur / ", "");
                browser.evaluate(
                        "[...document.querySelectorAll('[role=tab]')].find(tab => tab.textContent == '%s').click()"
                                .formatted(name));
                browser.await(
                        "[...document.querySelectorAll('[data-testid=panel]')].some(panel => panel.innerText.startsWith('%s'))"
                                .formatted(dashboard.at("/panels/1/title").asText()));
                browser.await("!document.querySelector('[aria-label^=Loading i], [role=progressbar]')");
                assertEquals(
                        "",
                        browser.evaluate("document.querySelector('[role=alert]')?.innerText ?? ''")
                                .asText(),
                        name);
            }
            browser.evaluate(SLOW_QUERIES);
            browser.evaluate("document.querySelector('[role=tab]').click()");
            browser.await("document.body.innerText.includes('No alerts firing')");
            browser.evaluate("window.fetch = () => new Promise(() => window.refreshed = true)");
            browser.await("window.refreshed");
            assertTrue(
                    browser.evaluate("document.body.innerText.includes('No alerts firing')")
                            .asBoolean(),
                    "panels keep their data during a refresh");
            String alerts =
                    browser.evaluate("document.querySelector('nav a').href").asText();
            assertTrue(Loopback.get(alerts).isPresent(), alerts);
            assertEquals(List.of(), browser.errors());
        }
    }

    private Set<String> listeningHosts() throws IOException {
        Process sockets = new ProcessBuilder(Program.onThePath("ss"), "-Hltunp").start();
        return new String(sockets.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> programs.stream().anyMatch(program -> line.contains("pid=" + program.pid() + ",")))
                .map(line -> line.split(" +", -1)[4].replaceFirst(":\\d+$", ""))
                .collect(Collectors.toSet());
    }

    @Test
    void withABrokenCollectorAgentsReachJaegerAndPrometheusDirectly() throws Exception {
        install("jaeger", "prometheus");
        Path broken =
                Files.writeString(folder.resolve("bin/otelcol"), "#!/bin/sh\necho 'Error: unknown type'\nexit 3\n");
        assertTrue(broken.toFile().setExecutable(true));
        try (Program dev = start(Map.of(), "2", "--observe")) {
            JsonNode swarm = addresses(dev);

            assertTrue(dev.log().contains("otelcol exited with 3: Error: unknown type"), dev.log());
            assertTrue(dev.log().contains("no Collector"), dev.log());
            assertTraceHasEveryAgent(swarm);
            String query = swarm.at("/observe/prometheus").asText() + "/api/v1/query?query=murmur_state_size";
            dev.await("both agents", () -> get(query).at("/data/result").size() == 2);

            dev.kill();

            assertFalse(programs.isEmpty());
            programs.forEach(program -> program.onExit().join());
        }
    }

    @Test
    void withoutAnyProgramTheTraceIsInThePageAndTwoLinesSayWhatToInstall() throws Exception {
        try (Program dev = start(Map.of(), "2", "--observe");
                Chromium browser = new Chromium(Files.createDirectory(folder.resolve("browser")))) {
            JsonNode observed = addresses(dev).get("observe");
            assertEquals(1, observed.size(), observed.toString());
            assertEquals(2, warnings(dev).size(), dev.log());
            for (String program : List.of("`jaeger`", "`prometheus`", "`npm`")) {
                assertTrue(dev.log().contains(program), dev.log());
            }

            browser.open(observed.get("trace").asText());

            browser.await("/ada create.*ben process/s.test(document.querySelector('.waterfall').textContent)");
        }
    }

    @Test
    void withoutObserveTheVariablesSayWhereToExportAndAWrongOneIsNamed() throws Exception {
        int port = Ports.free();
        try (OtlpReceiver receiver = new OtlpReceiver();
                Program dev = start(
                        Map.of(
                                "OTEL_EXPORTER_OTLP_ENDPOINT", receiver.endpoint(),
                                "OTEL_EXPORTER_OTLP_COMPRESSION", "zip",
                                "OTEL_BSP_SCHEDULE_DELAY", "100",
                                "MURMUR_TELEMETRY_PROMETHEUS", "127.0.0.1:" + port,
                                "MURMUR_TELEMETRY_SPAN_SHARE", "1"),
                        "1")) {
            receiver.await("spans", () -> !receiver.spans().isEmpty());

            String metrics = "http://127.0.0.1:" + port + "/metrics";
            dev.await("metrics", () -> Loopback.get(metrics).orElse("").contains("murmur_"));
            assertEquals(1, warnings(dev).size(), dev.log());
            assertTrue(dev.log().contains("ignoring the variable OTEL_EXPORTER_OTLP_COMPRESSION"), dev.log());
        }
    }

    private static void assertTraceHasEveryAgent(JsonNode swarm) throws IOException {
        String trace = get(swarm.at("/observe/trace").asText().replace("/trace/", "/api/traces/"))
                .toString();
        swarm.get("agents").findValuesAsText("id").forEach(id -> assertTrue(trace.contains(id), trace));
    }

    private void install(String... names) throws IOException {
        for (String name : names) {
            Files.createSymbolicLink(folder.resolve("bin").resolve(name), Path.of(Program.onThePath(name)));
        }
    }

    private Program start(Map<String, String> variables, String... arguments) throws IOException {
        List<String> options = List.of("-Djava.io.tmpdir=" + folder.resolve("tmp"), "-Dmurmur.root=" + ROOT);
        List<String> command = Launched.murmur(options, "dev", "--port=0", "--json");
        command.addAll(List.of(arguments));
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("PATH", folder.resolve("bin").toString());
        return Program.start("dev", folder, command, environment);
    }

    private JsonNode addresses(Program dev) throws Exception {
        dev.await("the addresses", () -> {
            programs = ProcessHandle.of(dev.pid()).stream()
                    .flatMap(ProcessHandle::children)
                    .toList();
            return document(dev).isPresent();
        });
        return JSON.readTree(document(dev).orElseThrow());
    }

    private static Optional<String> document(Program dev) throws IOException {
        return dev.log()
                .lines()
                .filter(line -> line.startsWith("{") && line.endsWith("\"}"))
                .findFirst();
    }

    private static List<String> warnings(Program dev) throws IOException {
        return dev.log().lines().filter(line -> line.startsWith("murmur: ")).toList();
    }

    private static JsonNode get(String url) throws IOException {
        return JSON.readTree(Loopback.get(url).orElseThrow(() -> new IOException(url + " failed")));
    }
}
