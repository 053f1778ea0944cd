package io.murmur.protocol.membership;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.testing.Swarm;
import org.junit.jupiter.api.Test;

/** Checks that one member with a flapping link does not keep the entire swarm busy. */
class FlappingTest {
    private static final int AGENTS = 100;
    private static final int BAD = 7;
    private static final int CUTS = 3;
    /** A suspicion, its confirmations, a death and a refutation, each sent 12 times, and the probes of 5 s. */
    private static final int DATAGRAMS_PER_CUT = 85;

    @Test
    void aFlappingMemberCausesBoundedTrafficAndNoOtherDeaths() {
        Swarm swarm = Swarm.of(AGENTS, Settings.lan(), 93);
        swarm.network().latency(MILLI, 20 * MILLI);
        swarm.run(10 * SECOND);
        swarm.history().clear();
        for (int i = 0; i < CUTS; i++) {
            swarm.network().only((from, to) -> from != BAD && to != BAD);
            swarm.run(3 * SECOND);
            swarm.network().heal();
            swarm.run(2 * SECOND);
        }
        long claims = swarm.history().count(Event.MemberChanged.class, _ -> true) / AGENTS;
        long each = swarm.history().sendings().size() / AGENTS;
        assertTrue(claims >= 2 * CUTS, "the swarm noticed: " + claims);
        assertTrue(each < DATAGRAMS_PER_CUT * CUTS, each + " datagrams for " + claims + " claims");
        long others = swarm.history()
                .count(
                        Event.MemberChanged.class,
                        change -> change.member().status() == Status.DEAD
                                && change.member().id() != Swarm.member(BAD).id());
        assertEquals(0, others);
    }
}
