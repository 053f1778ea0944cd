package io.murmur.sidecar.feature.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.HostPort;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Sandboxes are upgraded apart from their gateways, so these bytes must not change. */
class GatewayFormatTest {
    private static final OwnerKey KEY = OwnerKey.of(new byte[32], new Hasher());
    private static final Bytes TICKET = bytes("ab".repeat(16));
    private static final HostPort GATEWAY = HostPort.parse("g:1");

    private static Bytes bytes(String hex) {
        return Bytes.of(HexFormat.of().parseHex(hex));
    }

    @Test
    void logins() {
        assertEquals(new Login.Data(TICKET), Login.read(bytes("0210" + "ab".repeat(16))));

        Login.Control control = Login.Control.of(KEY, bytes("0102"), true, "j");
        String seal = "3b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29"
                + "5396977da81a2c77f178f857738f0e1a657f30c1a6f4319785307301acecc882"
                + "4ff6a67bbc0e21d23c904a69ca9dd56c0b69ec014434163d0e163fa20094e90a";
        assertEquals("0164" + "01" + "00016a" + seal, HexFormat.of().formatHex(control.encode()));
        assertTrue(control.isSealedBy(KEY.publicKey(), bytes("0102")));
    }

    @Test
    void verdictsAlsoWithLaterFields() throws Exception {
        Verdict verdict = new Verdict(Verdict.Kind.MOVE, "r", TICKET, List.of(GATEWAY));
        String fields = "02" + "000172" + "0010" + "ab".repeat(16) + "01" + "0003673a31";
        assertEquals(bytes("001c" + fields), Bytes.of(verdict.encode()));
        byte[] later = bytes("001d" + fields + "ff").toArray();
        assertEquals(verdict, Verdict.read(new DataInputStream(new ByteArrayInputStream(later))));
        assertEquals(
                "[STAY, DOUBT, MOVE, GO, LATER, STOP]",
                List.of(Verdict.Kind.values()).toString());
    }

    @Test
    void aTeamsJoinToken() throws Exception {
        String text =
                "murmur-join2-AEUAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAALYyE87UUIyYThZIwqH5DmIAAAAAAAAABwEAA2c6MQK1WHMi";
        assertEquals(
                text,
                JoinToken.of(KEY, KEY.publicKey(), 7, List.of(GATEWAY))
                        .forTeam()
                        .text());
        assertEquals(JoinToken.Kind.TEAM, JoinToken.parse(text).kind());
    }
}
