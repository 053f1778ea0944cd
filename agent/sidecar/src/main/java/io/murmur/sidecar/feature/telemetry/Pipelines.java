package io.murmur.sidecar.feature.telemetry;

import io.murmur.config.Config;
import io.murmur.config.Destinations;
import io.murmur.config.HostPort;
import io.murmur.config.OtelVariables;
import io.murmur.config.text.ControlCharacters;
import io.murmur.schema.MurmurAttributes;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.trust.access.TrustedCertificates;
import io.murmur.telemetry.export.AgentResource;
import io.murmur.telemetry.export.CollectorNames;
import io.murmur.telemetry.export.Components;
import io.murmur.telemetry.export.MappingReader;
import io.murmur.telemetry.export.Pipeline;
import io.murmur.telemetry.metric.MetricSet;
import io.opentelemetry.api.incubator.config.DeclarativeConfigException;
import io.opentelemetry.exporter.prometheus.PrometheusHttpServer;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.metrics.export.MetricReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Builds the pipeline that an agent's settings and {@code OTEL_*} variables describe. */
public final class Pipelines {
    /** The resource attributes that become labels of every series, so that queries can filter by them. */
    static final List<String> RESOURCE_LABELS = List.of(
            MurmurAttributes.SWARM_NAME.getKey(),
            MurmurAttributes.AGENT_ZONE.getKey(),
            MurmurAttributes.AGENT_NAME.getKey());

    /**
     * These log a stack trace for each failed attempt, and endpoints with their passwords. The references are strong,
     * because the JDK drops the level of a logger that has been garbage collected.
     */
    private static final List<Logger> SDK_LOGGERS = Stream.of(
                    "exporter",
                    "sdk.trace.export",
                    "sdk.metrics.export",
                    "sdk.logs.export",
                    "sdk.autoconfigure.AutoConfiguredOpenTelemetrySdkBuilder",
                    "sdk.autoconfigure.declarativeconfig.DeclarativeConfiguration")
            .map(part -> Logger.getLogger("io.opentelemetry." + part))
            .toList();

    private static final String PORT_VARIABLE = "OTEL_EXPORTER_PROMETHEUS_PORT";

    private Pipelines() {}

    /**
     * Starts the pipeline.
     *
     * @param readers wraps each metric reader
     * @param accepted learns whether the receiver has accepted each export of metrics
     * @throws IllegalArgumentException naming the setting or variable that is wrong
     */
    static Pipeline start(
            Config config,
            AgentResource agent,
            Troubles troubles,
            UnaryOperator<MetricReader> readers,
            Consumer<Boolean> accepted,
            Supplier<List<String>> hosts) {
        ExportHealth health =
                new ExportHealth(troubles, !config.destinations().file().isEmpty(), System::nanoTime);
        return build(
                config,
                agent,
                new Components(
                        health, readers, () -> defaultTls(config.destinations()), accepted, ControlCharacters::escape),
                hosts);
    }

    /**
     * Returns a context that trusts the system's authorities, which the SDK's own does not. Returns null if there is a
     * client key, which only the SDK's has.
     */
    private static @Nullable SSLContext defaultTls(Destinations destinations) {
        try {
            if (destinations.file().isEmpty()
                    ? destinations.variables().keySet().stream().anyMatch(name -> name.endsWith("_CLIENT_KEY"))
                    : Files.readString(Path.of(destinations.file()), StandardCharsets.ISO_8859_1)
                            .contains("key_file")) {
                return null;
            }
            TrustedCertificates.addSystemAuthorities();
            return SSLContext.getDefault();
        } catch (IOException | NoSuchAlgorithmException e) {
            throw new IllegalArgumentException("cannot set up TLS", e);
        }
    }

    /**
     * Builds the pipeline and discards it. It neither listens nor sends, so an agent can run beside the check.
     *
     * @throws IllegalArgumentException naming the setting that is wrong
     */
    public static void check(Config config, Consumer<String> warnings) {
        AgentResource agent = new AgentResource(1, "check", "check", "0");
        withUsableVariables(config, warnings, usable -> build(usable, agent, Components.dryRun(), List::of))
                .close();
    }

