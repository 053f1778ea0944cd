package io.murmur.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;

class UnitsProperties {
    @Property
    void aDurationRoundTrips(@ForAll @LongRange(min = 0, max = Long.MAX_VALUE) long nanos) {
        assertEquals(new ConfigDuration(nanos), ConfigDuration.parse(new ConfigDuration(nanos).toString()));
    }

    @Example
    void aDurationMayHaveAFraction() {
        assertEquals(ConfigDuration.parse("1500ms"), ConfigDuration.parse("1.5s"));
        assertEquals(ConfigDuration.parse("144m"), ConfigDuration.parse("0.1d"));
    }

    @Property
    void aSizeRoundTrips(@ForAll @LongRange(min = 0, max = 999_999_999_999L) long bytes) {
        assertEquals(new Size(bytes), Size.parse(new Size(bytes).toString()));
    }

    @Property
    void aHostPortRoundTrips(@ForAll @IntRange(max = 65_535) int port) {
        for (String host : new String[] {"localhost", "10.0.0.1", "::1"}) {
            HostPort address = new HostPort(host, port);
            assertEquals(address, HostPort.parse(address.toString()));
        }
    }

    @Example
    void rejectsMalformedValues() {
        for (String text : new String[] {"", "5", "ms", "-1s", "1.s", ".5s", "1e3s", "5 weeks"}) {
            assertThrows(IllegalArgumentException.class, () -> ConfigDuration.parse(text), text);
        }
        for (String text : new String[] {"", "many", "-1B", "1TiB", "1.5KiB"}) {
            assertThrows(IllegalArgumentException.class, () -> Size.parse(text), text);
        }
        for (String text : new String[] {"", "host", "host:", ":1", "::1:7", "host:99999", "host:x"}) {
            assertThrows(IllegalArgumentException.class, () -> HostPort.parse(text), text);
        }
    }
}
