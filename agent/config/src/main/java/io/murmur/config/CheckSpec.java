package io.murmur.config;

import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/**
 * The health check of a service. At most one of {@code http}, {@code tcp}, {@code ttl} and {@code command} is set. A
 * service without a check is healthy while its agent is alive.
 *
 * @param http passes if this URL responds with a status from 200 to 299
 * @param tcp passes if this host:port accepts a connection
 * @param ttl passes for this long after each heartbeat from the application
 * @param command passes if this program, followed by its arguments, exits with code 0
 * @param every the interval between checks
 * @param within the timeout of a check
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
        Check.that(kinds <= 1, "a check can have only one of http, tcp, ttl and command");
        Check.that(http.isEmpty() || isHttp(http), "http must be a URL such as http://127.0.0.1:8080/health");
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

    /** Returns the effective timeout: {@code within}, capped at the interval so that checks never overlap. */
    public ConfigDuration timeout() {
        return within.nanos() <= every.nanos() ? within : every;
    }

    /** Returns the host that the check connects to, or an empty string if there is none. */
    public String host() {
        String host = !http.isEmpty()
                ? URI.create(http).getHost()
                : tcp.isEmpty() ? "" : HostPort.parse(tcp).host();
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    /** Returns a short description that omits a command's arguments. */
    @Override
    public String toString() {
        return !http.isEmpty()
                ? http
                : !tcp.isEmpty()
                        ? "tcp " + tcp
                        : ttl.nanos() > 0 ? "ttl " + ttl : command.isEmpty() ? "" : "command " + command.getFirst();
    }
}
