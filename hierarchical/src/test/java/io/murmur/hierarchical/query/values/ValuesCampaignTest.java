package io.murmur.hierarchical.query.values;

import io.murmur.protocol.testing.Campaign;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The scenarios of this package with more seeds, and in a larger tree. */
@Tag("campaign")
class ValuesCampaignTest {
    static LongStream seeds() {
        return LongStream.range(100, 100 + Campaign.runs(50));
    }

    @Test
    void aLargeValueReachesThreeLevels() {
        new LargeValueScenarioTest().aValueReachesAllAgentsAboutOncePerGroupWithoutAHotSpot(1, 400, 16, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void largeValues(long seed) {
        LargeValueScenarioTest test = new LargeValueScenarioTest();
        test.aBurstOfValuesSurvivesLossAndACrashedAgent(seed);
        test.aValueAboveTheEagerLimitIsFetchedOnDemandAndOutlivesItsWriterOnceRead(seed);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void owners(long seed) {
        OwnerScenarioTest test = new OwnerScenarioTest();
        test.aKeyDisappearsEverywhereWhenItsOwnerDiesOrLeaves(seed);
        test.theKeysOfALostGroupDisappearWithinTenSeconds(seed);
        test.keysStayWhileGroupsSplitAndMerge(seed);
        test.theKeysOfAGroupThatWasCutOffComeBackAndNoOthersFlicker(seed);
    }
}
