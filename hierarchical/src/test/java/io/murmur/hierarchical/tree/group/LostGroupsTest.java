package io.murmur.hierarchical.tree.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.hierarchical.tree.model.Loss;
import io.murmur.hierarchical.tree.wire.TopMessage;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.testing.TestContext;
import java.util.List;
import org.junit.jupiter.api.Test;

class LostGroupsTest {
    private static final long FORGET_MILLIS = 100_000;

    private final TestContext context = new TestContext(1, 1);
    private final LostGroups losses = new LostGroups(context.local, ValueInterner.NONE, FORGET_MILLIS);
    private final long now = context.local.wallMillis();

    private Loss silent(long group, long afterMillis) {
        return new Loss(group, Loss.State.SILENT, now + afterMillis, null);
    }

    @Test
    void aStaleRecordDoesNotUndoAReturnOrAnOperatorsDecision() {
        List<Loss> stale = List.of(silent(1, 0), silent(2, 0));
        stale.forEach(losses::merge);
        losses.markFound(1);
        losses.markGone(2);
        stale.forEach(losses::merge);
        assertEquals(List.of(), losses.lost());

        losses.merge(silent(1, 10));
        assertEquals(List.of(silent(1, 10).asMissing()), losses.lost());
    }

    @Test
    void retainsTheLatestLossesHoweverManyAreResolved() {
        for (int group = 1; group <= 3 * LostGroups.LOST_MAX; group++) {
            losses.merge(silent(group, group));
            losses.merge(silent(-group, 1_000 + group).found());
        }
        assertEquals(LostGroups.LOST_MAX, losses.lost().size());
        assertEquals(2 * LostGroups.LOST_MAX + 1, losses.lost().getFirst().group());

        int held = 0;
        for (long acknowledged = 0; acknowledged < losses.version(); ) {
            TopMessage.Losses page = losses.after(acknowledged);
            held += page.losses().size();
            acknowledged = page.version();
        }
        assertEquals(LostGroups.LOST_MAX + LostGroups.RESOLVED_MAX, held);
    }

    @Test
    void aLossExpiresAndOneFromTheFarFutureIsIgnored() {
        losses.merge(silent(1, 0));
        losses.merge(silent(2, 3 * FORGET_MILLIS));
        assertEquals(1, losses.lost().size());
        context.pass((FORGET_MILLIS + 1) * 1_000_000);
        losses.expire();
        assertEquals(List.of(), losses.lost());
    }
}
