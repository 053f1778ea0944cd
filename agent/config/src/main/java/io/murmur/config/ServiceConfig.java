package io.murmur.config;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The services beside the agent.
 *
 * @param register what the agent tells the swarm
 * @param reach the hosts beside this machine that checks may reach, if they come through the API
 * @param metrics whether the swarm lists where this agent serves metrics for Prometheus
 */
public record ServiceConfig(
        @Live List<ServiceSpec> register, @Live List<String> reach, boolean metrics) implements Config.Section {
    /** The most services of one agent. */
    public static final int SERVICES_MAX = 64;

    static final ServiceConfig DEFAULT = new ServiceConfig(List.of(), List.of(), false);

    public ServiceConfig {
        Check.that(register.size() <= SERVICES_MAX, "register has up to " + SERVICES_MAX + " services");
        Set<String> labels = new HashSet<>();
        for (ServiceSpec service : register) {
            service.requireWhole();
            Check.that(
                    labels.add(service.label()),
                    "register has the service " + service.label() + " twice: give each an id of its own");
        }
    }
}
