package io.murmur.sidecar.feature.enrol;

import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.tree.model.MissingGroup;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.identity.Revocation;
import io.murmur.protocol.membership.Departure;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.feature.admission.Revocations;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.RevocationList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Compiles this agent's revocations, and the retirements in its entries, for verifiers. Thread-safe. */
public final class RevocationLists implements Supplier<RevocationList> {
    /** How long members or groups may have been unreachable before the agent notices. */
    private static final long UNNOTICED_MILLIS = 60_000;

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
        View view = node.view();
        IssuerHistory history = directory.history();
        List<Delegation> retirements = history.latest().values().stream()
                .filter(Delegation::isRetirement)
                .toList();
        Set<Long> enrolled = retirements.isEmpty() ? Set.of() : enrolled(history);
        Map<Long, Revocation> revoked = revocations.all();
        Set<Long> listed = new HashSet<>(revoked.keySet());
        retirements.forEach(retirement -> listed.add(retirement.id()));
        boolean partial = isPartial(view, listed);
        return new RevocationList(
                partial ? syncedMillis(view, millis) : millis,
                partial,
                authorities.all(),
                revoked,
                retirements,
                enrolled);
    }

    /**
     * Somebody is always dead, so dead members count only if they may be the larger side of a partition. Revoked agents
     * and retired issuers, which are {@code listed}, are expected to stop.
     */
    private static boolean isPartial(View view, Set<Long> listed) {
        TreeView tree = view.tree();
        long expectedDead = listed.stream()
                .map(view.roster()::find)
                .filter(member -> member != null && member.status() == Status.DEAD)
                .count();
        return view.lifecycle() != Lifecycle.READY
                || !view.complete()
                || view.roster().dead() - expectedDead >= view.roster().live()
                || (tree != null
                        && ((tree.tree().top() > 0 && tree.cutOff())
                                || !tree.lost().isEmpty()));
    }

    /** Agents behind a partition stay in sync with each other, so their own history does not show it. */
    private static long syncedMillis(View view, long nowMillis) {
        TreeView tree = view.tree();
        long noticedMillis = LongStream.concat(
                        view.dead().stream().mapToLong(Departure::sinceMillis),
                        tree == null ? LongStream.empty() : tree.lost().stream().mapToLong(MissingGroup::sinceMillis))
                .reduce(nowMillis, Math::min);
        long matchedMillis = view.complete() ? nowMillis : view.history().endMillis();
        return Math.max(0, Math.min(matchedMillis, noticedMillis - UNNOTICED_MILLIS));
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
