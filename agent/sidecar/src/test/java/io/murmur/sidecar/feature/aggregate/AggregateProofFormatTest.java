package io.murmur.sidecar.feature.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregateDocument;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class AggregateProofFormatTest {
    @Test
    void aProofThatRelease03WroteStillVerifies() throws IOException {
        try (InputStream file = Objects.requireNonNull(getClass().getResourceAsStream("proof-0.3.json"))) {
            AggregateProofCheck.Finding finding =
                    AggregateProofCheck.check(Json.readStrictly(file.readAllBytes(), AggregateDocument.class));
            assertEquals(new BigDecimal("71.5"), finding.value(), finding.reason());
        }
    }
}
