package io.murmur.protocol.deletion;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class LeaveMarkerTest {
    private static final byte[] KEY = "\0\3murmur/\0left".getBytes(StandardCharsets.US_ASCII);

    @Test
    void whoeverLearnsOfALeaveHasTheMarkerHoweverLateACutHeals() {
        int learned = 0;
        for (int millis = 0; millis < 500; millis += 5) {
            Swarm swarm = Swarm.of(3, Settings.lan(), millis);
            swarm.rewriting((from, to, bytes) -> from == 2 || to == 2 ? Bytes.NONE : bytes);
            swarm.act(2, agent -> agent.leaveWithState(swarm.nowNanos(), 0));
            swarm.run(millis * Swarm.MILLI);
            swarm.rewriting((_, to, bytes) -> to == 2 ? Bytes.NONE : bytes);
            swarm.run(20 * Swarm.SECOND);
            if (swarm.agent(0).dead().isEmpty()) {
                learned++;
                assertEquals(1, swarm.agent(0).state().tombstones(), "healed after " + millis + " ms");
            }
        }
        assertTrue(learned > 0);
    }

    @Test
    void agentsThatLeaveWithinARetentionShareOneTombstone() {
        Swarm swarm = Swarm.of(4, Settings.lan(), 1);

        swarm.act(3, agent -> agent.leave(swarm.nowNanos(), 0));
        swarm.run(Swarm.SECOND);
        assertEquals(0, swarm.agent(0).state().size(), "an agent without a disk brings nothing back");

        for (int index : List.of(2, 1)) {
            swarm.act(index, agent -> agent.leaveWithState(swarm.nowNanos(), 0));
            swarm.run(Swarm.SECOND);
            Entry marker = Objects.requireNonNull(swarm.agent(0).state().get(Scope.SWARM, KEY, new Hasher()));
            assertTrue(marker.isTombstone());
            assertEquals(Swarm.member(2).id(), marker.owner());
        }
    }
}
