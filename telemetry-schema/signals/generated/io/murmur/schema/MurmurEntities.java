package io.murmur.schema;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import java.util.List;

/** Entities and their resource attributes. Generated from the registry; do not edit. */
public final class MurmurEntities {
    /** An agent of the swarm. */
    public static final Entity AGENT = new Entity(
            "murmur.agent",
            "An agent of the swarm.",
            List.of(new Use(MurmurAttributes.Declared.AGENT_ID, Requirement.REQUIRED)),
            List.of(new Use(MurmurAttributes.Declared.AGENT_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.AGENT_ZONE, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.SWARM_NAME, Requirement.RECOMMENDED)));

    /** A logical unit of an application or system that performs a specific function. */
    public static final Entity SERVICE = new Entity(
            "service",
            "A logical unit of an application or system that performs a specific function.",
            List.of(new Use(MurmurAttributes.Declared.SERVICE_NAME, Requirement.REQUIRED)),
            List.of(new Use(MurmurAttributes.Declared.SERVICE_CRITICALITY, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.SERVICE_VERSION, Requirement.RECOMMENDED)));

    /** A unique instance of a logical service. */
    public static final Entity SERVICE_INSTANCE = new Entity(
            "service.instance",
            "A unique instance of a logical service.",
            List.of(new Use(MurmurAttributes.Declared.SERVICE_INSTANCE_ID, Requirement.REQUIRED)),
            List.of());

    /** The telemetry SDK used to capture data recorded by the instrumentation libraries. */
    public static final Entity TELEMETRY_SDK = new Entity(
            "telemetry.sdk",
            "The telemetry SDK used to capture data recorded by the instrumentation libraries.",
            List.of(new Use(MurmurAttributes.Declared.TELEMETRY_SDK_LANGUAGE, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.TELEMETRY_SDK_NAME, Requirement.REQUIRED)),
            List.of(new Use(MurmurAttributes.Declared.TELEMETRY_SDK_VERSION, Requirement.REQUIRED)));

    static final List<Entity> ALL = List.of(
            AGENT,
            SERVICE,
            SERVICE_INSTANCE,
            TELEMETRY_SDK);

    private MurmurEntities() {}

    /** An agent of the swarm. Returns its required resource attributes; the caller may add descriptive ones. */
    public static AttributesBuilder agent(String agentId) {
        return Attributes.builder()
                .put(MurmurAttributes.AGENT_ID, agentId);
    }

    /** A logical unit of an application or system that performs a specific function. Returns its required resource attributes; the caller may add descriptive ones. */
    public static AttributesBuilder service(String serviceName) {
        return Attributes.builder()
                .put(MurmurAttributes.SERVICE_NAME, serviceName);
    }

    /** A unique instance of a logical service. Returns its required resource attributes; the caller may add descriptive ones. */
    public static AttributesBuilder serviceInstance(String serviceInstanceId) {
        return Attributes.builder()
                .put(MurmurAttributes.SERVICE_INSTANCE_ID, serviceInstanceId);
    }

    /** The telemetry SDK used to capture data recorded by the instrumentation libraries. Returns its required resource attributes; the caller may add descriptive ones. */
    public static AttributesBuilder telemetrySdk(MurmurAttributes.TelemetrySdkLanguage telemetrySdkLanguage, String telemetrySdkName, String telemetrySdkVersion) {
        return Attributes.builder()
                .put(MurmurAttributes.TELEMETRY_SDK_LANGUAGE, telemetrySdkLanguage.value())
                .put(MurmurAttributes.TELEMETRY_SDK_NAME, telemetrySdkName)
                .put(MurmurAttributes.TELEMETRY_SDK_VERSION, telemetrySdkVersion);
    }
}
