package io.murmur.sidecar.feature.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.ledger.api.LedgerLimits;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Parameter;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LedgerRoutesTest {
    /** The routes repeat these limits, because they must not load {@link LedgerLimits}. */
    @Test
    void durationParametersAcceptExactlyTheRangesOfTheLedger() throws ApiException {
        assertRange(LedgerRoutes.TTL, LedgerLimits.TTL_MIN, LedgerLimits.TTL_MAX);
        assertRange(LedgerRoutes.DEADLINE, Duration.ofMillis(1), LedgerLimits.DEADLINE_MAX);
    }

    private static void assertRange(Parameter parameter, Duration min, Duration max) throws ApiException {
        assertEquals(min, parameter.parseDuration(min.toMillis() + "ms"));
        assertEquals(max, parameter.parseDuration(max.toMillis() + "ms"));
        assertThrows(ApiException.class, () -> parameter.parseDuration((min.toMillis() - 1) + "ms"));
        assertThrows(ApiException.class, () -> parameter.parseDuration((max.toMillis() + 1) + "ms"));
    }
}
