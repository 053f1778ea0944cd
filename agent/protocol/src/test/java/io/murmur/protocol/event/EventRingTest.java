package io.murmur.protocol.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Checks how events are published to the ring, and which of them a recipient reads. */
@NullMarked
class EventRingTest {
    private static final long HOLD = 2_000;
    private static final Writer AGENT = new Writer(0x1122334455667788L, 9);
    private static final Member READER =
            new Member(5, new Address(0, 1, 7946), 0, Status.ALIVE, "reader", new Zone("eu/1a/rack-7"));

    private final Hasher hasher = new Hasher();
    private State state = State.empty(Limits.DEFAULT);

    private static SwarmEvent event(String zone) {
        Bytes payload = Bytes.of("v1.2".getBytes(StandardCharsets.UTF_8));
        return new SwarmEvent("deploy", payload, new Audience(new Zone(zone), ""), null);
    }

    private Entry write(byte[] key, long millis, byte[] value) {
        Entry entry = Entry.put(new Origin(Version.of(millis, 0), AGENT.id(), Scope.SWARM), key, value, hasher);
        state = state.apply(List.of(entry));
        return entry;
    }

    @Test
    void aSlotIsNotOverwrittenWithinItsHoldTime() {
        Set<Bytes> keys = new HashSet<>();
        for (int i = 0; i < EventRing.SLOTS; i++) {
            EventRing.Slot slot = EventRing.next(state, AGENT, 1_000, HOLD, hasher);
            assertTrue(slot.waitMillis() <= 0);
            keys.add(slot.key());
            write(slot.key().toArray(), 1_000 + i, event("").encode());
        }
        assertEquals(EventRing.SLOTS, keys.size());
        EventRing.Slot full = EventRing.next(state, AGENT, 1_500, HOLD, hasher);
        assertEquals(1_500, full.waitMillis());
        EventRing.Slot next = EventRing.next(state, AGENT, 1_000 + HOLD, HOLD, hasher);
        assertTrue(next.waitMillis() <= 0);
        assertTrue(keys.contains(next.key()), "the ring grows");
        write(next.key().toArray(), 1_000 + HOLD, event("").encode());
        assertEquals(EventRing.SLOTS, state.size());
        assertEquals(1, EventRing.next(state, AGENT, 1_000 + HOLD, HOLD, hasher).waitMillis());
    }

    @Test
    void aBackwardClockStepDoesNotExtendTheHoldTime() {
        for (int i = 0; i < EventRing.SLOTS; i++) {
            write(EventRing.key(AGENT, i), 900_000, event("").encode());
        }
        assertEquals(HOLD, EventRing.next(state, AGENT, 1_000, HOLD, hasher).waitMillis());
    }

    @Test
    void onlyEventsSinceTheStartAndForTheReaderAreRead() {
        EventInbox inbox = new EventInbox(READER, 5_000, Audience.Tags.NONE);
        byte[] key = EventRing.key(AGENT, 3);
        assertEquals(event(""), inbox.read(write(key, 5_000, event("").encode())));
        assertNull(inbox.read(write(key, 4_999, event("").encode())));
        assertNotNull(inbox.read(write(key, 5_001, event("eu/1a").encode())));
        assertNull(inbox.read(write(key, 5_002, event("eu/1").encode())));
        assertNull(inbox.read(write(key, 5_003, event("eu/1a/rack-7/2").encode())));
        assertNull(inbox.read(write(
                "deploy".getBytes(StandardCharsets.UTF_8), 5_004, event("").encode())));
        SwarmEvent tagged = new SwarmEvent("deploy", Bytes.NONE, new Audience(Zone.NONE, "role=worker"), null);
        assertNull(inbox.read(write(key, 5_005, tagged.encode())));
        EventInbox worker = new EventInbox(READER, 5_000, (member, where) -> where.equals("role=worker"));
        assertEquals(tagged, worker.read(write(key, 5_006, tagged.encode())));
    }

    @Test
    void malformedEventsDecodeToNull() {
        byte[] encoded = new SwarmEvent(
                        "uptime", Bytes.NONE, Audience.ALL, new QueryHeader(new Address(1, 2, 65_535), 7, 2_000, 3))
                .encode();
        SwarmEvent read = SwarmEvent.decode(encoded);
        assertNotNull(read);
        assertEquals(new QueryHeader(new Address(1, 2, 65_535), 7, 2_000, 3), read.query());
        for (int length = 0; length < encoded.length; length++) {
            assertNull(SwarmEvent.decode(Arrays.copyOf(encoded, length)), "of " + length + " bytes");
        }
        encoded[0] = 9;
        assertNull(SwarmEvent.decode(encoded));
        assertFalse(SwarmEvent.isName("a\nb"));
        assertFalse(SwarmEvent.isName("ü".repeat(33)));
    }
}
