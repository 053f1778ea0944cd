package io.murmur.ledger.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.api.LedgerTrouble;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.ReplicaReport;
import io.murmur.ledger.placement.LedgerPeer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ShardHealthTest {
    private static final LedgerPeer A = new LedgerPeer("a~1", "");
    private static final LedgerPeer B = new LedgerPeer("b~1", "");
    private static final LedgerPeer C = new LedgerPeer("c~1", "");
    private static final PeerReply CAUGHT_UP = report(A.id(), 2, 30);
    private static final PeerReply SILENT = new PeerReply.Declined("silent");

    private static PeerReply report(String leader, long term, long applied) {
        return new PeerReply.Inspected(
                new ReplicaReport(leader, term, List.of(A, B, C), true, applied, applied, List.of()));
    }

    private static String trouble(PeerReply a, PeerReply b, PeerReply c) {
        ShardHealth census = new ShardHealth(0, 3, Map.of(A, a, B, b, C, c));
        return census.trouble(census.commitIndex()).map(LedgerTrouble::message).orElse("");
    }

    @Test
    void aShardIsHealthyOnlyIfEveryMemberFollowsAndHasCaughtUp() {
        assertEquals("", trouble(CAUGHT_UP, CAUGHT_UP, CAUGHT_UP));
        assertEquals("c has not caught up", trouble(CAUGHT_UP, CAUGHT_UP, report(A.id(), 2, 29)));
        assertEquals("c does not follow the leader a", trouble(CAUGHT_UP, CAUGHT_UP, report("", 2, 30)));
        assertEquals("silent", trouble(CAUGHT_UP, SILENT, CAUGHT_UP));
    }

    @Test
    void aStaleLeaderIsIgnored() {
        assertEquals(
                "a does not follow the leader b", trouble(CAUGHT_UP, report(B.id(), 3, 31), report(B.id(), 3, 31)));
    }

    @Test
    void aMembershipChangeIsATrouble() {
        var moving = new ReplicaReport(A.id(), 2, List.of(A, B, C), false, 30, 30, List.of());
        assertEquals("a replica is moving", trouble(new PeerReply.Inspected(moving), CAUGHT_UP, CAUGHT_UP));
    }

    @Test
    void aLostMajorityNamesTheSurvivorAndAdvisesKeepingItsData() {
        String message = trouble(SILENT, SILENT, report("", 2, 30));
        assertTrue(message.contains("only at c") && message.contains("keep every data directory"), message);
    }
}
