package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.feature.admission.Revocations;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.RevocationList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Compiles this agent's revocations, and the retirements in its entries, for verifiers. Thread-safe. */
public final class RevocationLists implements Supplier<RevocationList> {
    private final Node node;
    private final Authorities authorities;
    private final Revocations revocations;
    private final IssuerEntries entries;
    private final IssuerDirectory directory;

    public RevocationLists(Node node, Authorities authorities, Revocations revocations, IssuerEntries entries) {
        this.node = node;
        this.authorities = authorities;
        this.revocations = revocations;
        this.entries = entries;
        this.directory = new IssuerDirectory(node, Trust.of(authorities, revocations), entries);
    }

    @Override
    public RevocationList get() {
        long millis = node.wallMillis(node.nowNanos());
        IssuerHistory history = directory.history();
        List<Delegation> retirements = history.latest().values().stream()
                .filter(Delegation::isRetirement)
                .toList();
        Set<Long> enrolled = retirements.isEmpty() ? Set.of() : enrolled(history);
        return new RevocationList(millis, authorities.all(), revocations.all(), retirements, enrolled);
    }

    private Set<Long> enrolled(IssuerHistory history) {
        Set<Long> ids = new HashSet<>();
        history.latest()
                .forEach((id, issuer) -> entries.find(node.view(), IssuerEntries.ENROLLED, id::equals)
                        .limit(2 * EnrolmentLog.PAGES_MAX)
                        .flatMap(page -> Enrollee.decode(Bytes.of(page.value())).stream())
                        .filter(each -> issuer.countsEnrolment(each.millis()))
                        .forEach(each -> ids.add(each.id())));
        return ids;
    }
}
