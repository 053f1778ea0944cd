package io.murmur.program.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.agent.SwarmLeader;
import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.program.Context;
import io.murmur.program.Program;
import io.murmur.program.Scope;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.ValueInterner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeadershipTest {
    private static final Duration STEP = Duration.ofMillis(10);
    private static final Extension.Factory TREE = local -> new Hierarchy(
            local, HierarchySettings.lan(), KnownTree.NONE, ElectionStore.FORGETFUL, ValueInterner.NONE, null);

    private final List<Boolean> changes = new ArrayList<>();
    private final Program program = new Program() {
        @Override
        public void onLeadership(Context agent, Scope scope, boolean leads) {
            if (scope == Scope.SWARM) {
                changes.add(leads);
            }
        }
    };
    private final LoneAgent leader = new LoneAgent(program, 1, TREE).start();
    private final LoneAgent second = new LoneAgent(new Program() {}, 2, TREE, leader);
    private final LoneAgent third = new LoneAgent(new Program() {}, 3, TREE, leader);
    private final List<LoneAgent> all = List.of(leader, second, third);

    @Test
    void aProgramLeadsAgainWhenALateAcknowledgementRenewsAnExpiredLease() {
        run(Duration.ofSeconds(20));
        SwarmLeader before = view();
        // the next heartbeat is sent, and the machine stalls until the lease has expired
        all.forEach(host -> host.run(Duration.ofMillis(500)));
        leader.driver.call(leader.nowNanos, agent -> agent.after("plan", STEP));
        all.forEach(host -> host.nowNanos = before.actsUntilNanos());
        leader.fireDriver();
        assertEquals(List.of(true, false), changes);

        deliver();
        run(Duration.ofSeconds(2));

        assertEquals(before.term(), view().term());
        assertEquals(List.of(true, false, true), changes);
    }

    private SwarmLeader view() {
        return ((Hierarchy) leader.agent.extension()).view().leader();
    }

    private void run(Duration time) {
        for (long left = time.dividedBy(STEP); left > 0; left--) {
            all.forEach(host -> host.run(STEP));
            deliver();
        }
    }

    private void deliver() {
        all.forEach(host -> all.forEach(host::deliverTo));
    }
}
