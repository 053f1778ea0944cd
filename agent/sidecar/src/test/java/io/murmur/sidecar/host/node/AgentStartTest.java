package io.murmur.sidecar.host.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.state.Writer;
import io.murmur.sidecar.host.store.RestoredState;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AgentStartTest {
    @Test
    void restoresAllSavedEntriesDespiteLowerLimits() {
        restoresMoreThan(1 << 20);
    }

    @Test
    @Tag("campaign")
    void restoresMoreThanTheDefaultLimitsAllow() {
        restoresMoreThan(Limits.DEFAULT.stateBytesMax());
    }

    private static void restoresMoreThan(long bytes) {
        Hasher hasher = new Hasher();
        byte[] value = new byte[Limits.VALUE_BYTES_CEILING];
        int count = (int) (bytes / value.length) + 1;
        List<Entry> saved = IntStream.range(0, count)
                .mapToObj(i -> Entry.put(
                        new Origin(1, 1, Scope.SWARM),
                        ByteBuffer.allocate(Integer.BYTES).putInt(i).array(),
                        value,
                        hasher))
                .toList();
        Limits lower = new Limits(8, 8, 1, 100);
        State restored = AgentStart.state(
                new RestoredState(0, 1, Version.NEVER, List.of(), List.of(), List.of(), saved, null),
                lower,
                false,
                _ -> true);
        assertTrue(restored.bytes() > bytes);
        assertEquals(count, restored.size());
        assertEquals(lower, restored.limits());
    }

    /** Earlier releases accepted and saved any member's write under an owned key. */
    @Test
    void dropsANonWritersEntryUnderAnOwnedKey() {
        Hasher hasher = new Hasher();
        byte[] key = OwnedName.of(List.of(new Writer(1, 1), new Writer(2, 2)), new byte[] {7})
                .key();
        for (long writer = 1; writer <= 3; writer++) {
            Entry entry = Entry.put(new Origin(1, writer, Scope.SWARM), key, new byte[1], hasher);
            RestoredState saved =
                    new RestoredState(0, 1, Version.NEVER, List.of(), List.of(), List.of(), List.of(entry), null);
            assertEquals(
                    writer < 3 ? 1 : 0,
                    AgentStart.state(saved, Limits.DEFAULT, false, _ -> true).size());
        }
    }
}
