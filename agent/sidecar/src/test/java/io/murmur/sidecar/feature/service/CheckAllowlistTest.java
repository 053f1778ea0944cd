package io.murmur.sidecar.feature.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.config.CheckSpec;
import io.murmur.config.ServiceSpec;
import io.murmur.config.text.ConfigException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends no traffic. A loopback address that the test treats as non-local stands in for another host. */
class CheckAllowlistTest {
    private static final CheckAllowlist REACH = new CheckAllowlist(
            List.of("127.0.0.3"), address -> address.getHostAddress().equals("127.0.0.1"));

    private static CheckSpec check(String text) throws ConfigException {
        return ServiceSpec.read("web", "{port: 80, check: {" + text + "}}").check();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tcp: '127.0.0.1:80'",
                "http: 'http://127.0.0.1/health'",
                "http: 'https://localhost:8443/'",
                "tcp: '[::ffff:127.0.0.1]:80'",
                "tcp: '127.0.0.3:80'",
                "ttl: 5s",
                "every: 5s"
            })
    void allowsThisHostAndListedHosts(String text) throws ConfigException {
        assertNull(REACH.rejection(check(text)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tcp: '127.0.0.2:80'",
                "http: 'http://127.0.0.2:80/health'",
                "http: 'http://[::ffff:127.0.0.2]/'",
                "tcp: '[::1]:80'"
            })
    void rejectsOtherHosts(String text) throws ConfigException {
        String host = check(text).host();
        assertEquals(
                "a check may contact only this host and those in services.reach, not " + host,
                REACH.rejection(check(text)));
    }

    @Test
    void rejectsCommandChecks() throws ConfigException {
        assertEquals(
                "command checks are accepted only from the configuration file, in services.register",
                REACH.rejection(check("command: [/bin/true]")));
    }
}
