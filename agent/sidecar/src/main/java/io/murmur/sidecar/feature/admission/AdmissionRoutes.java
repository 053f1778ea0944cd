package io.murmur.sidecar.feature.admission;

import static io.murmur.sidecar.api.http.ProblemKind.FORGED;
import static io.murmur.sidecar.api.http.ProblemKind.NO_AUTHORITY;

import io.murmur.config.Config;
import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.identity.Revocation;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.admission.AdmissionDocuments.AdmissionDocument;
import io.murmur.sidecar.feature.admission.AdmissionDocuments.RevocationDocument;
import io.murmur.sidecar.feature.admission.AdmissionDocuments.RevocationsDocument;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.feature.voting.VotingPreconditions;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.RevocationList;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.chain.Passports;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The routes for passports and revocations.
 *
 * @param delegations returns the unverified delegation that the agent with an id has published, or null
 */
public record AdmissionRoutes(
        Node node,
        Entries entries,
        PassportAdmission admission,
        LongFunction<@Nullable Delegation> delegations,
        Supplier<RevocationList> lists)
        implements Feature {
    private static final int NAMES_MAX = 20;
    private static final Parameter FORCE =
            Parameter.flag("force", "Whether to revoke an issuer, and with it every passport that it issued.");

    @Override
    public List<Route> routes() {
        return List.of(
                Route.post("/v1/revocations", request -> ApiResponse.ok(publish(request)))
                        .role(AccessRole.ADMIN)
                        .summary("Publishes a revocation. The body is a file that `murmur ca revoke` writes.")
                        .parameters(FORCE)
                        .binaryRequestBody()
                        .responds(RevocationDocument.class)
                        .writesEntries()
                        .problems(NO_AUTHORITY, FORGED, ProblemKind.ISSUER),
                Route.get("/v1/revocations", _ -> ApiResponse.ok(list()))
                        .summary("Lists the revocations and retirements that the agent has received.")
                        .responds(RevocationsDocument.class)
                        .problems(NO_AUTHORITY),
                Route.get("/v1/admission", _ -> ApiResponse.ok(describe()))
                        .summary("Returns which members of the agent's group have not presented a valid passport.")
                        .responds(AdmissionDocument.class));
    }

    private AdmissionDocument describe() {
        Config.Security security = node.config().security();
        Roster roster = node.view().roster();
        List<String> names = new ArrayList<>();
        roster.forEach(member -> {
            if (member.status().live() && !admission.hasPassport(member.id())) {
                names.add(member.name());
            }
        });
        return new AdmissionDocument(
                admission.isRequired(),
                security.envelopeMin() == 3 && !security.authority().isEmpty(),
                roster.live(),
                names.size(),
                names.stream().sorted().limit(NAMES_MAX).toList(),
                (admission.isRequired() || security.deliverKey())
                        && isOpen(node.config().api()));
    }

    private static boolean isOpen(Config.Api api) {
        return (api.enabled() && api.tokens().isEmpty() && AccessRole.parse(api.role()) == AccessRole.ADMIN)
                || (!api.socket().isEmpty() && api.socketPermissions().contains(PosixFilePermission.OTHERS_WRITE));
    }

    private RevocationsDocument list() throws ApiException {
        new VotingPreconditions(node).requireAuthority();
        RevocationList list = lists.get();
        return new RevocationsDocument(
                list.revocations().values().stream()
                        .map(this::document)
                        .sorted(Comparator.comparing(RevocationDocument::agent))
                        .toList(),
                list.retirements().stream()
                        .map(each -> Encodings.hex(each.id()))
                        .toList(),
                SwarmFile.REVOCATIONS.text(list),
                list.partial());
    }

    private RevocationDocument publish(ApiRequest request) throws ApiException {
        new VotingPreconditions(node).requireAuthority();
        Revocation revocation = request.bodyWrittenBy("murmur ca revoke", SwarmFile.REVOCATION::parse);
        Hasher hasher = new Hasher();
        VotingPreconditions.requireSigned(
                admission.authorities().all(),
                authority -> revocation.isSignedBy(authority, new VoteSignatures(), hasher));
        if (admission.isFull() && admission.revocations().get(revocation.id(hasher)) == null) {
            throw new ApiException(ProblemKind.FULL, AdmissionTroubles.FULL);
        }
        if (!Boolean.parseBoolean(request.choice(FORCE))) {
            requireNoIssuer(revocation.id(hasher));
        }
        byte[] key = Passports.key(node.publicKey(), revocation, hasher);
        Revocation published = Revocation.read(value(key));
        // An earlier revocation must not overwrite a later one, which covers more passports.
        if (published == null
                || published.fromMillis() < revocation.fromMillis()
                || !published.isSignedBy(admission.authorities().current(), new VoteSignatures(), hasher)) {
            var _ = entries.put(key, revocation.encode().toArray(), Scope.SWARM, Condition.NONE);
        }
        return document(revocation);
    }

    /** The signature is checked, so that a member cannot deter its own revocation by posing as an issuer. */
    private void requireNoIssuer(long id) throws ApiException {
        Delegation delegation = admission.revocations().get(id) == null ? delegations.apply(id) : null;
        if (delegation != null
                && admission
                        .authorities()
                        .anySigned(key -> delegation.isSignedBy(key, new VoteSignatures(), new Hasher()))) {
            throw new ApiException(
                    ProblemKind.ISSUER,
                    "revoking " + Encodings.hex(id)
                            + " also cuts off every agent whose passport it issued or renewed. If it is compromised, repeat with"
                            + " --force; otherwise run `murmur delegate --retire " + Encodings.hex(id)
                            + "` at another issuer");
        }
    }

    private RevocationDocument document(Revocation revocation) {
        Hasher hasher = new Hasher();
        long id = revocation.id(hasher);
        Passport published = Passport.read(value(Passports.key(revocation.agent(), hasher)));
        boolean renewed = admission.hasPassport(id) || (published != null && !revocation.covers(published, hasher));
        return new RevocationDocument(Encodings.hex(id), Encodings.hex(id), revocation.untilMillis(), renewed);
    }

    private Bytes value(byte[] key) {
        Entry entry = node.view().find(Scope.SWARM, Scope.SWARM.position(key, new Hasher()));
        return entry == null ? Bytes.NONE : Bytes.of(entry.value());
    }
}
