package io.murmur.protocol.gossip;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.testing.Swarm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Many entries that do not fit in a datagram spread in seconds, with traffic in proportion to their size. */
@Tag("slow")
class LargeBurstTest {
    private static final int TRAFFIC_FACTOR_MAX = 3;

    @ParameterizedTest
    @CsvSource({"3, 1500, 1100, 0", "3, 300, 10000, 0", "3, 1000, 1100, 0.05", "16, 200, 2000, 0"})
    void aBurstOfWrites(int agents, int count, int size, double loss) {
        Swarm swarm = Swarm.of(agents, Settings.lan(), 1);
        swarm.network().loss(loss);
        write(swarm, agents, count, size);

        assertSpreads(swarm, count, (long) count * size * (agents - 1));
    }

    @ParameterizedTest
    @CsvSource({"1, 5000, 1100", "3, 300, 10000", "14, 700, 1100"})
    void aNewMemberCatchesUp(int agents, int count, int size) {
        Swarm swarm = Swarm.of(agents, Settings.lan(), 2);
        write(swarm, agents, count, size);
        assertTrue(swarm.until(swarm::agrees, 20 * SECOND));
        swarm.run(SECOND);
        swarm.history().clear();
        swarm.join(0);

        assertSpreads(swarm, count, (long) count * size);
    }

    /** Writes as fast as back-pressure allows. */
    private static void write(Swarm swarm, int agents, int count, int size) {
        for (int i = 0; i < count; i++) {
            while (!(swarm.put(i % agents, "key" + i, new byte[size]) instanceof Outcome.Written)) {
                swarm.run(5 * MILLI);
            }
        }
    }

    private static void assertSpreads(Swarm swarm, int count, long payloadBytes) {
        boolean agrees = swarm.until(swarm::agrees, 10 * SECOND);
        long sent = swarm.history().sendings().stream()
                .mapToLong(sending -> sending.sent().bytes().length())
                .sum();
        assertTrue(agrees, "the agents agree within 10 s");
        assertEquals(count, swarm.agent(swarm.size() - 1).state().size());
        assertTrue(sent < TRAFFIC_FACTOR_MAX * payloadBytes, sent + " bytes for " + payloadBytes);
    }
}