    /**
     * Builds telemetry, and leaves out variables if that fails. They may be an application's, with files and ports that
     * only it has, so they must not stop the agent. Credentials go together with their endpoints.
     */
    static <T> T withUsableVariables(Config config, Consumer<String> warnings, Function<Config, T> builder) {
        try {
            return builder.apply(config);
        } catch (RuntimeException e) {
            String reason =
                    e instanceof IllegalArgumentException ? String.valueOf(e.getMessage()) : SdkErrors.describe(e);
            boolean port = reason.startsWith(PORT_VARIABLE);
            OtelVariables fewer = config.otel()
                    .without(port ? ".*(METRICS_EXPORTER|PROMETHEUS).*" : ".*(EXPORTER|CONFIG_FILE|BSP|BLRP).*");
            if (fewer.equals(config.otel())) {
                throw e;
            }
            T built = withUsableVariables(config.with(fewer), warnings, builder);
            warnings.accept(
                    "ignoring the variable" + (port ? " OTEL_METRICS_EXPORTER: " : "s for exporters: ") + reason);
            return built;
        }
    }

    private static Pipeline build(
            Config config, AgentResource agent, Components components, Supplier<List<String>> hosts) {
        Destinations destinations = config.destinations();
        MetricSet set = config.telemetry().metrics();
        SDK_LOGGERS.forEach(logger -> logger.setLevel(Level.OFF));
        if (!destinations.file().isEmpty()) {
            String source =
                    config.telemetry().configuration().isEmpty() ? "OTEL_CONFIG_FILE" : "telemetry.configuration";
            try {
                return DeclarativePipeline.pipeline(
                        Path.of(destinations.file()), agent, new DeclarativeComponents(components, hosts));
            } catch (IOException e) {
                throw new IllegalArgumentException(source + ": cannot read " + destinations.file(), e);
            } catch (DeclarativeConfigException | ConfigurationException e) {
                throw invalid(source + ": " + destinations.file(), e);
            }
        }
        List<MetricReader> readers = destinations.prometheus().isEmpty() || components.isDryRun()
                ? List.of()
                : List.of(new MappingReader(
                        prometheus(config, HostPort.parse(destinations.prometheus()), hosts), new CollectorNames(set)));
        try {
            return Pipeline.of(destinations.variables(), agent, readers, set, components);
        } catch (ConfigurationException e) {
            readers.forEach(reader -> reader.shutdown().join(10, TimeUnit.SECONDS)); // a retry needs the port

            throw invalid(suspects(config, destinations.variables(), SdkErrors.describe(e)), e);
        }
    }

    /** Names the variables behind an error of the SDK. All others have been validated one by one. */
    private static String suspects(Config config, Map<String, String> variables, String error) {
        String suffixes = error.contains("header")
                ? "HEADERS"
                : error.matches("(?i).*(endpoint|URL).*") ? "ENDPOINT" : "CERTIFICATE|KEY|SIZE";
        if (suffixes.equals("ENDPOINT") && !config.telemetry().endpoint().isEmpty()) {
            return "telemetry.endpoint";
        }
        return variables.keySet().stream()
                .filter(name -> name.matches(".*_(" + suffixes + ")"))
                .sorted()
                .collect(Collectors.joining(" or "));
    }

    /** Omits the cause, whose messages can hold credentials. */
    private static IllegalArgumentException invalid(String source, RuntimeException error) {
        return new IllegalArgumentException(source + ": " + SdkErrors.describe(error));
    }

    private static MetricReader prometheus(Config config, HostPort address, Supplier<List<String>> hosts) {
        try {
            return new ScrapeServer(hosts)
                    .start(PrometheusHttpServer.builder()
                            .setHost(address.host())
                            .setPort(address.port())
                            .setAllowedResourceAttributesFilter(RESOURCE_LABELS::contains)
                            .setOtelScopeLabelsEnabled(config.telemetry().metrics() == MetricSet.ALL));
        } catch (UncheckedIOException e) {
            String source = config.telemetry().prometheus().isEmpty() ? PORT_VARIABLE : "telemetry.prometheus";
            throw new IllegalArgumentException(source + ": cannot listen on " + address, e);
        }
    }
}
