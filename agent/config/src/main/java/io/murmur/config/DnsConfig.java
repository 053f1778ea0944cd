package io.murmur.config;

/**
 * Services and members as names of DNS.
 *
 * @param bind where questions are answered, host:port; empty for nowhere
 * @param ttl how long a resolver may keep an answer
 */
public record DnsConfig(String bind, ConfigDuration ttl) implements Config.Section {
    private static final ConfigDuration TTL_MAX = ConfigDuration.parse("1h");

    static final DnsConfig DEFAULT = new DnsConfig("", ConfigDuration.parse("1s"));

    public DnsConfig {
        if (!bind.isEmpty()) {
            HostPort.parse(bind);
        }
        Check.that(ttl.nanos() <= TTL_MAX.nanos(), "ttl must be up to " + TTL_MAX);
    }

    /** Returns the same in whole seconds, as DNS has it. */
    public int ttlSeconds() {
        return (int) (ttl.nanos() / 1_000_000_000L);
    }
}
