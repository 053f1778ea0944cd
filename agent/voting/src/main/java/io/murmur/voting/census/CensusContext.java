package io.murmur.voting.census;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.voting.census.proof.Place;
import io.murmur.voting.census.proof.RollHeader;

/** The agent in which a census runs. */
record CensusContext(AgentContext local, CensusHost host, CensusRecords records, WorkBudget work) {
    Hasher hasher() {
        return local.tools().hasher();
    }

    /** Returns whether a slice of work may start, and its result be sent. */
    boolean mayWork() {
        return work.isAvailable() && local.limiter().hasBudget();
    }

    boolean isGenuine(Place place, RollHeader roll, long agent) {
        return place.agent() == agent
                && place.roll().equals(roll.root())
                && place.isSignedBy(host.authority(), host.signatures(), hasher());
    }

    void reject(long sender, CensusEvent.Reason reason) {
        local.observe(new CensusEvent.Rejected(sender, reason));
    }
}
