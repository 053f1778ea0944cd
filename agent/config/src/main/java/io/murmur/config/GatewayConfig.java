package io.murmur.config;

/**
 * The TCP port at which teams' jobs, and members without a ledger, use this agent.
 *
 * @param advertise the host or host:port that jobs use; empty for the agent's address
 * @param requests how many requests a second each team may make here
 */
public record GatewayConfig(
        boolean enabled, String advertise, @Live int requests) implements Config.Section {
    static final GatewayConfig DEFAULT = new GatewayConfig(true, "", 1_000);

    public GatewayConfig {
        if (!advertise.isEmpty()) {
            HostPort.parse(advertise, 1);
        }
        Check.that(requests >= 100, "requests must be at least 100");
    }
}
