package io.murmur.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.config.text.ConfigException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConfigTextTest {
    @Test
    void changesOnlyTheGivenSettingsInAnyStyle() throws ConfigException {
        ConfigText before = new ConfigText("test", """
                # mine
                agent:
                    join:
                    - a:1
                    - b:1
                    # why
                    name: ada # short
                    zone: eu
                api: {tokens: t,
                  bind: "a:2"
                }
                store:
                """);
        assertEquals("a:1,b:1", before.get("agent.join"));

        ConfigText after = before.with(Map.of(
                "agent.join",
                "c:1,a:1",
                "agent.name",
                "ada",
                "agent.zone",
                "",
                "agent.bind",
                "c:3",
                "api.bind",
                "c:2",
                "store.dataDir",
                "d",
                "swarm.id",
                "prod"));

        assertEquals("""
                # mine
                agent:
                    join: ['c:1', 'a:1']
                    # why
                    name: ada # short
                    bind: 'c:3'
                api:
                  tokens: 't'
                  bind: 'c:2'
                store:
                  dataDir: 'd'
                swarm:
                  id: 'prod'
                """, after.text());
    }

    @Test
    void refusesAFileWhoseSectionsShareALine() throws ConfigException {
        ConfigText json = new ConfigText("test", "{swarm: {id: a}, api: {tokens: t}}");
        assertThrows(ConfigException.class, () -> json.with(Map.of("swarm.id", "b")));
    }
}
