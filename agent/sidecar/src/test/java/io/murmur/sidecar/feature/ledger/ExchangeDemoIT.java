package io.murmur.sidecar.feature.ledger;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("campaign")
class ExchangeDemoIT {
    @Test
    void theBooksBalanceAlthoughLeadersAreStopped() {
        String output = LocalLedger.CommandResult.of("demo", "exchange").assertSuccess();
        System.out.println(output);

        assertTrue(output.contains("is stopped") && output.contains("the books balance"), output);
    }
}
