package io.murmur.hierarchical.tree.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.tree.model.Summary;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Members 1 to 40 have reported alike, each at the time of its id. */
class MemberReportsTest {
    private static final int MEMBERS = 40;
    private static final long ROOT = 9;
    private static final Summary OWN = summary(ROOT, 1_000);

    private final MemberReports reports = new MemberReports();

    MemberReportsTest() {
        for (long id = 1; id <= MEMBERS; id++) {
            reports.report(id, summary(ROOT, id), id);
        }
    }

    private static Summary summary(long root, long asOfMillis) {
        return new Summary(1, 0, 0, root, 1, 0, asOfMillis, false);
    }

    @Test
    void equalReportsKeepTheirOwnTimes() {
        assertEquals(1, reports.sum(OWN, _ -> true).asOfMillis());
        reports.report(1, summary(ROOT, 500), 500);
        assertEquals(2, reports.sum(OWN, _ -> true).asOfMillis());
    }

    @Test
    void aChangedReportLeavesTheOthersUnchanged() {
        reports.report(1, summary(ROOT + 1, 500), 500);
        Summary sum = reports.sum(OWN, _ -> true);
        assertEquals(MEMBERS + 1, sum.live());
        assertEquals(MEMBERS, sum.holders());
    }

    @Test
    void expiryRemovesOnlyTheSilentMembers() {
        reports.report(2, summary(ROOT + 1, 500), 500);
        assertEquals(List.of(1L, 3L), reports.expire(4));
        assertFalse(reports.knows(3));
        assertTrue(reports.reportedSince(2, 500));
        assertEquals(new Summary(MEMBERS - 1, 0, 0, ROOT, MEMBERS - 2, 0, 4, false), reports.sum(OWN, _ -> true));
    }
}
