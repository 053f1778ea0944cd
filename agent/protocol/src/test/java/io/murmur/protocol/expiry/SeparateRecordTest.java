package io.murmur.protocol.expiry;

import static io.murmur.protocol.expiry.ExpirySwarm.seconds;
import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.ExpiryMark;
import io.murmur.protocol.wire.Message;
import java.util.HexFormat;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Checks that a key expires although its record travels in another datagram. */
class SeparateRecordTest {
    private static final int WRITER = 1;

    private final ExpirySwarm keys = ExpirySwarm.of(2, Settings.lan(), 5);
    private final Swarm swarm = keys.swarm();

    @Test
    void noLeaseOfAnySizeOutlivesAWriterOnALossyLink() {
        int arrived = 0;
        for (int bytes = 100; bytes < 3_000; bytes += 100) {
            ExpirySwarm lossy = ExpirySwarm.of(2, Settings.lan(), bytes);
            lossy.swarm().network().loss(0.3);
            for (int i = 0; i < 10; i++) {
                lossy.put(WRITER, "lease" + i, "x".repeat(bytes + 10 * i), seconds(3));
                lossy.swarm().run(10 * MILLI);
            }
            lossy.swarm().crash(WRITER);
            arrived += lossy.held(0);
            lossy.swarm().run(20 * SECOND);
            assertEquals(0, lossy.held(0), bytes + " bytes");
        }
        assertTrue(arrived > 100);
    }

    @Test
    void anEntryThatOvertakesItsRecordWaitsForIt() {
        swarm.network().only((_, _) -> false);
        Entry lease = keys.put(WRITER, "lease", "on", seconds(3));
        deliver(ExpiryMark.of(lease), new Message.Push(1, lease));
        assertNull(keys.read(0, "lease"));
        deliver(recordOf(lease));
        assertEquals("on", keys.read(0, "lease"));
        swarm.run(3 * SECOND);
        assertNull(keys.read(0, "lease"));
    }

    @Test
    void aKeyExpiresIfItArrivesAfterTheRecordOfItsLostRenewal() {
        swarm.network().only((_, _) -> false);
        Entry first = keys.put(WRITER, "lease", "first", seconds(3));
        Message record = recordOf(first);
        deliver(recordOf(keys.put(WRITER, "lease", "second", seconds(600))));
        deliver(record);
        deliver(ExpiryMark.of(first), new Message.Push(1, first));
        assertEquals("first", keys.read(0, "lease"));
        swarm.run(3 * SECOND);
        assertNull(keys.read(0, "lease"));
    }

    @Test
    void theMarkHasAFixedFormat() {
        Entry lease = keys.put(WRITER, "lease", "on", seconds(3));
        HexFormat hex = HexFormat.of();
        assertEquals(
                "15" + hex.toHexDigits(lease.key().prefix()),
                hex.formatHex(((Message.Extension) ExpiryMark.of(lease)).body().toArray()));
    }

    private Message recordOf(Entry entry) {
        return new Message.Push(
                1, Objects.requireNonNull(swarm.agent(WRITER).expiries().recordOf(entry)));
    }

    private void deliver(Message... messages) {
        swarm.deliver(
                Swarm.address(WRITER),
                0,
                Datagram.from(Swarm.member(WRITER).id(), messages).encoded(),
                0);
        swarm.run(10 * MILLI);
    }
}
