package io.murmur.sidecar.feature.voting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.testing.Swarm;
import org.junit.jupiter.api.Test;

class QuorumTroubleTest {
    @Test
    void aSuspectedVoterCountsNeitherForAQuorumNorAgainstIt() {
        Member voter = Swarm.member(0);

        assertEquals(true, QuorumTrouble.reachable(voter, true));
        assertNull(QuorumTrouble.reachable(voter.with(Status.SUSPECT), true));
        assertEquals(false, QuorumTrouble.reachable(voter.with(Status.DEAD), true));
    }
}
