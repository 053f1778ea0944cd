package io.murmur.protocol.gossip;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.Reserve;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordReader;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Fixes the bytes that full agents of different releases exchange. */
class ReserveFormatTest {
    private final Swarm swarm = new Swarm(Settings.lan(), 1);

    ReserveFormatTest() {
        List<Entry> entries = List.of(entry("murmur/revocation/eve"), entry("murmur/service/web"));
        swarm.add(Roster.of(List.of(Swarm.member(0))), swarm.emptyState().apply(entries), List.of());
    }

    private static Entry entry(String name, byte... value) {
        byte[] key = OwnedKey.of(Hash.of(7, 0, 0, 0), Swarm.bytes(name));
        return Entry.put(new Origin(5, 7, Scope.SWARM), key, value, new Hasher());
    }

    private List<Message> respond(Message request) {
        swarm.history().clear();
        swarm.deliver(Swarm.address(1), 0, Datagram.from(9, request).encoded(), 0);
        swarm.run(MILLI);
        return swarm.history().sendings().stream()
                .flatMap(sent -> sent.datagram().messages().stream())
                .toList();
    }

    @Test
    void anAgentListsItsReserveUnlessTheDigestMatches() {
        Message.Chunk list = (Message.Chunk)
                respond(new Message.Fetch(Hash.of(0, 0, 0, 2), 0)).getFirst();

        assertEquals(
                "7cce42f6488a359b00000000000000050000000000000007",
                HexFormat.of().formatHex(list.part().toArray()));
        assertEquals(List.of(), respond(new Message.Fetch(Hash.of(0, 0, 0, 2), 15488746)));
    }

    @Test
    void aFullAgentsRoomHasItsEntriesBytesAndMemory() {
        Bytes message = Bytes.of(HexFormat.of().parseHex("11000000000000019000000000000100000000000000020000"));

        assertEquals(new Limits(1, 0, 400, 65_536, 131_072), FullRepair.room(new RecordReader(message)));
        assertNull(FullRepair.room(new RecordReader(Bytes.of(Arrays.copyOf(message.toArray(), 24)))));
    }

    @Test
    void flag4OfAnExpiryRecordReservesRoom() {
        assertEquals(
                List.of(true, false),
                List.of(
                        Reserve.covers(entry("murmur/ends/position", (byte) 1, (byte) 4)),
                        Reserve.covers(entry("murmur/ends/position", (byte) 1, (byte) 3))));
    }
}
