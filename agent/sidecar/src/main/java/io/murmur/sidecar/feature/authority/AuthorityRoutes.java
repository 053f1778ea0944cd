package io.murmur.sidecar.feature.authority;

import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.Page;
import io.murmur.hierarchical.query.gather.question.TallyQuery;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.gather.Covered;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.admission.PassportAdmission;
import io.murmur.sidecar.feature.authority.AuthorityDocuments.AuthorityDocument;
import io.murmur.sidecar.feature.authority.AuthorityDocuments.AuthoritySetDocument;
import io.murmur.sidecar.feature.authority.AuthorityDocuments.FormerDocument;
import io.murmur.sidecar.feature.authority.AuthorityDocuments.PublishedDocument;
import io.murmur.sidecar.feature.kv.BatchDocuments.DeletedDocument;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.feature.voting.Voting;
import io.murmur.sidecar.feature.voting.VotingPreconditions;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.sidecar.trust.authority.AuthorityPlan;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** The routes through which {@code murmur ca rotate} replaces the authority. */
public record AuthorityRoutes(Voting voting, Entries entries, PassportAdmission admission, AuthorityEntries published)
        implements Feature {
    private static final TallyQuery BY_PROGRESS =
            new TallyQuery(MemberFilter.live(Zone.NONE, List.of()), TallyQuery.By.AUTHORITY);

    /** Long enough for an agent that is off while the operator postpones the retirement. */
    private static final Lifetime PASSPORT_LIFETIME =
            new Lifetime(Duration.ofDays(30).toMillis(), false);

    @Override
    public List<Route> routes() {
        return List.of(
                Route.get("/v1/authority", request -> ApiResponse.ok(describe(GatherRequest.of(request))))
                        .summary("Counts the live agents by the authorities that they trust.")
                        .parameters(GatherParameters.GROUP, GatherParameters.WITHIN)
                        .responds(AuthorityDocument.class)
                        .problems(ProblemKind.NO_AUTHORITY, ProblemKind.BUSY),
                Route.get("/v1/authority/former", _ -> ApiResponse.ok(former()))
                        .readsState()
                        .summary("Lists what a former authority has signed, and the current one has not.")
                        .responds(FormerDocument.class)
                        .problems(ProblemKind.NO_AUTHORITY),
                Route.post("/v1/authority/plans", request -> ApiResponse.ok(plan(request.body())))
                        .role(AccessRole.ADMIN)
                        .summary("Publishes a step in the replacement of the authority, from `murmur ca rotate`.")
                        .binaryRequestBody()
                        .responds(PublishedDocument.class)
                        .writesEntries()
                        .problems(ProblemKind.NO_AUTHORITY, ProblemKind.FORGED, ProblemKind.CUT),
                Route.post("/v1/authority/passports", request -> ApiResponse.ok(passport(request.body())))
                        .role(AccessRole.ADMIN)
                        .summary("Sends an agent its passport with the signature of the new authority.")
                        .binaryRequestBody()
                        .responds(PublishedDocument.class)
                        .writesEntries()
                        .problems(ProblemKind.NO_AUTHORITY, ProblemKind.FORGED),
                Route.post(
                                "/v1/authority/deletions",
                                request -> ApiResponse.ok(deletions().apply(request.body())))
                        .role(AccessRole.ADMIN)
                        .summary(
                                "Deletes owned keys with tombstones that the authority has sealed, from `murmur delete --key`.")
                        .binaryRequestBody()
                        .responds(DeletedDocument.class)
                        .writesEntries()
                        .problems(ProblemKind.NO_AUTHORITY, ProblemKind.FORGED));
    }

    private AuthorityDeletions deletions() throws ApiException {
        var _ = trusted();
        return new AuthorityDeletions(voting.node(), admission.authorities());
    }

    private List<Bytes> trusted() throws ApiException {
        new VotingPreconditions(voting.node()).requireAuthority();
        return admission.authorities().all();
    }

    private AuthorityDocument describe(GatherRequest request) throws ApiException {
        Node node = voting.node();
        List<String> keys = trusted().stream()
                .map(key -> HexFormat.of().formatHex(key.toArray()))
                .toList();
        if (!request.group() && node.config().hierarchical() && node.view().flatAgents() != null) {
            throw new ApiException(
                    ProblemKind.BUSY, "the swarm still has flat agents, which a tree cannot count: finish the switch");
        }
        Covered<Page<TallyQuery.Row>> found = request.run(node, BY_PROGRESS);
        if (found.answer().more()) {
            throw new ApiException(ProblemKind.BUSY, "the agents trust too many different authorities to count");
        }
        return new AuthorityDocument(
                keys, found.answer().rows().stream().map(AuthorityRoutes::set).toList(), found.coverage());
    }

    private static AuthoritySetDocument set(TallyQuery.Row row) {
        Progress progress = Progress.read(row.value());
        return new AuthoritySetDocument(
                progress.authorities(),
                progress.pending(),
                row.count(),
                row.example().name());
    }

    private FormerDocument former() throws ApiException {
        var _ = trusted();
        FormerSignatures former = new FormerSignatures(voting, admission);
        return new FormerDocument(
                admission.revocations().uncarried(true).stream()
                        .map(SwarmFile.REVOCATION::text)
                        .toList(),
                former.epochs().stream().map(SwarmFile.FOUNDING::text).toList(),
                former.passports().stream().map(SwarmFile.PASSPORT::text).toList(),
                deletions().former());
    }

    private PublishedDocument plan(byte[] body) throws ApiException {
        List<Bytes> keys = trusted();
        AuthorityPlan plan = parse(SwarmFile.AUTHORITY_PLAN, body);
        SignatureCheck signatures = new VoteSignatures();
        VotingPreconditions.requireSigned(
                keys, key -> key.equals(plan.before().getFirst()) && plan.isSigned(signatures));
        if (!plan.before().equals(keys)) {
            throw new ApiException(
                    ProblemKind.CUT,
                    "the plan is not for the authorities that this agent trusts, " + Progress.text(keys));
        }
        List<AuthorityPlan> known = published.plans().toList();
        // If a retired key came back, its old plans would apply again, and so would all else that it has signed.
        for (Bytes key : plan.after()) {
            boolean isRetired = !keys.contains(key)
                    && known.stream()
                            .anyMatch(each -> each.before().getFirst().equals(key) && each.isSigned(signatures));
            if (isRetired) {
                throw new ApiException(
                        ProblemKind.CUT,
                        "the key " + Progress.text(List.of(key))
                                + " is a former authority of this swarm: use a new one");
            }
        }
        if (!AuthorityPlan.path(
                        keys, Stream.concat(known.stream(), Stream.of(plan)).toList(), signatures)
                .contains(plan)) {
            throw new ApiException(
                    ProblemKind.CUT,
                    "the swarm has another plan for these authorities, or has abandoned this successor");
        }
        return publish(AuthorityEntries.name(plan), plan.encode(), Lifetime.FOREVER);
    }

    private PublishedDocument passport(byte[] body) throws ApiException {
        List<Bytes> keys = trusted();
        Passport passport = parse(SwarmFile.PASSPORT, body);
        VotingPreconditions.requireSigned(
                keys, key -> new VoteSignatures().verify(key, passport.subject(new Hasher()), passport.signature()));
        return publish(
                AuthorityEntries.passportName(OwnerKey.idOf(passport.key())), passport.encode(), PASSPORT_LIFETIME);
    }

    private PublishedDocument publish(String name, Bytes value, Lifetime lifetime) throws ApiException {
        byte[] key = OwnedName.of(List.of(voting.node().writer()), name.getBytes(StandardCharsets.UTF_8))
                .key();
        var _ = entries.put(key, value.toArray(), Scope.SWARM, lifetime, Condition.NONE);
        return new PublishedDocument(name);
    }

    private static <T> T parse(SwarmFile<T> kind, byte[] body) throws ApiException {
        try {
            return kind.parse(new String(body, StandardCharsets.UTF_8));
        } catch (SwarmFileException e) {
            throw ApiException.badRequest("the body is invalid: " + e.getMessage());
        }
    }
}
