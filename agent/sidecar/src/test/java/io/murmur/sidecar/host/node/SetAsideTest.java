package io.murmur.sidecar.host.node;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.TestSettings;
import org.junit.jupiter.api.Test;

class SetAsideTest {
    @Test
    void aKeyThatIsDeletedWhileItIsSetAsideIsNotRescued() {
        Swarm swarm = Swarm.of(3, TestSettings.withForget(Settings.lan(), 60 * SECOND), 1);
        var key = Scope.SWARM.position(Swarm.bytes("key"), swarm.tools().hasher());
        swarm.put(2, "key", "value");
        swarm.crash(2);
        swarm.delete(0, "other");
        swarm.run(4_500 * SECOND);
        swarm.reboot(2, true, 0);
        assertTrue(swarm.until(() -> View.of(swarm.agent(2), null).isSetAside(key), 10 * SECOND));

        swarm.delete(2, "key");

        assertFalse(View.of(swarm.agent(2), null).isSetAside(key));
        assertTrue(swarm.until(swarm::agrees, 10 * SECOND));
        assertNull(View.of(swarm.agent(0), null).find(Scope.SWARM, key));
    }
}
