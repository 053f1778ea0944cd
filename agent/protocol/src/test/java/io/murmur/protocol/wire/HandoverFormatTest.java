package io.murmur.protocol.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.HandoverMessage.Answer;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fixes the bytes of a handover. */
class HandoverFormatTest {
    private static Bytes bytes(String hex) {
        return Bytes.of(HexFormat.of().parseHex(hex.replace(" ", "")));
    }

    private static @Nullable HandoverMessage read(String hex) {
        return HandoverMessage.read(new RecordReader(bytes(hex)));
    }

    private static void assertFormat(String hex, HandoverMessage message) {
        assertEquals(new Message.Extension(bytes(hex)), message.wrap());
        assertEquals(message, read(hex));
    }

    @Test
    void aRequestListsSubtreesAndEntries() {
        assertFormat(
                "12 01 00000007 03"
                        + " 01 05 8800000000000000 0000000000000009"
                        + " 02 0000000000000001 0000000000000002 0000000000000003"
                        + " 03 0000000000000004 0000000000000005 0000000000000006",
                new HandoverMessage.Request(
                        7,
                        List.of(
                                new HandoverMessage.Subtree(5, 0x88L << 56, 9),
                                new HandoverMessage.Single(new Message.Offer(1, 2, 3), false),
                                new HandoverMessage.Single(new Message.Offer(4, 5, 6), true))));
    }

    @Test
    void anUploadNamesItsValue() {
        Bytes encoded = bytes("17 00000007" + "00".repeat(Hash.BYTES) + "00004e20");
        UploadMessage upload = new UploadMessage(7, Hash.ZERO, 20_000);

        assertEquals(new Message.Extension(encoded), upload.wrap());
        assertEquals(upload, UploadMessage.read(new RecordReader(encoded)));
    }

    @Test
    void aResponseHasOneAnswerPerItem() {
        assertFormat(
                "12 02 00000007 03 00 01 02",
                new HandoverMessage.Response(7, List.of(Answer.STORED, Answer.LACKING, Answer.REFUSED)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "12",
                "12 03 00000007 00",
                "12 02 00000007 01 03",
                "12 02 00000007 02 00",
                "12 02 00000007 00 00",
                "12 01 00000007 01 01 3d 0000000000000000 0000000000000000",
                "12 01 00000007 01 01 00 0000000000000000 0000000000000000",
                "12 01 00000007 01 04 0000000000000001 0000000000000002 0000000000000003"
            })
    void malformedMessagesAreRejected(String hex) {
        assertNull(read(hex));
    }
}
