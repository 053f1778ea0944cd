package io.murmur.sidecar.feature.enrol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.testing.FuzzTarget;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.util.List;
import java.util.stream.Stream;

/** An issuer's report is ignored, or can be stored again and confines its jobs to a team with a plain name. */
class TokenReportFuzzProperties extends FuzzTarget {
    @Override
    protected List<byte[]> seeds() {
        Bytes key = Bytes.of(new byte[OwnerKey.PUBLIC_BYTES]);
        TeamGrant grant = new TeamGrant("research", 1 << 20, 50, List.of("llm"), List.of("review"));
        return Stream.of(
                        new TokenTerms(key, 7, 100, 5, true),
                        new TokenTerms(key, 7, 100, TokenTerms.UNLIMITED, false, false, grant))
                .map(terms -> new TokenReport(
                        1, TokenRecord.of(terms).counted(2, 3, 1).via(9), List.of(101L)))
                .map(report -> report.encode().toArray())
                .toList();
    }

    @Override
    protected void check(byte[] input) {
        TokenReport report = TokenReport.read(1, Bytes.of(input));
        if (report == null) {
            return;
        }
        assertEquals(report, TokenReport.read(1, report.encode()));
        assertEquals(report.token(), report.token().merge(report.token()));
        TeamGrant grant = report.token().terms().team();
        assertEquals(input[0] == 3, grant != null);
        if (grant != null) {
            String team = grant.caller("job").team();
            assertTrue(team.matches("[a-z0-9-]{1,24}") && !team.contains("--") && !team.endsWith("-"), team);
        }
    }
}
