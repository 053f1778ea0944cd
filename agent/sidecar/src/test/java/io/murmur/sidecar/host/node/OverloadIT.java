package io.murmur.sidecar.host.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.testing.TestSwarm;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OverloadIT {
    private static final long STALL_NANOS = 1_500_000_000L;

    private static List<Trouble> troubles(Node node) {
        return node.troubles().active().stream().map(Troubles.Report::trouble).toList();
    }

    private static boolean stall(Node node) {
        return node.run((_, _) -> {
                    LockSupport.parkNanos(STALL_NANOS);
                    return true;
                })
                .join();
    }

    @Test
    void anAgentThatKeepsStallingReportsOverloadUntilItRunsOnTime() {
        try (TestSwarm swarm = new TestSwarm()) {
            Node node = swarm.start().node();
            swarm.start();
            swarm.start();
            swarm.awaitMembers();
            Eventually.until(() -> stall(node) && !troubles(node).isEmpty());
            assertEquals(List.of(Trouble.OVERLOAD), troubles(node));
            assertTrue(node.troubles().ready());
            Eventually.until(() -> troubles(node).isEmpty());
            swarm.awaitMembers();
        }
    }
}
