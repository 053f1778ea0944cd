package io.murmur.config;

/**
 * The DNS interface for services and members.
 *
 * @param bind the host:port to serve queries on; empty to disable DNS
 * @param ttl how long a resolver may cache a response
 */
public record DnsConfig(String bind, ConfigDuration ttl) implements Config.Section {
    private static final ConfigDuration TTL_MAX = ConfigDuration.parse("1h");

    static final DnsConfig DEFAULT = new DnsConfig("", ConfigDuration.parse("1s"));

    public DnsConfig {
        if (!bind.isEmpty()) {
            HostPort.parse(bind);
        }
        Check.that(ttl.nanos() <= TTL_MAX.nanos(), "ttl must be at most " + TTL_MAX);
    }

    /** Returns the TTL in whole seconds, the unit of DNS. */
    public int ttlSeconds() {
        return (int) (ttl.nanos() / 1_000_000_000L);
    }
}
