package io.murmur.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.text.ConfigException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OtelVariablesTest {
    private static final String ENDPOINT = "OTEL_EXPORTER_OTLP_ENDPOINT=http://127.0.0.1:1";

    private static Config read(String yaml, String... variables) throws ConfigException {
        Map<String, String> environment = new HashMap<>();
        for (String variable : variables) {
            String[] parts = variable.split("=", 2);
            environment.put(parts[0], parts[1]);
        }
        return ConfigReader.read("test.yaml", yaml, environment);
    }

    private static List<String> exported(Config config) {
        return OtelVariables.SIGNALS.stream()
                .filter(signal ->
                        "otlp".equals(config.destinations().variables().get("OTEL_" + signal + "_EXPORTER")))
                .toList();
    }

    @Test
    void aSignalIsExportedOnlyIfItHasAnEndpointOrAnExporter() throws Exception {
        assertFalse(read("", "OTEL_SERVICE_NAME=otlp", "OTEL_EXPORTER_OTLP_ENDPOINT=")
                .destinations()
                .enabled());
        assertEquals(OtelVariables.SIGNALS, exported(read("", ENDPOINT)));
        assertEquals(List.of("TRACES"), exported(read("", "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT=http://127.0.0.1:1")));
        assertEquals(List.of("LOGS"), exported(read("", "OTEL_LOGS_EXPORTER=OTLP")));
        assertEquals(List.of("TRACES", "LOGS"), exported(read("", ENDPOINT, "OTEL_METRICS_EXPORTER=none")));
        assertEquals(
                "localhost:9464",
                read("", "OTEL_METRICS_EXPORTER=prometheus").destinations().prometheus());
    }

    @ParameterizedTest
    @ValueSource(strings = {"endpoint: 'http://127.0.0.1:2'", "prometheus: '127.0.0.1:2'", "configuration: otel.yaml"})
    void aDisabledSdkExportsNothing(String setting) throws Exception {
        assertFalse(read("telemetry: {" + setting + "}", "OTEL_SDK_DISABLED=True")
                .destinations()
                .enabled());
    }

    @Test
    void settingsTakePrecedenceEvenAtTheirDefaultValues() throws Exception {
        Config config = read(
                "telemetry: {endpoint: 'http://127.0.0.1:2/', interval: 10s}",
                "MURMUR_TELEMETRY_SPAN_SHARE=0.01",
                "OTEL_EXPORTER_OTLP_LOGS_ENDPOINT=http://127.0.0.1:1",
                "OTEL_EXPORTER_OTLP_PROTOCOL=grpc",
                "OTEL_CONFIG_FILE=otel.yaml",
                "OTEL_METRIC_EXPORT_INTERVAL=500",
                "OTEL_TRACES_SAMPLER=always_on");

        Map<String, String> variables = config.destinations().variables();
        assertEquals("http://127.0.0.1:2", variables.get("OTEL_EXPORTER_OTLP_ENDPOINT"));
        assertEquals("http/protobuf", variables.get("OTEL_EXPORTER_OTLP_PROTOCOL"));
        assertEquals("10000000000ns", variables.get("OTEL_METRIC_EXPORT_INTERVAL"));
        assertEquals(0.01, config.telemetry().spanShare());
        assertEquals(
                Set.of("OTEL_EXPORTER_OTLP_LOGS_ENDPOINT", "OTEL_EXPORTER_OTLP_PROTOCOL", "OTEL_CONFIG_FILE"),
                config.destinations().ignored().keySet());
    }

    @ParameterizedTest
    @CsvSource({
        "always_on, 1, 1",
        "always_off, 0, 0",
        "traceidratio, 0.25, 0.25",
        "parentbased_always_on, 1, 1",
        "parentbased_always_off, 0, 1",
        "parentbased_traceidratio, 0.25, 1"
    })
    void aSamplerBecomesTwoShares(String sampler, double spanShare, double followShare) throws Exception {
        TelemetryConfig settings = read("", "OTEL_TRACES_SAMPLER=" + sampler, "OTEL_TRACES_SAMPLER_ARG=0.25")
                .telemetry();
        assertEquals(List.of(spanShare, followShare), List.of(settings.spanShare(), settings.followShare()));
    }

    @Test
    void aDeclarativeFileReplacesTheOtherVariables() throws Exception {
        Config config = read("", "OTEL_CONFIG_FILE=otel.yaml", ENDPOINT, "OTEL_TRACES_SAMPLER=always_off");
        assertEquals(
                new Destinations("otel.yaml", "", Map.of(), List.of("OTEL_CONFIG_FILE"), Map.of()),
                config.destinations());
        assertEquals(Config.DEFAULT.telemetry(), config.telemetry());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "OTEL_EXPORTER_OTLP_ENDPOINT=user:secret@127.0.0.1:4318",
                "OTEL_EXPORTER_OTLP_ENDPOINT=http://user:1/secret@127.0.0.1",
                "OTEL_EXPORTER_OTLP_ENDPOINT=http://127.0.0.1?key=secret",
                "OTEL_EXPORTER_OTLP_ENDPOINT=http://127.0.0.1:65536",
                "OTEL_EXPORTER_OTLP_ENDPONT=http://127.0.0.1",
                "OTEL_EXPORTER_OTLP_HEADERS=Bearer secret",
                "OTEL_EXPORTER_OTLP_HEADERS=key=secret%",
                "OTEL_EXPORTER_OTLP_HEADERS=key=secret%0A",
                "OTEL_EXPORTER_OTLP_PROTOCOL=http/json",
                "OTEL_EXPORTER_OTLP_TIMEOUT=-1",
                "OTEL_TRACES_EXPORTER=zipkin",
                "OTEL_TRACES_EXPORTER=console,none",
                "OTEL_LOGS_EXPORTER=console,prometheus",
                "OTEL_TRACES_SAMPLER_ARG=1.5",
                "OTEL_METRIC_EXPORT_INTERVAL=0",
                "OTEL_RESOURCE_ATTRIBUTES=a=1,b",
                "OTEL_RESOURCE_ATTRIBUTES=équipe=secret",
                "OTEL_PROPAGATORS=b3",
                "OTEL_BSP_MAX_QUEUE_SIZE=999999999",
                "OTEL_SDK_DISABLED=yes"
            })
    void aWrongVariableIsNamedAndIgnoredButNotRepeated(String variable) throws Exception {
        Config config = read("", variable, "OTEL_PYTHON_LOG_LEVEL=debug");
        assertEquals(
                Set.of(variable.split("=", 2)[0]),
                config.destinations().ignored().keySet());
        assertFalse(config.destinations().ignored().toString().contains("secret"));
        assertEquals(Config.DEFAULT, config);
    }

    @Test
    void noTextOfAConfigurationHasItsCredentials() throws Exception {
        Config config = read(
                "telemetry: {endpoint: 'http://user:secret@127.0.0.1:2'}",
                "OTEL_EXPORTER_OTLP_HEADERS=Authorization=Bearer%20secret, a=b");
        assertTrue(config.destinations().ignored().isEmpty());
        assertFalse((config + " " + config.destinations()).contains("secret"));
        ConfigException refusal =
                assertThrows(ConfigException.class, () -> read("telemetry: {endpoint: 'user:secret@127.0.0.1'}"));
        assertFalse(String.valueOf(refusal.getMessage()).contains("secret"));
    }

    @Test
    void aPlusInAHeaderIsNoSpace() throws Exception {
        Config config = read("", "OTEL_EXPORTER_OTLP_HEADERS=Authorization=Basic%20ab+cd==");
        assertEquals(
                "Authorization=Basic%20ab%2Bcd==",
                config.destinations().variables().get("OTEL_EXPORTER_OTLP_HEADERS"));
    }

    @Test
    void theVariablesAreNotASetting() {
        assertThrows(ConfigException.class, () -> read("otel: x"));
    }

    @Test
    void anEndpointWithAPathIsIgnoredOnlyForGrpc() throws Exception {
        String grpc = "OTEL_EXPORTER_OTLP_PROTOCOL=grpc";
        Config config = read("", ENDPOINT + "/otlp", grpc);
        assertEquals(List.of(), exported(config));
        assertEquals(
                Set.of("OTEL_EXPORTER_OTLP_ENDPOINT"),
                config.destinations().ignored().keySet());
        assertEquals(OtelVariables.SIGNALS, exported(read("", ENDPOINT + "/", grpc)));
        assertEquals(OtelVariables.SIGNALS, exported(read("", ENDPOINT + "/otlp")));
    }

    @ParameterizedTest
    @ValueSource(strings = {ENDPOINT, "OTEL_EXPORTER_OTLP_LOGS_ENDPOINT=collector:4317", "OTEL_CONFIG_FILE=app.yaml"})
    void theVariablesOfAnotherReceiverDoNotApplyToTheConfiguredOne(String other) throws Exception {
        Config config = read(
                "telemetry: {endpoint: 'http://127.0.0.1:2'}",
                other,
                "OTEL_EXPORTER_OTLP_HEADERS=key=secret",
                "OTEL_EXPORTER_OTLP_LOGS_CLIENT_KEY=secret.pem",
                "OTEL_METRICS_EXPORTER=prometheus");
        assertFalse(config.destinations().variables().toString().contains("secret"));
        assertEquals(OtelVariables.SIGNALS, exported(config));
        assertEquals("", config.destinations().prometheus());
    }

    @Test
    void aSignalWithAnInvalidEndpointGoesNowhereElse() throws Exception {
        assertEquals(
                List.of("TRACES", "METRICS"), exported(read("", ENDPOINT, "OTEL_EXPORTER_OTLP_LOGS_ENDPOINT=vendor")));
        assertEquals(List.of(), exported(read("", "OTEL_EXPORTER_OTLP_ENDPOINT=vendor", "OTEL_LOGS_EXPORTER=otlp")));
    }

    @Test
    void oneLineNamesTheVariablesInEffect() throws Exception {
        String yaml = "telemetry: {endpoint: 'http://user:secret@127.0.0.1:1/', interval: 3s}";
        assertEquals(
                "telemetry uses OTEL_EXPORTER_OTLP_HEADERS, OTEL_METRICS_EXPORTER, and exports"
                        + " traces to http://127.0.0.1:1, logs to http://127.0.0.1:1",
                read(
                                yaml,
                                ENDPOINT,
                                "OTEL_EXPORTER_OTLP_HEADERS=key=secret",
                                "OTEL_METRICS_EXPORTER=none",
                                "OTEL_METRIC_EXPORT_INTERVAL=999999999")
                        .destinations()
                        .effect());
        assertEquals(
                "telemetry uses OTEL_SDK_DISABLED, and exports nothing",
                read(yaml, "OTEL_SDK_DISABLED=true").destinations().effect());
        assertEquals("", read(yaml).destinations().effect());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            console           | OTEL_TRACES_EXPORTER  |                                    | traces to the console
            Console , otlp    | OTEL_LOGS_EXPORTER    |                                    | logs to localhost, logs to the console
            console,console   | OTEL_LOGS_EXPORTER    |                                    | logs to the console
            prometheus,console| OTEL_METRICS_EXPORTER |                                    | metrics to the console, metrics at localhost:9464
            otlp,console      | OTEL_TRACES_EXPORTER  | OTEL_EXPORTER_OTLP_ENDPOINT=vendor | traces to the console
            console           | OTEL_TRACES_EXPORTER  | OTEL_SDK_DISABLED=true             | nothing
            console           | OTEL_LOGS_EXPORTER    | MURMUR_TELEMETRY_ENDPOINT=http://localhost | traces to http://localhost, metrics to http://localhost, logs to http://localhost, logs to the console
            """)
    void theConsoleIsADestinationAloneOrBesideOthers(String value, String name, @Nullable String other, String exports)
            throws Exception {
        Destinations destinations =
                read("", name + "=" + value, other == null ? "A=b" : other).destinations();
        assertEquals(exports, destinations.effect().replaceFirst(".*, and exports ", ""));
        assertEquals(!exports.equals("nothing"), destinations.enabled());
        assertEquals(exports.contains("traces"), destinations.traces());
    }

    @Test
    void aSettingTurnsAllVariablesOff() throws Exception {
        String yaml = "telemetry: {variables: false}";
        assertEquals(read(yaml), read(yaml, ENDPOINT, "OTEL_TRACES_SAMPLER=always_on"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "OTEL_CONFIG_FILE=app.yaml",
                "OTEL_EXPORTER_OTLP_METRICS_TEMPORALITY_PREFERENCE=delta",
                "OTEL_EXPORTER_OTLP_METRICS_DEFAULT_HISTOGRAM_AGGREGATION=base2_exponential_bucket_histogram"
            })
    void whatLeadersCannotAddUpIsIgnored(String variable) throws Exception {
        Config config = read("{swarm: {topology: hierarchical}, telemetry: {rollup: unit}}", variable);
        assertEquals(
                Set.of(variable.split("=", 2)[0]),
                config.destinations().ignored().keySet());
    }
}
