package io.murmur.protocol.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.RecordingHost;
import io.murmur.protocol.testing.Seals;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.Tools;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A wrong prediction changes no result, so only this test notices when an agent draws its peers differently. */
class LookaheadTest {
    /** Fills every block of the roster, so that no draw is repeated for a vacant slot. */
    private static final int MEMBERS = 8_192;

    private final RecordingHost host = new RecordingHost();
    private final Roster roster =
            Roster.of(IntStream.range(0, MEMBERS).mapToObj(Swarm::member).toList());

    @Test
    void predictsThePeersOfTimersThatFireTogether() {
        Agent agent = started();
        List<Long> tokens =
                host.takeAlarms().stream().map(RecordingHost.Alarm::token).toList();
        assertTrue(tokens.size() >= 3, "a probe, a round and an attempt to heal");
        List<Address> predicted = new ArrayList<>();
        int drawn = 0;
        for (long token : tokens) {
            drawn = Lookahead.peers(agent, token, drawn, slot -> predicted.add(address(slot)));
        }
        tokens.forEach(token -> agent.fire(Swarm.START_NANOS, token));
        assertEquals(4, predicted.size(), "the target of the probe, and three peers of the round");
        assertEquals(host.takeSent().stream().map(RecordingHost.Sent::to).toList(), predicted);
    }

    @Test
    void aStaleRoundHasNoPeers() {
        List<Integer> slots = new ArrayList<>();
        assertEquals(0, Lookahead.peers(started(), Timer.token(Timer.ROUND, 99), 0, slots::add));
        assertEquals(List.of(), slots);
    }

    private Address address(int slot) {
        return Objects.requireNonNull(roster.at(slot)).address();
    }

    private Agent started() {
        Settings settings = Settings.lan();
        State empty = State.empty(settings.limits());
        Identity identity =
                new Identity(Swarm.member(0), Seals.of(Swarm.member(0).id()), 77, 0);
        Agent agent = new Agent(
                identity, settings, host, Tools.plain(Seals.verifier()), roster, empty, empty, Extension.Factory.NONE);
        agent.start(Swarm.START_NANOS, SeedList.of(List.of()));
        return agent;
    }
}
