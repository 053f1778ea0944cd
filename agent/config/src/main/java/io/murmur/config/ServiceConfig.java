package io.murmur.config;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The services that run next to the agent.
 *
 * @param register the services that the agent publishes
 * @param reach the remote hosts that checks registered through the API may connect to
 * @param metrics whether to publish this agent's Prometheus endpoint for service discovery
 */
public record ServiceConfig(
        @Live List<ServiceSpec> register, @Live List<String> reach, boolean metrics) implements Config.Section {
    /** The maximum number of services per agent. */
    public static final int SERVICES_MAX = 64;

    static final ServiceConfig DEFAULT = new ServiceConfig(List.of(), List.of(), false);

    public ServiceConfig {
        Check.that(register.size() <= SERVICES_MAX, "register can have at most " + SERVICES_MAX + " services");
        Set<String> labels = new HashSet<>();
        for (ServiceSpec service : register) {
            service.requireComplete();
            Check.that(
                    labels.add(service.label()),
                    "register has the service " + service.label() + " twice: give each its own id");
        }
    }
}
