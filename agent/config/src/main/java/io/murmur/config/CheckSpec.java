package io.murmur.config;

import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/**
 * How an agent learns whether a service is healthy. At most one of the first four is set. Without any, the service counts as
 * healthy while its agent is alive.
 *
 * @param http healthy if this address answers with a status from 200 to 299
 * @param tcp healthy if this place accepts a connection, host:port
 * @param ttl healthy for so long after each heartbeat of the application
 * @param command healthy if this program ends with code 0; the program, then its arguments
 * @param every the time between two checks
 * @param within how long a check may take
 */
public record CheckSpec(
        String http,
        String tcp,
        ConfigDuration ttl,
        List<String> command,
        ConfigDuration every,
        ConfigDuration within) {
    private static final ConfigDuration SECOND = ConfigDuration.parse("1s");
    private static final ConfigDuration WITHIN_MAX = ConfigDuration.parse("1m");
    private static final ConfigDuration DAY = ConfigDuration.parse("1d");

    /** No check. */
    public static final CheckSpec NONE = new CheckSpec(
            "", "", new ConfigDuration(0), List.of(), ConfigDuration.parse("10s"), ConfigDuration.parse("2s"));

    public CheckSpec {
        long kinds = Stream.of(!http.isEmpty(), !tcp.isEmpty(), ttl.nanos() > 0, !command.isEmpty())
                .filter(set -> set)
                .count();
        Check.that(kinds <= 1, "a check has one of http, tcp, ttl and command");
        Check.that(http.isEmpty() || isHttp(http), "http must be an address such as http://127.0.0.1:8080/health");
        if (!tcp.isEmpty()) {
            Check.that(HostPort.parse(tcp).port() > 0, "tcp needs a port");
        }
        Check.that(
                ttl.nanos() == 0 || (ttl.nanos() >= SECOND.nanos() && ttl.nanos() <= DAY.nanos()),
                "ttl must be 1s to 1d");
        Check.that(every.nanos() >= SECOND.nanos() && every.nanos() <= DAY.nanos(), "every must be 1s to 1d");
        Check.that(
                within.nanos() >= 1_000_000 && within.nanos() <= WITHIN_MAX.nanos(),
                "within must be 1ms to " + WITHIN_MAX);
    }

    private static boolean isHttp(String text) {
        try {
            URI address = URI.create(text);
            return List.of("http", "https").contains(String.valueOf(address.getScheme()))
                    && address.getHost() != null
                    && address.getUserInfo() == null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Returns how long a check may take. It ends before the next one begins, whatever {@code within} says. */
    public ConfigDuration limit() {
        return within.nanos() <= every.nanos() ? within : every;
    }

    /** Returns the host that the check reaches; empty if it reaches none. */
    public String host() {
        String host = !http.isEmpty()
                ? URI.create(http).getHost()
                : tcp.isEmpty() ? "" : HostPort.parse(tcp).host();
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    /** Returns the check in a few words, without the arguments of a command. */
    @Override
    public String toString() {
        return !http.isEmpty()
                ? http
                : !tcp.isEmpty()
                        ? "tcp " + tcp
                        : ttl.nanos() > 0 ? "ttl " + ttl : command.isEmpty() ? "" : "command " + command.getFirst();
    }
}
