package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.telemetry.export.AgentResource;
import io.murmur.telemetry.export.Pipeline;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeclarativePipelineTest {
    @Test
    void theFileOverridesServiceAttributesInEitherForm(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("otel.yaml");
        Files.writeString(file, """
                file_format: "1.1"
                resource:
                  attributes_list: "service.name=listed,k8s.pod.name=cup-0"
                  attributes: [{name: service.version, value: named}]
                """);
        try (Pipeline pipeline = DeclarativePipeline.pipeline(file, new AgentResource(7, "cup", "kitchen", "1"))) {
            String all = pipeline.openTelemetry().toString();
            assertTrue(all.contains("service.name=\"listed\""), all);
            assertTrue(all.contains("k8s.pod.name=\"cup-0\""), all);
            assertTrue(all.contains("service.version=\"named\""), all);
            assertTrue(all.contains("murmur.agent.id=\"0000000000000007\""), all);
        }
    }
}
