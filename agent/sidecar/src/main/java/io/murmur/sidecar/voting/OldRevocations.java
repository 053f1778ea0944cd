package io.murmur.sidecar.voting;

import io.murmur.hierarchical.voting.chain.Passports;
import io.murmur.hierarchical.voting.epoch.Revocation;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.node.Condition;
import io.murmur.sidecar.node.Creation;
import io.murmur.sidecar.node.Node;
import java.time.InstantSource;

/** Deletes the revocations that an agent told, once nobody needs them. Without that the state would grow with each one. */
record OldRevocations(Node node, InstantSource clock) {
    /** Looks for them. This reads all entries, so once in an hour is enough. */
    void look() {
        node.view().state().forEach(Scope.SWARM, this::look);
    }

    private void look(Entry entry) {
        if (entry.owner() != node.self().id() || entry.isTombstone()) {
            return;
        }
        Revocation revocation = Passports.revocation(entry);
        if (revocation != null && revocation.untilMillis() <= clock.millis()) {
            // a deletion that is refused now is tried again at the next look
            var _ = node.delete(entry.keyBytes(), Scope.SWARM, Condition.NONE, Creation.UNTRACED);
        }
    }
}
