package io.murmur.voting.epoch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.testing.TestKey;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.VoterReport;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Weights follow the voters' conduct, and a barred voter can recover. */
class ReweightingTest {
    private static final long DAY = Reweighting.DAY_MILLIS;
    private static final int TEN = 10;

    private final Hasher hasher = new Hasher();

    private Epoch named(int voters) {
        List<Nominee> nominees = IntStream.range(0, voters)
                .mapToObj(voter -> new Nominee(new TestKey(voter).publicKey(), 2, "principal " + voter))
                .toList();
        return Epoch.named(null, 0, Hash.ZERO, WeightRule.BALANCED, nominees, hasher);
    }

    private static BitSet set(int... voters) {
        BitSet set = new BitSet();
        IntStream.of(voters).forEach(set::set);
        return set;
    }

    private static VoterReport accusing(int... voters) {
        return new VoterReport(0, set(), set(voters), set());
    }

    private @Nullable Epoch next(Epoch now, VoterReport report, long millis, List<Block> blocks) {
        Reweighting reweighting = new Reweighting(now, blocks, hasher);
        Epoch next = reweighting.next(report, millis);
        return next != null && reweighting.isDue(report, next) ? next : null;
    }

    private Epoch next(Epoch now, VoterReport report, long millis) {
        Epoch next = next(now, report, millis, List.of());
        assertNotNull(next);
        assertTrue(next.changes(now));
        return next;
    }

    @Test
    void anEquivocatorIsBarredForAWeekAndLosesHalfItsStake() {
        Epoch after = next(named(TEN), accusing(3), 1_000);
        EpochVoter barred = after.voters().get(3);
        assertEquals(0, barred.weight());
        assertEquals(1_000, barred.standing().stake());
        assertEquals(1_000 + 7 * DAY, barred.standing().backMillis());
        Epoch calm = next(after, accusing(), 3 * DAY);
        assertEquals(QuorumLevel.TWO_THIRDS, calm.level());
        assertNull(next(calm, accusing(), 6 * DAY, List.of()), "nothing has changed");

        Epoch back = next(calm, accusing(), 8 * DAY);
        assertFalse(back.voters().get(3).standing().isBarred());
        int weight = back.voters().get(3).weight();
        assertTrue(weight > 0 && 2 * weight < back.voters().get(0).weight(), "it has to earn its honesty again");

        Epoch forgiven = next(back, accusing(), 40 * DAY);
        assertEquals(Standing.FULL, forgiven.voters().get(3).standing().honesty());
        assertTrue(forgiven.voters().get(3).weight() > weight);
    }

    @Test
    void aRevokedVoterDoesNotComeBack() {
        Epoch after = next(named(TEN), new VoterReport(0, set(), set(), set(2)), 1_000);
        assertEquals(0, after.voters().get(2).weight());
        assertEquals(2_000, after.voters().get(2).standing().stake(), "its key was lost, and it did not equivocate");
        assertNull(next(after, accusing(), 400 * DAY, List.of()));
    }

    @Test
    void noVoterIsBarredIfNoWeightWouldRemain() {
        assertNull(next(named(3), accusing(0, 1, 2), 1_000, List.of()));
    }

    @Test
    void theQuorumRisesWithEvidenceAndFallsOneLevelADay() {
        Epoch one = next(named(TEN), accusing(0), 1_000);
        assertEquals(QuorumLevel.THREE_QUARTERS, one.level(), "10 % equivocated");
        Epoch three = next(named(30), accusing(0, 1, 2, 3, 4), 1_000);
        assertEquals(QuorumLevel.MOST, three.level(), "17 % equivocated");
        assertEquals(21, three.voterSet().quorum(), "of the 25 that are left");
        Epoch lower = next(three, accusing(), 1_000 + DAY);
        assertEquals(QuorumLevel.THREE_QUARTERS, lower.level());
        assertEquals(
                QuorumLevel.TWO_THIRDS, next(lower, accusing(), 1_000 + 2 * DAY).level());
    }

    @Test
    void theQuorumDoesNotRiseSoFarThatOneSilentVoterStopsAll() {
        Epoch after = next(named(7), accusing(0, 1), 1_000);
        assertEquals(QuorumLevel.THREE_QUARTERS, after.level(), "82 % would be all of the five that are left");
        assertEquals(1, after.failuresTolerated());
    }

    /** Returns one report per proposer. Byzantine proposers invert theirs. */
    private List<Block> reports(int voters, BitSet absent, BitSet byzantine) {
        List<Block> blocks = new ArrayList<>();
        for (int proposer = 0; proposer < voters; proposer++) {
            BitSet heard = new BitSet();
            heard.set(0, voters);
            heard.andNot(absent);
            if (byzantine.get(proposer)) {
                heard.flip(0, voters);
            }
            VoterReport report = new VoterReport(proposer, heard, set(), set());
            blocks.add(Block.of(0, proposer, Hash.ZERO, 0, List.of(), report, Hash.ZERO, hasher));
        }
        return blocks;
    }

    @Test
    void anAbsentVoterLosesWeightDespiteFalseReports() {
        Epoch now = named(TEN);
        Epoch after = next(now, accusing(), DAY, reports(TEN, set(9), set(1, 2, 3)));
        assertNotNull(after);
        assertEquals(500, after.voters().get(9).standing().presence());
        assertTrue(after.voters().get(9).weight() < after.voters().get(0).weight());
        assertEquals(Standing.FULL, after.voters().get(0).standing().presence());
        assertNull(next(now, accusing(), DAY - 1, reports(TEN, set(9), set())), "not before a day is over");
        assertNull(
                next(now, accusing(), DAY, reports(TEN, set(9), set()).subList(0, 6)),
                "the reporting proposers are not a quorum");
    }
}
