package io.murmur.config;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.text.ConfigException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LedgerConfigTest {
    @Test
    void aLedgerThatCouldNotWorkIsRefusedWithItsReason() {
        Map.of(
                        "bind: '127.0.0.1:0'",
                        "fixed port",
                        "founders: [ada, ada, ben]",
                        "as many agents as there are replicas",
                        "replaceAfter: 500ms",
                        "twice electionTimeout")
                .forEach((knobs, reason) -> {
                    ConfigException refusal = assertThrows(
                            ConfigException.class,
                            () -> ConfigReader.read("murmur.yaml", "ledger: {" + knobs + "}", Map.of()));
                    assertTrue(refusal.toString().contains(reason), refusal::toString);
                });
    }
}
