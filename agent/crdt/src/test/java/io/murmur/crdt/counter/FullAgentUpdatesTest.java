package io.murmur.crdt.counter;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.crdt.MergingValues;
import io.murmur.crdt.ValueChange;
import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.Parts;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An update writes a new part and deletes the old one. A full agent that applied only the deletion would lose the value. */
class FullAgentUpdatesTest {
    private final CountingSwarm counting = new CountingSwarm(2, 1);
    private final Swarm swarm = counting.swarm;

    private void write(int number) {
        for (ValueChange change : List.of(
                new ValueChange.Put(ValueKind.MAP, "owners", "billing", Bytes.utf8("team " + number)),
                new ValueChange.Offer(ValueKind.MAXIMUM, "offset", number))) {
            swarm.act(0, agent -> MergingValues.of(agent).apply(agent, swarm.nowNanos(), change));
        }
        counting.add(0, 1);
        swarm.run(SECOND);
    }

    @Test
    void aFullAgentKeepsTheValuesThatAPeerUpdates() {
        counting.restart(1, 1, State.empty(new Limits(512, 1_024, 100, 1 << 20)), 0);
        write(1);
        swarm.run(5 * SECOND);
        IntStream.range(0, 200).forEach(i -> swarm.put(0, "filler" + i, "value"));
        swarm.run(SECOND);
        assertTrue(swarm.agent(1).sync().isIncomplete());

        write(2);
        swarm.run(3 * CountingSwarm.RETENTION);

        Parts parts = MergingValues.of(swarm.agent(1)).parts();
        assertEquals(
                List.of(Bytes.utf8("team 2")),
                parts.all(ValueKind.MAP, "owners").stream().map(Part::value).toList());
        assertEquals(
                List.of(2L),
                parts.all(ValueKind.MAXIMUM, "offset").stream()
                        .map(Part::number)
                        .toList());
        counting.assertValue(2);
    }
}
