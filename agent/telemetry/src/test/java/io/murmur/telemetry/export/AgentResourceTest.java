package io.murmur.telemetry.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.sdk.resources.Resource;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AgentResourceTest {
    private static Resource resource(Map<String, String> environment) {
        return new AgentResource(7, "cup", "kitchen", "1").resource(environment);
    }

    private static @Nullable String value(Resource resource, String key) {
        return resource.getAttribute(AttributeKey.stringKey(key));
    }

    @Test
    void theEnvironmentOverridesEverythingButTheAgentsIdentity() {
        Resource resource = resource(Map.of(
                "OTEL_RESOURCE_ATTRIBUTES",
                "k8s.pod.name=cup-0, deployment.environment.name=a%20b+c,service.name=listed,murmur.agent.id=forged"));
        assertEquals("cup-0", value(resource, "k8s.pod.name"));
        assertEquals("a b+c", value(resource, "deployment.environment.name"));
        assertEquals("listed", value(resource, "service.name"));
        assertEquals("0000000000000007", value(resource, "murmur.agent.id"), "the identity cannot be overridden");
    }

    @Test
    void otelServiceNameTakesPrecedence() {
        Map<String, String> both =
                Map.of("OTEL_RESOURCE_ATTRIBUTES", "service.name=listed", "OTEL_SERVICE_NAME", "edge");
        assertEquals("edge", value(resource(both), "service.name"));
        assertEquals("murmur", value(resource(Map.of()), "service.name"));
    }

    @Test
    void aMalformedListIsIgnoredEntirely() {
        assertNull(value(resource(Map.of("OTEL_RESOURCE_ATTRIBUTES", "a=1,b")), "a"));
        assertNull(value(resource(Map.of("OTEL_RESOURCE_ATTRIBUTES", "a=1,équipe=data")), "a"));
    }

    @Test
    void anEndpointMayEndInASlash() {
        ExportSettings settings = new ExportSettings("http://127.0.0.1:4318/", Map.of(), Duration.ofSeconds(1));
        assertEquals("http://127.0.0.1:4318", settings.endpoint());
    }
}
