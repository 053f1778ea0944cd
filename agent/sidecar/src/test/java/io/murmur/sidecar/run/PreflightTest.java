package io.murmur.sidecar.run;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreflightTest {
    private static Config config(String text) throws Exception {
        return ConfigReader.read("test.yaml", text, Map.of());
    }

    private static String rejection(String text) throws Exception {
        Config config = config(text);
        return String.valueOf(assertThrows(IllegalArgumentException.class, () -> Preflight.check(config))
                .getMessage());
    }

    @Test
    void aPassportNeedsADataDirectoryWhichAVariableMaySet(@TempDir Path data) throws Exception {
        Path authority = data.resolve("authority.pub");
        SwarmFile.AUTHORITY.create(
                authority, OwnerKey.generate(new SecureRandom(), new Hasher()).publicKey());
        String yaml = "security: {authority: '%s', passport: agent.passport}".formatted(authority);

        Preflight.check(ConfigReader.read("murmur.yaml", yaml, Map.of("MURMUR_STORE_DATA_DIR", data.toString())));
        String message = rejection(yaml);
        assertTrue(message.startsWith("security.passport needs store.dataDir"), message);
    }

    @Test
    void findsStartupErrorsWithoutStarting(@TempDir Path folder) throws Exception {
        assertDoesNotThrow(() -> Preflight.check(Config.DEFAULT));
        assertTrue(rejection("api: {bind: '0.0.0.0:7947'}")
                .startsWith("api.bind: 0.0.0.0:7947 is not a loopback address"));
        assertDoesNotThrow(() -> Preflight.check(config("api: {bind: '0.0.0.0:7947', exposed: true}")));
        assertDoesNotThrow(() -> Preflight.check(config("api: {bind: '0.0.0.0:7947', enabled: false}")));
        assertTrue(rejection("telemetry: {configuration: no.yaml}").contains("cannot read no.yaml"));
        Path file = Files.writeString(folder.resolve("file"), "");
        assertTrue(rejection("store: {dataDir: '" + file + "'}").contains("is not a directory"));
    }

    @Test
    void aBindFailureNamesItsSetting() throws Exception {
        try (TestSwarm swarm = new TestSwarm();
                DatagramSocket taken = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + taken.getLocalPort();
            Config config = config("agent: {bind: '" + address + "'}\napi: {enabled: false}");
            String message = String.valueOf(assertThrows(IllegalArgumentException.class, () -> swarm.start(config))
                    .getMessage());
            assertTrue(message.startsWith("agent.bind: cannot listen at " + address + ": "), message);
        }
    }
}
