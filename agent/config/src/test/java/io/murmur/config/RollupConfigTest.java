package io.murmur.config;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.text.ConfigException;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollupConfigTest {
    @ParameterizedTest
    @CsvSource({
        "MURMUR_SWARM_TOPOLOGY, flat, swarm.topology",
        "MURMUR_TELEMETRY_CONFIGURATION, otel.yaml, telemetry.configuration"
    })
    void whatLeadersCannotAddUpIsRefused(String variable, String value, String named) {
        String yaml = "{swarm: {topology: hierarchical}, telemetry: {rollup: unit}}";

        String message = String.valueOf(assertThrows(
                        ConfigException.class, () -> ConfigReader.read("test.yaml", yaml, Map.of(variable, value)))
                .getMessage());

        assertTrue(
                message.contains("telemetry.rollup") && message.contains(named) && !message.contains("Exception"),
                message);
    }
}
