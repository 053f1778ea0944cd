package io.murmur.protocol.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.testing.Rig;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests one agent whose peers send and request entries that do not fit in a datagram. */
class FragmentsTest {
    private final Rig rig = new Rig(5, Settings.lan());
    private final Entry old = rig.entry(2, "key", "x".repeat(10_000), 2_000);
    private final Entry rewritten = rig.entry(2, "key", "y".repeat(10_000), 1_000);

    private static Message.Fragment fragment(Entry entry, int number) {
        byte[] bytes = entry.encode();
        int offset = number * Fragments.PART_BYTES;
        Bytes part = Bytes.copyOf(bytes, offset, Math.min(Fragments.PART_BYTES, bytes.length - offset));
        return new Message.Fragment(entry.key().prefix(), entry.version(), bytes.length, offset, part);
    }

    /** Returns the offsets that the agent has requested. */
    private List<Integer> requested() {
        return rig.sent().stream()
                .filter(Message.Want.class::isInstance)
                .map(message -> ((Message.Want) message).offset())
                .toList();
    }

    private void receiveAll(Entry entry) {
        for (int number = 0; number * Fragments.PART_BYTES < entry.encodedLength(); number++) {
            rig.receive(1, fragment(entry, number));
        }
    }

    @Test
    void aRequestForOffsetZeroGetsOneFragment() {
        receiveAll(old);
        rig.sent();
        rig.receive(3, new Message.Want(old.key().prefix(), 0));
        assertEquals(List.of(fragment(old, 0)), rig.sent());
    }

    /** The first fragment may have been requested from several peers. */
    @Test
    void requestsTheRemainingFragmentsFromOnePeerOnly() {
        rig.receive(1, fragment(old, 0));
        rig.receive(3, fragment(old, 0));
        assertEquals(List.of(Fragments.PART_BYTES), requested());
        receiveAll(old);
        rig.sent();
        rig.receive(4, fragment(old, 0));
        assertEquals(List.of(), requested());
    }

    @Test
    void aPeerThatStallsItsEntriesDoesNotDelayThoseOfOthers() {
        for (int i = 0; i < 200; i++) {
            rig.receive(4, fragment(rig.entry(4, "stalled" + i, "x".repeat(2_000), 1_000), 0));
        }
        rig.sent();
        rig.receive(1, new Message.Offer(old.key().prefix(), old.version(), old.owner()));
        assertEquals(List.of(0), requested());
        receiveAll(old);
        assertEquals(old, rig.agent().state().get(old.key()));
    }

    /** Peers no longer send the rest of the older version. */
    @Test
    void aNewerVersionRestartsReassembly() {
        rig.receive(1, fragment(old, 0));
        rig.sent();
        rig.receive(1, fragment(rewritten, 1));
        assertEquals(List.of(0), requested());
        receiveAll(rewritten);
        assertEquals(rewritten, rig.agent().state().get(rewritten.key()));
    }

    @Test
    void anotherOwnersEntryWithTheSameVersionRestartsReassembly() {
        Entry rival = rig.entry(3, "key", "z".repeat(12_000), 2_000);
        assertEquals(old.version(), rival.version());
        rig.receive(1, fragment(old, 0));
        receiveAll(rival);
        assertEquals(rival, rig.agent().state().get(rival.key()));
    }
}
