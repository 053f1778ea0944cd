package io.murmur.protocol.path;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.testing.Swarm;
import java.util.List;
import org.junit.jupiter.api.Test;

class ForwardingTest {
    @Test
    void anAgentWithoutSlotsDropsAFrameForAClient() {
        Swarm swarm = Swarm.of(2, Settings.lan(), 1).proveSenders();
        Paths paths = swarm.agent(0).paths(swarm.nowNanos());
        Address own = new Address(0x2001_0db8_0000_0000L, 1, 8000);
        assertFalse(own.hasSlots());
        paths.addresses(List.of(own), true);

        Frame frame = new Frame(Swarm.address(1), Frame.Kind.DELIVER, 5, Swarm.address(1));

        assertNull(paths.forward(Swarm.member(1).id(), frame));
    }
}
