package io.murmur.sidecar.ledger;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** People keep proofs, so every release must verify those that an earlier one wrote. */
class ReleasedLedgerProofTest {
    @Test
    void aKeptProofStillVerifies() {
        String said = LocalLedger.Ran.of(
                        "ledger",
                        "verify",
                        "src/test/resources/ledger-proof-1.json",
                        "--signer=654db9dff70b0facd089082f819332eb",
                        "--root=b0400da437611b3914b9fafc67926af79675275681f83aa19017bf607639018b")
                .done();

        assertTrue(said.startsWith("price = ten"), said);
    }
}
