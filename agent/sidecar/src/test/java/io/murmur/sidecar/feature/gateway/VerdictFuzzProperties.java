package io.murmur.sidecar.feature.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.HostPort;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.testing.FuzzTarget;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import net.jqwik.api.Example;

/** A tunnel reads only verdicts that were sent whole, and fails on others with an {@code IOException}. */
class VerdictFuzzProperties extends FuzzTarget {
    @Override
    protected List<byte[]> seeds() {
        List<HostPort> gateways = List.of(HostPort.parse("ada.internal:7946"), HostPort.parse("[::1]:1"));
        return List.of(
                new Verdict(Verdict.Kind.STAY, "", Bytes.of(new byte[Login.TICKET_BYTES]), gateways).encode(),
                new Verdict(Verdict.Kind.STOP, "its token was deleted", Bytes.NONE, List.of()).encode());
    }

    @Override
    protected void check(byte[] input) {
        Verdict verdict;
        try {
            verdict = read(input);
        } catch (IOException refused) {
            return;
        }
        // Addresses have several spellings, so this compares up to their count.
        Bytes head = Bytes.of(new Verdict(verdict.kind(), verdict.reason(), verdict.ticket(), List.of()).encode());
        assertTrue(input.length >= head.length());
        assertEquals(head.part(2, head.length() - 3), Bytes.of(input).part(2, head.length() - 3));
        assertEquals(
                Byte.toUnsignedInt(input[head.length() - 1]), verdict.gateways().size());
        verdict.gateways().forEach(address -> assertEquals(address, HostPort.parse(address.toString())));
    }

    @Example
    void anEmptyMessageAdmitsNobody() {
        assertThrows(IOException.class, () -> read(new byte[] {0, 0}));
    }

    @Example
    void theFieldsOfLaterReleasesAreIgnored() throws IOException {
        assertEquals(
                new Verdict(Verdict.Kind.STOP, "", Bytes.NONE, List.of()),
                read(new byte[] {0, 7, 5, 0, 0, 0, 0, 0, 42}));
    }

    private static Verdict read(byte[] input) throws IOException {
        return Verdict.read(new DataInputStream(new ByteArrayInputStream(input)));
    }
}
