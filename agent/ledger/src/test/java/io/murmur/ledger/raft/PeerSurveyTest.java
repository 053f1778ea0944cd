package io.murmur.ledger.raft;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;

class PeerSurveyTest {
    private static final TermIndex SHORT = TermIndex.valueOf(1, 2);
    private static final TermIndex LONG = TermIndex.valueOf(1, 9);

    private final PeerSurvey survey = new PeerSurvey();

    /** One member has a short log and always responds. The other has a long one. */
    private void rounds(int count, boolean bothAnswer) {
        for (int i = 0; i < count; i++) {
            survey.record(Map.of(
                    RaftPeerId.valueOf("short"),
                    Optional.of(SHORT),
                    RaftPeerId.valueOf("long"),
                    Optional.of(LONG).filter(_ -> bothAnswer)));
        }
    }

    @Test
    void noCandidateIsSupportedUntilEachMemberHasRespondedOrIsUnreachable() {
        rounds(2, false);
        assertFalse(survey.permits(SHORT));
        rounds(1, false);
        assertTrue(survey.permits(SHORT));
    }

    @Test
    void aLongerLogCountsUntilItsMemberIsUnreachable() {
        rounds(1000, true);
        rounds(2, false);
        assertFalse(survey.permits(SHORT));
        assertTrue(survey.permits(LONG));
        rounds(1, false);
        assertTrue(survey.permits(SHORT));
    }
}
