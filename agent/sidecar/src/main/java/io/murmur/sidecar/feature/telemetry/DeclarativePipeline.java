package io.murmur.sidecar.feature.telemetry;

import io.murmur.telemetry.export.AgentResource;
import io.murmur.telemetry.export.ListedAttributes;
import io.murmur.telemetry.export.Pipeline;
import io.murmur.telemetry.trace.DerivedIds;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.incubator.config.DeclarativeConfigException;
import io.opentelemetry.api.incubator.config.DeclarativeConfigProperties;
import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.sdk.autoconfigure.declarativeconfig.DeclarativeConfiguration;
import io.opentelemetry.sdk.autoconfigure.declarativeconfig.model.AttributeNameValueModel;
import io.opentelemetry.sdk.autoconfigure.declarativeconfig.model.IdGeneratorModel;
import io.opentelemetry.sdk.autoconfigure.declarativeconfig.model.IdGeneratorPropertyModel;
import io.opentelemetry.sdk.autoconfigure.declarativeconfig.model.OpenTelemetryConfigurationModel;
import io.opentelemetry.sdk.autoconfigure.declarativeconfig.model.ResourceModel;
import io.opentelemetry.sdk.autoconfigure.declarativeconfig.model.TracerProviderModel;
import io.opentelemetry.sdk.autoconfigure.declarativeconfig.model.internal.ExperimentalInstrumentationModel;
import io.opentelemetry.sdk.autoconfigure.declarativeconfig.model.internal.ExperimentalLanguageSpecificInstrumentationModel;
import io.opentelemetry.sdk.autoconfigure.declarativeconfig.model.internal.ExperimentalLanguageSpecificInstrumentationPropertyModel;
import io.opentelemetry.sdk.autoconfigure.spi.internal.ComponentProvider;
import io.opentelemetry.sdk.trace.IdGenerator;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Builds a pipeline from an OpenTelemetry declarative configuration file. Adds three things to the file's settings: the
 * agent's resource attributes, derived span ids, and the SDK's internal metrics.
 */
final class DeclarativePipeline {
    private static final String IDS = "murmur_derived";
    private static final String SDK = "otel_sdk";

    private DeclarativePipeline() {}

    /**
     * Parses the file and starts the SDK that it describes.
     *
     * @throws IllegalArgumentException if the file is unreadable or invalid
     */
    static Pipeline pipeline(Path file, AgentResource agent) {
        try (InputStream in = Files.newInputStream(file)) {
            OpenTelemetryConfigurationModel model = DeclarativeConfiguration.parse(in);
            addIdentity(model, agent);
            deriveIds(model);
            enableSdkMetrics(model);
            return Pipeline.of(
                    DeclarativeConfiguration.create(model, new Components()).getSdk());
        } catch (IOException e) {
            throw new IllegalArgumentException("telemetry.configuration: cannot read " + file, e);
        } catch (DeclarativeConfigException e) {
            throw new IllegalArgumentException("telemetry.configuration: " + file + ": " + e.getMessage(), e);
        }
    }

    private static void addIdentity(OpenTelemetryConfigurationModel model, AgentResource agent) {
        ResourceModel resource = model.getResource() == null ? new ResourceModel() : model.getResource();
        // The file must win, but attributes override attributes_list, so skip the keys that the list sets.
        Attributes listed = ListedAttributes.parse(Objects.requireNonNullElse(resource.getAttributesList(), ""));
        List<AttributeNameValueModel> attributes = new ArrayList<>();
        agent.identity().forEach((key, value) -> {
            if (listed.asMap().keySet().stream()
                    .noneMatch(other -> other.getKey().equals(key.getKey()))) {
                attributes.add(
                        new AttributeNameValueModel().withName(key.getKey()).withValue(value));
            }
        });
        if (resource.getAttributes() != null) {
            attributes.addAll(resource.getAttributes());
        }
        model.withResource(resource.withAttributes(attributes));
    }

    private static void deriveIds(OpenTelemetryConfigurationModel model) {
        TracerProviderModel traces = model.getTracerProvider();
        if (traces != null) {
            traces.withIdGenerator(new IdGeneratorModel().withAdditionalProperty(IDS, new IdGeneratorPropertyModel()));
        }
    }

    private static void enableSdkMetrics(OpenTelemetryConfigurationModel model) {
        ExperimentalInstrumentationModel all = model.getInstrumentationDevelopment() == null
                ? new ExperimentalInstrumentationModel()
                : model.getInstrumentationDevelopment();
        ExperimentalLanguageSpecificInstrumentationModel java =
                all.getJava() == null ? new ExperimentalLanguageSpecificInstrumentationModel() : all.getJava();
        if (!java.getAdditionalProperties().containsKey(SDK)) {
            java.withAdditionalProperty(
                    SDK,
                    new ExperimentalLanguageSpecificInstrumentationPropertyModel()
                            .withAdditionalProperty("internal_telemetry_version", "latest"));
        }
        model.withInstrumentationDevelopment(all.withJava(java));
    }

    /** Loads the components on the class path, plus the id generator. */
    private static final class Components implements ComponentLoader {
        private final ComponentLoader classPath =
                ComponentLoader.forClassLoader(DeclarativePipeline.class.getClassLoader());

        @Override
        public <T> Iterable<T> load(Class<T> type) {
            List<T> all = new ArrayList<>(ComponentLoader.loadList(classPath, type));
            if (type == ComponentProvider.class) {
                all.add(type.cast(new DerivedIdsProvider()));
            }
            return all;
        }
    }

    private static final class DerivedIdsProvider implements ComponentProvider {
        @Override
        public Class<IdGenerator> getType() {
            return IdGenerator.class;
        }

        @Override
        public String getName() {
            return IDS;
        }

        @Override
        public Object create(DeclarativeConfigProperties properties) {
            return new DerivedIds();
        }
    }
}
