package io.murmur.hierarchical.tree.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Loss;
import io.murmur.hierarchical.tree.model.SwarmTerm;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramLayout;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TopCodecTest {
    private static final Contact LAST = new Contact(7, new Address(1, 2, 7946));

    static List<TopMessage> messages() {
        List<Loss> full = IntStream.range(0, TopMessage.LOSSES_PAGE)
                .mapToObj(i -> new Loss(i + 1, List.of(Loss.State.values()).get(i % 4), i, LAST))
                .toList();
        return List.of(
                new TopMessage.Losses(9, full),
                new TopMessage.Losses(1, List.of(new Loss(1, Loss.State.GONE, 5, null))),
                new TopMessage.LossesAck(9),
                new TopMessage.GroupLeave(-3),
                new TopMessage.SeatOffer(2, 4),
                new TopMessage.SeatResponse(4, true),
                new TopMessage.TermFloor(new SwarmTerm(4, SwarmTerm.GENERATION + 1)),
                new TopMessage.SeedHint(new Address(1, 2, 7946)));
    }

    @Test
    void everyMessageFitsIntoADatagramAndIsReadBack() {
        for (TopMessage message : messages()) {
            Bytes bytes = TopCodec.write(message);
            assertTrue(bytes.length() <= DatagramLayout.EXTENSION_BODY_BYTES, bytes.length() + " bytes");
            assertEquals(message, TopCodec.read(bytes));
        }
    }

    @Test
    void aTruncatedOrExtendedMessageIsMalformed() {
        for (TopMessage message : messages()) {
            byte[] bytes = TopCodec.write(message).toArray();
            for (int length = 0; length <= bytes.length + 1; length++) {
                assertEquals(length == bytes.length, TopCodec.read(Bytes.of(Arrays.copyOf(bytes, length))) != null);
            }
        }
    }

    @Test
    void aTermThatNoLeaderCouldExceedIsMalformed() {
        assertNull(TopCodec.read(TopCodec.write(new TopMessage.TermFloor(new SwarmTerm(4, ElectionMessage.TERM_MAX)))));
    }
}
