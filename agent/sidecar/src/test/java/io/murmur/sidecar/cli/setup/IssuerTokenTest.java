package io.murmur.sidecar.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.trust.security.VoteSignatures;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Operators keep issuers' tokens in their secret stores for years. */
class IssuerTokenTest {
    private static final String FORMAT_1 = """
            The secrets of one issuer. Use it on one machine only: murmur join --token-file FILE
            -----BEGIN MURMUR ISSUER TOKEN-----
            AQAOc3dhcm0tMmY5OTdmZDkALFBpa29DNGliNC9VSk0vOSszUjQ1T2RiNjV5a2Fr
            cm5RbFVLYWMyNUs3eTQ96cBrxksKizb7gn83RKdOufXlFthLDxJJrOXpPg/JSfAA
            AAAHV7EsADcR6LkUtbIo0rNjYqpoTIppqCuQgUNpBY8pqVca5ierANUAeAGF5Om8
            xkvXIQ9w7E/y73eOniv1a+BRXax7A+53kmz59gAFZmxlZXQAAAGqGPUr1wAAAACa
            fsgA+nq/5JT/aArzqK3UJ75T5uWpxiwk5AhclMtybGTsXG/AK2axH82Fak269M61
            hwb/D5Pnzdf9BnzdCm4tcwkbDwBZAZb1bgiW2S7bAAABosENEVoAAAGqGPUr2iVu
            P/oMCNkMtK+BDqWPfvaVOpM93i61LvLE21TTaCLFcj9A7sSoTWuqPW3BKf3UcvrO
            GGOptCphdfOt3iMphwUAd211cm11ci1qb2luMi1BRTkteE9oOVBCUWdGd292LXl1
            SE5GYmVPZ05odUtETDBaWXBIaTdIRjlHOTNpLVpmOWt6RVBEVmNsN3hOMUZhY3JS
            X19fX19fX19fX3dFQURteHZZMkZzYUc5emREbzNPVFEyazZLVkZ3f////3hDmBY
            -----END MURMUR ISSUER TOKEN-----
            """;

    @Test
    void format1Opens() throws IOException {
        IssuerToken issuer = IssuerToken.parse(FORMAT_1.replace("\n", "\r\n"));

        assertEquals("swarm-2f997fd9", issuer.swarmId());
        assertEquals(365, issuer.returnWithin().toDays());
        assertEquals(issuer.identity().id(), issuer.delegation().issuer());
        assertTrue(issuer.delegation().isSignedBy(issuer.authority(), new VoteSignatures()));
        assertTrue(issuer.token().belongsTo(issuer.authority()));
        assertEquals(FORMAT_1, issuer.text());
    }

    @Test
    void aChangedCharacterIsDetected() {
        IOException error = assertThrows(IOException.class, () -> IssuerToken.parse(FORMAT_1.replace("AQAO", "AQAP")));
        assertEquals("the token is damaged: a character is missing or was changed", error.getMessage());
    }
}
