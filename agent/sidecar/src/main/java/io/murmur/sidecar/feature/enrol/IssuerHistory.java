package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentDocument;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The verified delegations and retirements of all unrevoked issuers, also former ones: their passports live on. */
record IssuerHistory(List<Delegation> signed) {
    /** Returns each issuer's retirement, or else its last delegation. */
    Map<Long, Delegation> latest() {
        Comparator<Delegation> order = Comparator.comparing(Delegation::isRetirement)
                .thenComparingLong(Delegation::untilMillis)
                .thenComparingLong(each -> -each.lifetimeMillis());
        return signed.stream()
                .collect(Collectors.toMap(Delegation::id, each -> each, BinaryOperator.maxBy(order), TreeMap::new));
    }

    boolean isRetired(Bytes issuer) {
        return signed.stream()
                .anyMatch(each -> each.isRetirement() && each.issuer().equals(issuer));
    }

    /** Returns the issuers whose logs and deletions count for a principal, or for any if it is null. */
    List<Long> ids(@Nullable String principal) {
        return signed.stream()
                .filter(each -> principal == null || each.principal().equals(principal))
                .map(Delegation::id)
                .distinct()
                .toList();
    }

    /**
     * Returns whether a passport may be exchanged for the swarm's keys. A retired issuer can sign any date, and may have
     * enrolled agents unseen, so its passports count only for those that were logged before the retirement.
     *
     * <p>A page that arrives late therefore admits no agent that an expulsion has missed, and an expulsion, which
     * rotates the key, succeeds even if part of a lost issuer's log is missing.
     */
    boolean mayReturn(Credential credential, Supplier<List<EnrolmentDocument>> log) {
        Bytes key = credential.passport().key();
        if (isRetired(key) || credential.issuers().stream().noneMatch(this::isRetired)) {
            return !isRetired(key);
        }
        String agent = Encodings.hex(OwnerKey.idOf(key));
        return log.get().stream().filter(each -> each.agentId().equals(agent)).anyMatch(each -> {
            Delegation issuer = latest().get(HexFormat.fromHexDigitsToLong(each.issuerId()));
            return issuer != null && issuer.countsEnrolment(each.atMillis());
        });
    }
}
