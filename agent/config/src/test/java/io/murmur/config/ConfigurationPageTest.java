package io.murmur.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.manual.Page;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConfigurationPageTest {
    @Test
    void thePageIsCurrent() throws IOException {
        Page.of("docs/reference/configuration.md").mustBe(ConfigurationPage.text());
    }

    @Test
    void everyNumericSettingDocumentsTheEffectOfAHigherValue() {
        List<String> undocumented = new ArrayList<>();
        for (SettingDoc.Section section : SettingDoc.sections()) {
            for (SettingDoc setting : section.settings()) {
                Object fallback = ConfigurationPage.valueAt(Config.DEFAULT, setting.path());
                boolean number = fallback instanceof Number
                        || fallback instanceof ConfigDuration
                        || fallback instanceof AutoDuration
                        || fallback instanceof Size;
                if (number == setting.higher().isEmpty()) {
                    undocumented.add(setting.path());
                }
            }
        }
        assertEquals(List.of(), undocumented);
    }

    @Test
    void documentedRangesMatchTheValidation() {
        assertEquals("0 to 31", Ranges.of("gossip.fanout", 0));
        assertEquals("0 to 1", Ranges.of("gossip.uniformShare", 0.5));
        assertEquals("10ms or more", Ranges.of("store.interval", ConfigDuration.parse("200ms")));
        assertEquals("1200B to 2000B", Ranges.of("transport.mtu", Size.parse("1200B")));
        assertEquals("flat or hierarchical", Ranges.of("swarm.topology", Config.Topology.FLAT));
    }
}
