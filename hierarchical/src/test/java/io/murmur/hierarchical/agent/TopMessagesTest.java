package io.murmur.hierarchical.agent;

import static io.murmur.hierarchical.testing.Scene.GROUP;
import static io.murmur.hierarchical.testing.Scene.OUTSIDER;
import static io.murmur.hierarchical.testing.Scene.UNIT;
import static io.murmur.hierarchical.testing.Scene.UNIT_MEMBER;

import io.murmur.hierarchical.group.TreeEvent;
import io.murmur.hierarchical.testing.Scene;
import io.murmur.hierarchical.tree.Loss;
import io.murmur.hierarchical.tree.SwarmTerm;
import io.murmur.hierarchical.wire.TopCodec;
import io.murmur.hierarchical.wire.TopMessage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Messages about the top have no effect unless they come from an agent that may send them. */
class TopMessagesTest {
    private final Scene scene = Scene.leader();

    private void assertRejects(TreeEvent.Reason reason, int from, TopMessage message) {
        scene.assertRejects(reason, from, TopCodec.write(message));
    }

    @Test
    void aStrangerCannotReportLossesRaiseTheTermOrOfferASeat() {
        Loss loss = new Loss(GROUP + 1, Loss.State.SILENT, 0, null);
        assertRejects(TreeEvent.Reason.STRANGER, OUTSIDER, new TopMessage.Losses(1, List.of(loss)));
        assertRejects(TreeEvent.Reason.STRANGER, OUTSIDER, new TopMessage.TermFloor(new SwarmTerm(5, 99)));
        assertRejects(TreeEvent.Reason.STRANGER, OUTSIDER, new TopMessage.SeatOffer(1, UNIT));
    }

    @Test
    void onlyItsOwnMembersCanDeclareAGroupGone() {
        assertRejects(TreeEvent.Reason.STRANGER, UNIT_MEMBER, new TopMessage.Farewell(GROUP + 1));
        assertRejects(TreeEvent.Reason.FOREIGN_GROUP, UNIT_MEMBER, new TopMessage.Farewell(GROUP + 9));
    }

    @Test
    void aResponseWithoutARequestIsRejected() {
        assertRejects(TreeEvent.Reason.UNASKED, UNIT_MEMBER, new TopMessage.SeatResponse(UNIT, true));
        assertRejects(TreeEvent.Reason.UNASKED, UNIT_MEMBER, new TopMessage.LossesAck(1));
    }
}
