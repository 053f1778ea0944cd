package io.murmur.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.config.text.ConfigException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConfigChangeTest {
    private static Config read(String yaml) throws ConfigException {
        return ConfigReader.read("test.yaml", yaml, Map.of());
    }

    @Test
    void reloadAppliesOnlyLiveSettings() throws ConfigException {
        Config running = read("agent: {name: ada}");
        ConfigChange change = ConfigChange.of(running, read("""
                agent: {name: eve, join: ["127.0.0.1:1"]}
                log: {level: error, format: json}
                gossip: {fanout: 3}
                """));
        assertEquals(List.of("agent.join", "log.level"), change.applied());
        assertEquals(List.of("agent.name", "gossip.fanout", "log.format"), change.restart());
        assertEquals(read("""
                agent: {name: ada, join: ["127.0.0.1:1"]}
                log: {level: error}
                """), change.config());
        assertEquals(
                List.of(), ConfigChange.of(change.config(), change.config()).applied());
    }
}
