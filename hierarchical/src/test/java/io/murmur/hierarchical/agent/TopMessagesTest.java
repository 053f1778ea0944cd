package io.murmur.hierarchical.agent;

import static io.murmur.hierarchical.testing.Scene.GROUP;
import static io.murmur.hierarchical.testing.Scene.OUTSIDER;
import static io.murmur.hierarchical.testing.Scene.UNIT;
import static io.murmur.hierarchical.testing.Scene.UNIT_MEMBER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.hierarchical.testing.Scene;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Loss;
import io.murmur.hierarchical.tree.model.SwarmTerm;
import io.murmur.hierarchical.tree.wire.TopCodec;
import io.murmur.hierarchical.tree.wire.TopMessage;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Rig;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
    void aFollowerTakesLossesOnlyFromItsLeaderAndATermFromNobody() {
        Scene follower = Scene.follower();
        Loss loss = new Loss(GROUP + 1, Loss.State.SILENT, 0, null);
        Bytes floor = TopCodec.write(new TopMessage.TermFloor(new SwarmTerm(5, 99)));
        follower.assertRejects(TreeEvent.Reason.STRANGER, 2, TopCodec.write(new TopMessage.Losses(1, List.of(loss))));
        follower.assertRejects(TreeEvent.Reason.STRANGER, 2, floor);
        follower.assertRejects(TreeEvent.Reason.STRANGER, Scene.LEADER, floor);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, Scene.UNIT_LEADER})
    void aSeatIsTakenOnlyFromTheUnitsNodes(int from) {
        Rig rig = Scene.follower().rig;
        rig.sent();
        rig.receive(
                from,
                Datagram.from(Scene.id(from), TopCodec.wrap(new TopMessage.SeatOffer(1, UNIT)))
                        .withGroup(GROUP, Scope.GROUP));
        assertEquals(List.of(TopCodec.wrap(new TopMessage.SeatResponse(UNIT, from == Scene.UNIT_LEADER))), rig.sent());
    }

    @Test
    void onlyItsOwnMembersCanDeclareAGroupGone() {
        assertRejects(TreeEvent.Reason.STRANGER, UNIT_MEMBER, new TopMessage.GroupLeave(GROUP + 1));
        assertRejects(TreeEvent.Reason.FOREIGN_GROUP, UNIT_MEMBER, new TopMessage.GroupLeave(GROUP + 9));
    }

    @Test
    void aResponseWithoutARequestIsRejected() {
        assertRejects(TreeEvent.Reason.UNASKED, UNIT_MEMBER, new TopMessage.SeatResponse(UNIT, true));
        assertRejects(TreeEvent.Reason.UNASKED, UNIT_MEMBER, new TopMessage.LossesAck(1));
    }
}
