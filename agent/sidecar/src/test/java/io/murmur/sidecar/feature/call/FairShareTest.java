package io.murmur.sidecar.feature.call;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.sidecar.feature.call.FairShare.Claimant;
import java.util.List;
import org.junit.jupiter.api.Test;

class FairShareTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Claimant ADA = new Claimant(1, "", "job", "");
    private static final Claimant BEN = new Claimant(2, "", "job", "");

    private final FairShare shares = new FairShare();

    private void refuseForASecond(Claimant caller) {
        shares.onRefused(caller, 0);
        shares.onRefused(caller, SECOND);
    }

    @Test
    void aCallerThatKeepsAskingGetsTheNextPlaceUntilItStops() {
        shares.onRefused(BEN, 0);
        assertEquals(0, shares.reservedAgainst(ADA, SECOND));
        shares.onRefused(BEN, SECOND);
        assertEquals(1, shares.reservedAgainst(ADA, SECOND));
        assertEquals(0, shares.reservedAgainst(BEN, SECOND));
        assertEquals(0, shares.reservedAgainst(new Claimant(1, "", "other", ""), SECOND));
        assertEquals(0, shares.reservedAgainst(ADA, 3 * SECOND));
    }

    @Test
    void ofTwoThatWaitOnlyTheOneWithMorePlacesYields() {
        List.of(ADA, ADA, BEN).forEach(shares::onStarted);
        refuseForASecond(ADA);
        refuseForASecond(BEN);
        assertEquals(1, shares.reservedAgainst(ADA, SECOND));
        assertEquals(0, shares.reservedAgainst(BEN, SECOND));
        shares.onEnded(ADA);
        assertEquals(0, shares.reservedAgainst(ADA, SECOND));
    }
}
