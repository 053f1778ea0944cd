package io.murmur.protocol.membership;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.testing.Swarm;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.DoubleRange;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;

/** Checks that of several copies of one agent, exactly one stays active. */
class DuplicateIdentityProperties {
    private static final int MEMBERS = 4;

    @Property(tries = 60)
    void exactlyOneCopyStaysActive(
            @ForAll long seed,
            @ForAll @Size(min = 2, max = 5) List<@IntRange(max = 3_000) Integer> pausesMillis,
            @ForAll @LongRange(max = 3) long incarnations,
            @ForAll @DoubleRange(max = 0.3) double loss) {
        Swarm swarm = Swarm.of(MEMBERS, Settings.lan(), seed);
        swarm.network().loss(loss);
        for (int i = 0; i < pausesMillis.size(); i++) {
            swarm.run(pausesMillis.get(i) * MILLI);
            Address address = Swarm.address(MEMBERS + i);
            swarm.join(new Member(7, address, i * incarnations, Status.ALIVE, "copy"), address, i % MEMBERS);
        }
        swarm.run(20 * SECOND);
        swarm.network().heal();
        swarm.run(20 * SECOND);
        int[] active = IntStream.range(MEMBERS, swarm.size())
                .filter(i -> swarm.agent(i).lifecycle() != Lifecycle.SILENT)
                .toArray();
        assertEquals(1, active.length);
        for (int i = 0; i < MEMBERS; i++) {
            Member held = swarm.agent(i).roster().find(7);
            assertNotNull(held);
            assertEquals(Swarm.address(active[0]), held.address());
        }
    }
}
