package io.murmur.protocol.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Swarm;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LeaveMarkerTest {
    private static final byte[] KEY = "\0\3murmur/\0left".getBytes(StandardCharsets.US_ASCII);

    @Test
    void agentsThatLeaveWithinARetentionShareOneTombstone() {
        Swarm swarm = new Swarm(Settings.lan(), 1);
        Roster all = Roster.of(IntStream.range(0, 4).mapToObj(Swarm::member).toList());
        IntStream.range(0, 4).forEach(_ -> swarm.add(all, swarm.emptyState(), List.of()));

        swarm.act(3, agent -> agent.leave(swarm.nowNanos()));
        swarm.run(Swarm.SECOND);
        assertEquals(0, swarm.agent(0).state().size(), "an agent without a disk brings nothing back");

        for (int index : List.of(2, 1)) {
            swarm.act(index, agent -> agent.leaveWithState(swarm.nowNanos()));
            swarm.run(Swarm.SECOND);
            Entry marker = Objects.requireNonNull(swarm.agent(0).state().get(Scope.SWARM, KEY, new Hasher()));
            assertTrue(marker.isTombstone());
            assertEquals(Swarm.member(2).id(), marker.owner());
        }
    }
}
