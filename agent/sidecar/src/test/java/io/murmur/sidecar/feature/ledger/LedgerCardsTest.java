package io.murmur.sidecar.feature.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.ledger.api.LedgerSwarm;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.placement.MemberRecord;
import io.murmur.protocol.wire.Bytes;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Agents of adjacent releases discover each other's ledger nodes through this entry. */
class LedgerCardsTest {
    private static final byte[] WRITTEN =
            HexFormat.of().parseHex("03616461020c6164617e30311c3132372e302e302e313a3739343804657504306104000402026d");
    private static final MemberRecord CARD =
            new MemberRecord(new LedgerPeer("ada~01", "127.0.0.1:7948"), "eu", "0a", List.of(0, 2), List.of("m"));

    @Test
    void encodesAndDecodesFormatOne() {
        Bytes card = Bytes.of(MemberRecord.FORMAT.encode(CARD));
        assertEquals("murmur/ledger/card", LedgerGossip.CARD);
        assertEquals(Bytes.of(WRITTEN), LedgerMembers.encode("ada", card));
        assertEquals(Optional.of(new LedgerSwarm.Announced("ada", true, card)), LedgerMembers.decode(WRITTEN, true));
    }

    @Test
    void ignoresAnEntryWithoutAMemberRecord() {
        for (int length = 0; length <= 4; length++) {
            assertEquals(Optional.empty(), LedgerMembers.decode(Arrays.copyOf(WRITTEN, length), true));
        }
    }
}
