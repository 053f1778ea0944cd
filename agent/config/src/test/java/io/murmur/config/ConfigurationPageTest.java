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
    void everyKnobThatIsANumberSaysWhatAHigherOneDoes() {
        List<String> silent = new ArrayList<>();
        for (Knob.Section section : Knob.sections()) {
            for (Knob knob : section.knobs()) {
                Object standard = ConfigurationPage.standard(Config.DEFAULT, knob.path());
                boolean number =
                        standard instanceof Number || standard instanceof ConfigDuration || standard instanceof Size;
                if (number == knob.higher().isEmpty()) {
                    silent.add(knob.path());
                }
            }
        }
        assertEquals(List.of(), silent);
    }

    @Test
    void rangesAreThoseOfTheChecks() {
        assertEquals("0 to 31", Ranges.of("gossip.fanout", 0));
        assertEquals("0 to 1", Ranges.of("gossip.uniformShare", 0.5));
        assertEquals("10ms or more", Ranges.of("store.interval", ConfigDuration.parse("200ms")));
        assertEquals("1200B to 2000B", Ranges.of("transport.mtu", Size.parse("1200B")));
        assertEquals("flat or hierarchical", Ranges.of("swarm.topology", Config.Topology.FLAT));
    }
}
