package io.murmur.config;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.text.ConfigException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LedgerConfigTest {
    @Test
    void rejectsInvalidLedgerSettingsWithTheReason() {
        Map.of(
                        "bind: '127.0.0.1:0'",
                        "fixed port",
                        "founders: [ada, ada, ben]",
                        "as many agents as there are replicas",
                        "replaceAfter: 500ms",
                        "twice electionTimeout")
                .forEach((settings, reason) -> {
                    ConfigException error = assertThrows(
                            ConfigException.class,
                            () -> ConfigReader.read("murmur.yaml", "ledger: {" + settings + "}", Map.of()));
                    assertTrue(error.toString().contains(reason), error::toString);
                });
    }
}
