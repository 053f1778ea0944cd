package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.api.gather.MemberFinder;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.enrol.IssuerDirectory.Listing;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.DelegationDocument;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.IssuerDocument;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.IssuersDocument;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.feature.voting.VotingPreconditions;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.DelegationFile;
import io.murmur.sidecar.trust.authority.SwarmFile;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The routes that list issuers, and send them delegations.
 *
 * @param issuing null unless {@code security.passport} is set
 */
record IssuerRoutes(Node node, @Nullable Issuing issuing) {
    /** Reaches an issuer that is off for a while. */
    private static final Lifetime OFFER = new Lifetime(TimeUnit.DAYS.toMillis(7), false);

    List<Route> routes() {
        return List.of(
                Route.get("/v1/issuers", _ -> ApiResponse.ok(list()))
                        .summary("Lists the agents that have a valid delegation, and those that had one.")
                        .responds(IssuersDocument.class)
                        .problems(ProblemKind.NOT_AN_ISSUER),
                Route.post("/v1/delegations", request -> ApiResponse.ok(publish(request)))
                        .role(AccessRole.ADMIN)
                        .summary(
                                "Sends a delegation to its agent. The body is a file that `murmur ca delegate` writes.")
                        .binaryRequestBody()
                        .responds(DelegationDocument.class)
                        .writesEntries()
                        .problems(ProblemKind.NOT_AN_ISSUER, ProblemKind.FORGED, ProblemKind.NOT_SAVED));
    }

    IssuersDocument list() throws ApiException {
        List<Listing> listings = new ArrayList<>(require().directory().all());
        Delegation own = require().delegation().current();
        if (own != null
                && listings.stream()
                        .noneMatch(listing -> listing.id() == node.self().id())) {
            listings.addFirst(new Listing(own, node.self().address())); // it has just started
        }
        int valid = listings.size();
        Map<Long, Delegation> former = require().directory().history().latest();
        listings.forEach(listing -> former.remove(listing.id()));
        former.values().forEach(each -> listings.add(new Listing(each, new Address(0, 0, 0))));
        Map<Long, Member> members =
                new MemberFinder(node).byId(listings.stream().map(Listing::id).toList());
        List<IssuerDocument> issuers = new ArrayList<>();
        for (Listing listing : listings) {
            Member member = members.get(listing.id());
            issuers.add(new IssuerDocument(
                    Encodings.hex(listing.id()),
                    member == null ? null : member.name(),
                    former.containsKey(listing.id()) ? "" : Addresses.text(listing.address()),
                    member != null && member.status().live(),
                    listing.delegation().principal(),
                    listing.delegation().untilMillis(),
                    SwarmFile.DELEGATION.text(listing.delegation())));
        }
        return new IssuersDocument(
                issuers.subList(0, valid),
                node.config().security().deliverKey(),
                issuers.subList(valid, issuers.size()));
    }

    private DelegationDocument publish(ApiRequest request) throws ApiException {
        Issuing own = require();
        DelegationFile file = request.bodyWrittenBy("murmur ca delegate", DelegationFile::parse);
        Trust trust = own.trust();
        VotingPreconditions.requireSigned(trust.authorities().all(), key -> file.isSignedBy(key, trust.signatures()));
        Delegation sent = file.delegation();
        requireUseful(own, file);
        if (file.issuer() == node.self().id()) {
            // An issuer whose delegation has ended may not be admitted, and then cannot write an entry.
            String problem = own.delegation().offer(file);
            if (!problem.isEmpty()) {
                throw new ApiException(ProblemKind.NOT_SAVED, problem);
            }
        } else if (sent.isRetirement()) {
            put(IssuerDirectory.nameOf(sent), sent.encode().toArray(), Lifetime.FOREVER);
        } else {
            put(IssuerEntries.OFFER + Encodings.hex(sent.id()), file.encode().toArray(), OFFER);
        }
        return new DelegationDocument(Encodings.hex(sent.id()), sent.untilMillis());
    }

    private void put(String name, byte[] value, Lifetime lifetime) throws ApiException {
        OwnedName owned = OwnedName.of(List.of(node.writer()), name.getBytes(StandardCharsets.UTF_8));
        var _ = new Entries(node).put(owned.key(), value, Scope.SWARM, lifetime, Condition.NONE);
    }

    /** Rejects a delegation that its agent would ignore. */
    private static void requireUseful(Issuing own, DelegationFile file) throws ApiException {
        Trust trust = own.trust();
        Delegation offered = file.delegation();
        String agent = "agent " + Encodings.hex(file.issuer());
        if (offered.isRetirement()) { // one issuer must remain, and have read the log that this closes
            Delegation held = own.delegation().current();
            if (held == null || held.id() == offered.id() || !held.principal().equals(offered.principal())) {
                throw new ApiException(ProblemKind.NOT_AN_ISSUER, "run this at another issuer of the same principal");
            }
            return;
        }
        if (trust.revoked().test(offered.issuer()) || own.directory().history().isRetired(offered.issuer())) {
            throw ApiException.badRequest(agent + " is revoked or retired");
        }
        if (!trust.isInForce(offered)) {
            throw ApiException.badRequest("the delegation expired at " + Instant.ofEpochMilli(offered.untilMillis()));
        }
        for (Listing listing : own.directory().all()) {
            DelegationFile held = new DelegationFile(listing.delegation(), null);
            if (listing.id() == file.issuer()
                    && held.delegation().untilMillis() > offered.untilMillis()
                    && trust.authorities()
                            .anySigned(key -> held.isSignedBy(key, trust.signatures())
                                    && file.isSignedBy(key, trust.signatures()))) {
                throw ApiException.badRequest(agent + " has a delegation that ends later, at "
                        + Instant.ofEpochMilli(held.delegation().untilMillis()));
            }
        }
    }

    private Issuing require() throws ApiException {
        if (issuing == null) {
            throw new ApiException(
                    ProblemKind.NOT_AN_ISSUER, "this agent knows no issuers: security.passport is not set");
        }
        return issuing;
    }
}
