package io.murmur.sidecar.feature.telemetry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.telemetry.export.AgentResource;
import io.murmur.telemetry.export.Pipeline;
import io.opentelemetry.api.incubator.config.DeclarativeConfigException;
import io.opentelemetry.sdk.autoconfigure.declarativeconfig.DeclarativeConfiguration;
import io.opentelemetry.sdk.autoconfigure.declarativeconfig.model.OpenTelemetryConfigurationModel;
import io.opentelemetry.sdk.autoconfigure.declarativeconfig.model.internal.ModelMapper;
import io.opentelemetry.sdk.autoconfigure.spi.internal.DefaultConfigProperties;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Builds a pipeline from an OpenTelemetry declarative configuration file. Adds to the file's settings the agent's
 * resource attributes, also as Prometheus labels, derived span ids, and the SDK's internal metrics.
 */
final class DeclarativePipeline {
    private DeclarativePipeline() {}

    /**
     * Parses the file and starts the SDK that it describes.
     *
     * @throws DeclarativeConfigException if the file is invalid
     */
    static Pipeline pipeline(Path file, AgentResource agent, DeclarativeComponents components) throws IOException {
        OpenTelemetryConfigurationModel parsed;
        try (InputStream in = Files.newInputStream(file)) {
            parsed = DeclarativeConfiguration.parse(in);
        }
        if (parsed == null) {
            throw new DeclarativeConfigException("the file is empty");
        }
        ObjectNode model = ModelMapper.MAPPER.valueToTree(parsed);
        addIdentity(model.withObjectProperty("resource"), agent);
        if (model.get("tracer_provider") instanceof ObjectNode traces) {
            traces.putObject("id_generator").putObject(DeclarativeComponents.IDS);
        }
        model.path("meter_provider").path("readers").forEach(reader -> adapt((ObjectNode) reader));
        for (String provider : List.of("tracer_provider", "logger_provider")) {
            model.path(provider).path("processors").forEach(DeclarativePipeline::batchConsole);
        }
        ObjectNode sdk = model.withObjectProperty("instrumentation/development").withObject("/java/otel_sdk");
        sdk.putIfAbsent("internal_telemetry_version", sdk.textNode("latest"));
        return Pipeline.of(DeclarativeConfiguration.create(
                        ModelMapper.MAPPER.convertValue(model, OpenTelemetryConfigurationModel.class), components)
                .getSdk());
    }

    private static void addIdentity(ObjectNode resource, AgentResource agent) {
        // The file must win, but attributes override attributes_list, so skip the keys that the list sets.
        Set<String> listed = DefaultConfigProperties.createFromMap(Map.of(
                        "attributes_list", resource.path("attributes_list").asText()))
                .getMap("attributes_list")
                .keySet();
        ArrayNode attributes = resource.withArrayProperty("attributes");
        agent.identity().forEach((key, value) -> {
            if (!listed.contains(key.getKey())) {
                attributes.insertObject(0).put("name", key.getKey()).put("value", value.toString());
            }
        });
    }

    /** A simple processor would print on the event loop, which a full pipe would then block. */
    private static void batchConsole(JsonNode node) {
        if (node instanceof ObjectNode processor
                && processor.size() == 1
                && processor.at("/simple/exporter").has("console")) {
            JsonNode exporter = processor.remove("simple").get("exporter");
            processor.putObject("batch").put("schedule_delay", 100).set("exporter", exporter);
        }
    }

    /**
     * Gives a Prometheus reader its labels. Turns a periodic reader into a pull reader with the same exporter, which
     * {@link DeclarativeComponents} turns back: the SDK has no other way to wrap it.
     */
    private static void adapt(ObjectNode reader) {
        if (reader.path("pull").path("exporter").get("prometheus/development") instanceof ObjectNode prometheus
                && !prometheus.has("resource_constant_labels")) {
            Pipelines.RESOURCE_LABELS.forEach(
                    prometheus.putObject("resource_constant_labels").putArray("included")::add);
        }
        if (reader.size() == 1 && reader.get("periodic") instanceof ObjectNode periodic) {
            ObjectNode pull = reader.removeAll().putObject("pull");
            for (String shared : Set.of("exporter", "cardinality_limits")) {
                if (periodic.has(shared)) {
                    pull.set(shared, periodic.remove(shared));
                }
            }
            ObjectNode exporters = pull.withObjectProperty("exporter");
            for (Map.Entry<String, JsonNode> exporter : Set.copyOf(exporters.properties())) {
                exporters.withObjectProperty(exporter.getKey()).set(DeclarativeComponents.PERIODIC, periodic);
            }
        }
    }
}
