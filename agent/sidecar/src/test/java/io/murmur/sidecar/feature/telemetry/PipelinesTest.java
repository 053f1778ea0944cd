package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.protocol.testing.Cases;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.telemetry.export.AgentResource;
import io.murmur.telemetry.export.Pipeline;
import io.opentelemetry.sdk.metrics.export.MetricReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PipelinesTest {
    private static final AgentResource AGENT = new AgentResource(7, "cup", "kitchen", "1");

    @TempDir
    private Path directory = Path.of("");

    private Config declared(String yaml) throws Exception {
        Path file = Files.writeString(directory.resolve("otel.yaml"), "file_format: '1.2'\n" + yaml);
        return ConfigReader.read("test", "", Map.of("OTEL_CONFIG_FILE", file.toString()));
    }

    private static Pipeline start(Config config) {
        return Pipelines.start(
                config, AGENT, new Troubles(), reader -> reader, _ -> {}, () -> List.of("named.example"));
    }

    @Test
    void theFileOverridesServiceAttributesInEitherForm() throws Exception {
        try (Pipeline pipeline = start(declared("""
                resource:
                  attributes_list: "service.name=listed,k8s.pod.name=cup-0"
                  attributes: [{name: service.version, value: named}]
                """))) {
            String all = pipeline.openTelemetry().toString();
            assertTrue(all.contains("service.name=\"listed\""), all);
            assertTrue(all.contains("k8s.pod.name=\"cup-0\""), all);
            assertTrue(all.contains("service.version=\"named\""), all);
            assertTrue(all.contains("murmur.agent.id=\"0000000000000007\""), all);
        }
    }

    @Test
    void aDeclaredPrometheusReaderHasTheAgentsLabelsAndCanBeCheckedWhileItRuns() throws Exception {
        int port = Ports.free();
        Config config = declared(
                "meter_provider: {readers: [{pull: {exporter: {prometheus/development: {host: 127.0.0.1, port: %d}}}}]}"
                        .formatted(port));
        try (Pipeline pipeline = start(config)) {
            pipeline.openTelemetry()
                    .getMeter("test")
                    .counterBuilder("cups")
                    .build()
                    .add(1);
            Pipelines.check(config, Assertions::fail);
            String series = ObservedSwarm.series(URI.create("http://127.0.0.1:" + port + "/metrics"))
                    .toString();
            assertTrue(
                    series.matches(".*cups_total\\{murmur_agent_name=\"cup\",murmur_agent_zone=[^}]*kitchen.*"),
                    series);
        }
    }

    @ParameterizedTest
    @Cases(
            quick = {"RESOURCE_ATTRIBUTES", "TRACES_SAMPLER_ARG", "BSP_MAX_QUEUE_SIZE", "EXPORTER_OTLP_HEADERS"},
            more = {
                "SERVICE_NAME",
                "CONFIG_FILE",
                "PROPAGATORS",
                "METRIC_EXPORT_INTERVAL",
                "ATTRIBUTE_COUNT_LIMIT",
                "ATTRIBUTE_VALUE_LENGTH_LIMIT",
                "SPAN_ATTRIBUTE_COUNT_LIMIT",
                "SPAN_ATTRIBUTE_VALUE_LENGTH_LIMIT",
                "SPAN_EVENT_COUNT_LIMIT",
                "SPAN_LINK_COUNT_LIMIT",
                "BSP_SCHEDULE_DELAY",
                "BSP_EXPORT_TIMEOUT",
                "BLRP_MAX_EXPORT_BATCH_SIZE",
                "EXPORTER_OTLP_TIMEOUT",
                "EXPORTER_OTLP_CERTIFICATE",
                "EXPORTER_OTLP_CLIENT_KEY",
                "EXPORTER_OTLP_LOGS_ENDPOINT"
            })
    @Timeout(60)
    void noValueOfAnInheritedVariableStopsTheAgent(String name) throws Exception {
        List<String> values =
                new ArrayList<>(List.of("0 1 20000 999999999 é=a a=é %C3%A9=a a=%FF a= =a , a\tb=c".split(" ", -1)));
        values.addAll(List.of(
                "k".repeat(255) + "=a", "k".repeat(256) + "=a", "a=" + "v".repeat(30_000), "a=b,".repeat(5_000)));
        for (String value : values) {
            Config config = ConfigReader.read(
                    "test",
                    "telemetry: {endpoint: 'http://127.0.0.1:1'}",
                    Map.of("OTEL_" + name, value, "OTEL_TRACES_SAMPLER", "traceidratio"));
            Assertions.assertDoesNotThrow(() -> Pipelines.check(config, _ -> {}), "value " + values.indexOf(value));
        }
    }

    @Test
    void theManualsFileIsValid() throws Exception {
        String page = Files.readString(Path.of("../../docs/operate/exporting.md"));
        Pipelines.check(declared(page.split("```(yaml\nfile_format.*\n)?", -1)[1]), Assertions::fail);
    }

    @Test
    void everyMetricReaderIsWrapped() throws Exception {
        Config file = declared("""
                meter_provider:
                  readers:
                    - periodic: {interval: 123456, exporter: {otlp_grpc: {endpoint: "http://127.0.0.1:1"}}}
                    - pull: {exporter: {prometheus/development: {host: 127.0.0.1, port: 0}}}
                """);
        Config variables = ConfigReader.read(
                "test",
                "telemetry: {prometheus: '127.0.0.1:0'}",
                Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", "http://127.0.0.1:1", "OTEL_METRIC_EXPORT_INTERVAL", "123456"));
        for (Config config : List.of(file, variables)) {
            List<MetricReader> wrapped = new ArrayList<>();
            Pipelines.start(
                            config,
                            AGENT,
                            new Troubles(),
                            reader -> {
                                wrapped.add(reader);
                                return reader;
                            },
                            _ -> {},
                            List::of)
                    .close(Duration.ZERO);
            assertEquals(2, wrapped.size());
            assertTrue(wrapped.getFirst().toString().contains("intervalNanos=123456000000"), wrapped.toString());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            zipkin: {}                                                | "zipkin"
            otlp_http: {endpoint: 'user:secret@127.0.0.1'}            | must be a valid URL
            otlp_http: {endpoint: 'http://user:secret x@127.0.0.1'}   | Invalid endpoint
            otlp_grpc: {endpoint: 'http://127.0.0.1?secret'}          | must not have a query
            otlp_http: {headers: [{name: key, value: "secret\\n"}]}   | header
            otlp_http: {timeout: secret}                              | batch.exporter.otlp_http.timeout
            otlp_http: {headers_list: 'key=secret' x}                 | line 2
            """)
    void theCheckFindsWhatIsWrongWithAFileAndQuotesNoValue(String exporter, String expected) throws Exception {
        Config config = declared("tracer_provider: {processors: [{batch: {exporter: {" + exporter + "}}}]}");
        String message = refusal(config);
        assertTrue(message.startsWith("OTEL_CONFIG_FILE: ") && message.contains(expected), message);
    }

    @Test
    void theCheckNamesAVariableThatTheSdkRejects() throws Exception {
        String variable = "OTEL_EXPORTER_OTLP_CERTIFICATE";
        Map<String, String> variables =
                Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", "https://127.0.0.1:1", variable, "/no/such/file");
        String message = refusal(ConfigReader.read("test", "", variables));
        assertTrue(message.startsWith(variable + ": "), message);
    }

    private static String refusal(Config config) {
        List<String> warnings = new ArrayList<>();
        Pipelines.check(config, warnings::add);
        assertEquals(1, warnings.size());
        String message = warnings.getFirst().replace("ignoring the variables for exporters: ", "");
        assertFalse(message.contains("secret") || message.contains("\n"), message);
        return message;
    }

    @Test
    void aWrongSettingIsStillAnError() throws Exception {
        Config config = ConfigReader.read(
                "test", "telemetry: {configuration: /no/such/file}", Map.of("OTEL_LOGS_EXPORTER", "none"));
        assertThrows(IllegalArgumentException.class, () -> Pipelines.check(config, Assertions::fail));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stalledClientsBlockNoScrapeAndPagesGetNone(boolean file) throws Exception {
        int port = Ports.free();
        Config config = file
                ? declared(
                        "meter_provider: {readers: [{pull: {exporter: {prometheus/development: {host: 127.0.0.1, port: %d}}}}]}"
                                .formatted(port))
                : ConfigReader.read("test", "telemetry: {prometheus: '127.0.0.1:%d'}".formatted(port), Map.of());
        List<Socket> stalled = new ArrayList<>();
        try (Pipeline _ = start(config)) {
            for (int i = 0; i < ScrapeServer.REQUESTS_MAX + 2; i++) {
                stalled.add(request(port, ""));
                assertEquals("HTTP/1.1 200", status(port, "agent.example", "Prometheus/2"));
            }
            assertEquals(-1, stalled.getFirst().getInputStream().read());
            assertEquals("HTTP/1.1 200", status(port, "127.0.0.1:" + port, "Mozilla/5.0"));
            assertEquals("HTTP/1.1 200", status(port, "Named.example:" + port, "Mozilla/5.0"));
            assertEquals("HTTP/1.1 403", status(port, "page.example", "Mozilla/5.0"));
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }

    private static Socket request(int port, String headers) throws IOException {
        Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port);
        socket.setSoTimeout(20_000);
        socket.getOutputStream().write(("GET /metrics HTTP/1.1\r\n" + headers).getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private static String status(int port, String host, String client) throws IOException {
        try (Socket socket =
                request(port, "Host: " + host + "\r\nUser-Agent: " + client + "\r\nConnection: close\r\n\r\n")) {
            return new String(socket.getInputStream().readAllBytes(), 0, 12, StandardCharsets.UTF_8);
        }
    }
}
