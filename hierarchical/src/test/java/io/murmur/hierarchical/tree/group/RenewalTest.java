package io.murmur.hierarchical.tree.group;

import static io.murmur.hierarchical.testing.Scene.GROUP;
import static io.murmur.hierarchical.testing.Scene.UNIT;
import static io.murmur.hierarchical.testing.Scene.UNIT_LEADER;
import static io.murmur.hierarchical.testing.Scene.group;
import static io.murmur.hierarchical.testing.Scene.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.testing.MemoryStore;
import io.murmur.hierarchical.testing.Scene;
import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.wire.Ids;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A disk on which an agent is the only voter may be an old copy, so it is no quorum. */
class RenewalTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long TERM = 5;

    private static MemoryStore onlyVoterOf(long group) {
        MemoryStore store = new MemoryStore();
        store.group(GROUP);
        store.persist(group, Configuration.founding(Ids.of(id(0)), id(0)));
        store.persist(group, TERM, id(0));
        return store;
    }

    @Test
    void aGroupsOnlyVoterLeadsUnderANewIdInTheNextTerm() {
        Scene scene = Scene.restarted(KnownTree.NONE, onlyVoterOf(GROUP));
        scene.rig.run(2 * SECOND);

        TreeView.GroupView own = scene.view().memberships().getFirst();
        assertTrue(own.holdsLease(scene.rig.nowNanos()));
        assertNotEquals(GROUP, own.group());
        assertEquals(TERM + 1, own.term());
    }

    @Test
    void aUnitsOnlyVoterDoesNotElectItself() {
        KnownTree tree = new KnownTree(List.of(group(GROUP, 0, 0), group(UNIT, 1, UNIT_LEADER)), List.of());
        Scene scene = Scene.restarted(tree, onlyVoterOf(UNIT));
        scene.rig.run(5 * SECOND);

        assertEquals(UNIT, scene.group(1));
        assertFalse(scene.view().memberships().get(1).holdsLease(scene.rig.nowNanos()));
    }
}
