package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.sidecar.feature.log.Console;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.telemetry.export.AgentResource;
import io.murmur.telemetry.export.Pipeline;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("replaces standard output")
@SuppressWarnings("SystemOut")
class ConsoleExportTest {
    private static final String FILE = """
            file_format: "1.2"
            tracer_provider: {processors: [simple: {exporter: {console: }}]}
            meter_provider: {readers: [periodic: {exporter: {console: }}]}
            logger_provider: {processors: [simple: {exporter: {console: {}}}]}
            """;

    private final PrintStream original = System.out;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final List<Boolean> accepted = new CopyOnWriteArrayList<>();
    private final Semaphore traces = new Semaphore(0);
    private @Nullable HttpServer receiver;

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void capture() {
        System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void restore() {
        System.setOut(original);
        if (receiver != null) {
            receiver.stop(0);
        }
    }

    private static Map<String, String> variables(String exporters) {
        Map<String, String> variables = new HashMap<>(Map.of("OTEL_METRIC_EXPORT_INTERVAL", "999999"));
        List.of("TRACES", "METRICS", "LOGS")
                .forEach(signal -> variables.put("OTEL_" + signal + "_EXPORTER", exporters));
        return variables;
    }

    private Pipeline start(boolean file) throws Exception {
        Path path = Files.writeString(directory.resolve("otel.yaml"), FILE);
        return start(file ? Map.of("OTEL_CONFIG_FILE", path.toString()) : variables("console"));
    }

    private Pipeline start(Map<String, String> variables) throws Exception {
        return Pipelines.start(
                ConfigReader.read("test", "", variables),
                new AgentResource(7, "cup", "kitchen", "1"),
                new Troubles(),
                reader -> reader,
                accepted::add,
                List::of);
    }

    private static void emit(Pipeline pipeline, String text) {
        OpenTelemetry sdk = pipeline.openTelemetry();
        Attributes attributes =
                Attributes.of(AttributeKey.stringKey("key"), text, AttributeKey.stringArrayKey("keys"), List.of(text));
        sdk.getTracer("test")
                .spanBuilder("pour")
                .setAllAttributes(attributes)
                .startSpan()
                .end();
        sdk.getMeter("test").counterBuilder("cups").build().add(1, attributes);
        sdk.getLogsBridge()
                .get("test")
                .logRecordBuilder()
                .setEventName("spilled")
                .setBody(text)
                .setAllAttributes(attributes)
                .emit();
    }

    private long printed(String text) {
        return out.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.contains(text))
                .count();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyItemIsOneEscapedLineThatBypassesTheLog(boolean file) throws Exception {
        StringWriter log = new StringWriter();
        try (Console _ = Console.install(new PrintWriter(log), Config.DEFAULT.log());
                Pipeline pipeline = start(file);
                LogBridge _ = LogBridge.install(pipeline.openTelemetry())) {
            for (int i = 0; i < 100; i++) {
                emit(pipeline, "tea\nforged\u001b[31m");
            }
            pipeline.flush();
            pipeline.flush(); // would print what has looped back
            assertEquals(100, printed("'pour'"));
            assertEquals(100, printed("[eventName: spilled] 'tea\\nforged\\u001b[31m'"));
            assertEquals(2, printed("name=cups"));
            assertEquals(202, printed("forged"));
            assertEquals(0, printed("\u001b"));
            assertFalse(log.toString().contains("forged"), log.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBlockedConsoleDropsItemsAndBlocksNoCaller(boolean file) throws Exception {
        try (Pipeline pipeline = start(file)) {
            synchronized (out) { // as a full pipe blocks each write
                assertTimeoutPreemptively(Duration.ofSeconds(20), () -> {
                    for (int i = 0; i < 3_000; i++) {
                        emit(pipeline, "tea");
                    }
                });
            }
            pipeline.flush();
            for (String item : List.of("'pour'", "spilled")) {
                assertTrue(printed(item) >= 2_048 && printed(item) < 3_000, item + ": " + printed(item));
            }
        }
    }

    @Test
    void aBlockedConsoleDoesNotDelayAReceiver() throws Exception {
        Map<String, String> variables = withReceiver("console,otlp");
        variables.put("OTEL_BSP_MAX_EXPORT_BATCH_SIZE", "1");
        try (Pipeline pipeline = start(variables)) {
            synchronized (out) {
                assertTimeoutPreemptively(Duration.ofSeconds(20), () -> {
                    emit(pipeline, "tea");
                    emit(pipeline, "milk");
                    traces.acquire(2);
                });
            }
            pipeline.flush();
            assertEquals(2, printed("'pour'"));
        }
    }

    /** A rollup's members forget the counts that are accepted. */
    @ParameterizedTest
    @ValueSource(strings = {"console", "otlp,console"})
    void theConsoleAcceptsMetricsOnlyIfThereIsNoReceiver(String exporters) throws Exception {
        try (Pipeline pipeline = start(withReceiver(exporters))) {
            emit(pipeline, "tea");
            pipeline.flush();
            assertEquals(1, printed("name=cups"));
            assertEquals(List.of(exporters.equals("console")), accepted);
        }
    }

    /** Starts a receiver that takes only traces. {@link OtlpReceiver} would refuse signals outside the registry. */
    private Map<String, String> withReceiver(String exporters) throws IOException {
        receiver = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/v1/traces", exchange -> {
                    exchange.getRequestBody().readAllBytes();
                    exchange.sendResponseHeaders(200, -1);
                    exchange.close();
                    traces.release();
                });
        receiver.start();
        Map<String, String> variables = variables(exporters);
        variables.put(
                "OTEL_EXPORTER_OTLP_ENDPOINT",
                "http://127.0.0.1:" + receiver.getAddress().getPort());
        return variables;
    }
}
