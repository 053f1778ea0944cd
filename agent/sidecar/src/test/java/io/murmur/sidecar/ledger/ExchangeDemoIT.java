package io.murmur.sidecar.ledger;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("campaign")
class ExchangeDemoIT {
    @Test
    void theBooksBalanceAlthoughLeadersAreStopped() {
        String told = LocalLedger.Ran.of("demo", "exchange").done();
        System.out.println(told);

        assertTrue(told.contains("is stopped") && told.contains("the books balance"), told);
    }
}
