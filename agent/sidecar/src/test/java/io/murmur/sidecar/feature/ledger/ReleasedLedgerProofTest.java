package io.murmur.sidecar.feature.ledger;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.testing.CommandRun;
import org.junit.jupiter.api.Test;

/** Users archive proofs, so every release must verify those of earlier releases. */
class ReleasedLedgerProofTest {
    @Test
    void aProofFromAnEarlierReleaseVerifies() {
        String output = CommandRun.succeed(
                "ledger",
                "verify",
                "src/test/resources/ledger-proof-1.json",
                "--signer=654db9dff70b0facd089082f819332eb",
                "--root=b0400da437611b3914b9fafc67926af79675275681f83aa19017bf607639018b");

        assertTrue(output.startsWith("price = ten"), output);
    }
}
