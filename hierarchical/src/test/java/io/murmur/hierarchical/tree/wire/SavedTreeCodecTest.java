package io.murmur.hierarchical.tree.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Loss;
import io.murmur.hierarchical.tree.model.SavedTree;
import io.murmur.protocol.roster.Address;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class SavedTreeCodecTest {
    private static final Contact NODE = new Contact(9, new Address(0, 0xFFFF_0A00_0001L, 7946));
    private static final Descriptor GROUP = new Descriptor(5, 0, 2, 3, List.of(NODE));
    private static final Loss LOSS = new Loss(6, Loss.State.SEPARATED, 1_000, NODE);

    private static final String NODE_HEX = "0000000000000009040a0000011f0a";
    private static final String GROUP_HEX =
            "0000000000000005" + "00" + "0000000000000002" + "00000003" + "01" + NODE_HEX + "00";
    private static final byte[] FORMAT_1 = HexFormat.of()
            .parseHex("01" + "0001" + GROUP_HEX + "01" + "000000000000000701" + "0001" + GROUP_HEX + "0001"
                    + "000000000000000601" + "00000000000003e801" + NODE_HEX);

    @Test
    void formatOneIsReadAndWrittenUnchanged() {
        SavedTree read = Objects.requireNonNull(SavedTreeCodec.read(FORMAT_1));
        assertEquals(List.of(GROUP), read.view().chain());
        assertEquals(GROUP, read.view().directories().getFirst().find(5));
        assertEquals(List.of(LOSS), read.losses());
        assertArrayEquals(FORMAT_1, SavedTreeCodec.write(read));
    }

    @Test
    void everyTruncationIsMalformed() {
        for (int length = 0; length < FORMAT_1.length; length++) {
            assertNull(SavedTreeCodec.read(Arrays.copyOf(FORMAT_1, length)));
        }
    }
}
