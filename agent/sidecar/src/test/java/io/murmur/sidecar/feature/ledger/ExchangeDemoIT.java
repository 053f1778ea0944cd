package io.murmur.sidecar.feature.ledger;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.testing.CommandRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("campaign")
class ExchangeDemoIT {
    @Test
    void theBooksBalanceAlthoughLeadersAreStopped() {
        String output = CommandRun.succeed("demo", "exchange");
        System.out.println(output);

        assertTrue(output.contains("is stopped") && output.contains("the books balance"), output);
    }
}
