package io.murmur.protocol.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.testing.Rig;
import io.murmur.protocol.testing.Swarm;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Seeds that resolve late, change or vanish, in a flat swarm. */
class SeedsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final SeedList UNRESOLVED = new SeedList(List.of(), true, List.of());

    private static Rig started(SeedList seeds) {
        return new Rig(1, Settings.lan(), Extension.Factory.NONE, seeds);
    }

    @Test
    void waitsForAnUnresolvedSeedAndContactsItOnceResolved() {
        Rig rig = started(UNRESOLVED);
        rig.run(600 * SECOND);
        assertEquals(Lifecycle.JOINING, rig.agent().lifecycle());

        rig.agent().seeds(rig.nowNanos(), SeedList.of(List.of(Swarm.address(1))));

        assertFalse(rig.sentTo(Swarm.address(1)).isEmpty());
    }

    @Test
    void anAgentIsReadyOnceItIsItsOnlySeed() {
        Rig rig = started(SeedList.of(List.of(Swarm.address(0), Swarm.address(1))));
        rig.run(600 * SECOND);
        assertEquals(Lifecycle.JOINING, rig.agent().lifecycle());

        rig.agent().seeds(rig.nowNanos(), SeedList.of(List.of(Swarm.address(0))));
        rig.run(8 * SECOND);

        assertEquals(Lifecycle.READY, rig.agent().lifecycle());
    }

    @Test
    void rememberedMembersDelayReadinessForALimitedTimeAndAreStillRetried() {
        Rig rig = started(new SeedList(List.of(), false, List.of(Swarm.address(1))));
        rig.run(20 * SECOND);
        assertEquals(Lifecycle.JOINING, rig.agent().lifecycle());
        rig.run(20 * SECOND);
        assertEquals(Lifecycle.READY, rig.agent().lifecycle());

        rig.sent();
        rig.run(20 * SECOND);

        assertFalse(rig.sentTo(Swarm.address(1)).isEmpty());
    }
}
