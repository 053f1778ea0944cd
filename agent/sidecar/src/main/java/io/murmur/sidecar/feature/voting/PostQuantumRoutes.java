package io.murmur.sidecar.feature.voting;

import static io.murmur.sidecar.api.http.ProblemKind.COUNTERSIGNATURES;
import static io.murmur.sidecar.api.http.ProblemKind.FORGED;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_ATTESTED;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_FOUND;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_RUNNING;
import static io.murmur.sidecar.api.http.ProblemKind.NO_AUTHORITY;
import static io.murmur.sidecar.api.http.ProblemKind.NO_VOTERS;
import static io.murmur.sidecar.api.http.ProblemKind.WATCHERS;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.PolledWatches;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.feature.voting.DecisionDocuments.CertificateDocument;
import io.murmur.sidecar.feature.voting.PostQuantumDocuments.AttestationDocument;
import io.murmur.sidecar.feature.voting.PostQuantumDocuments.CountersignaturesDocument;
import io.murmur.sidecar.feature.voting.PostQuantumDocuments.VoterKeyDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.VoterKey;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.countersign.Attestation;
import io.murmur.voting.countersign.Collected;
import io.murmur.voting.proof.DecisionProof;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The routes for post-quantum certificates. */
public final class PostQuantumRoutes implements Feature {

    private static final Parameter WITHIN = Parameter.duration(
            "within",
            "How long to wait for a quorum of countersignatures. At most `1m`.",
            Duration.ZERO,
            Duration.ofMinutes(1),
            "10s");

    private final Voting voting;
    private final Node node;
    private final Entries entries;
    private final OwnerKey identity;
    private final VotingPreconditions needs;
    private final PolledWatches watches;

    public PostQuantumRoutes(Voting voting, Entries entries, OwnerKey identity) {
        this.voting = voting;
        this.node = voting.node();
        this.entries = entries;
        this.identity = identity;
        this.needs = new VotingPreconditions(node);
        this.watches = new PolledWatches(
                CountersignatureWatch.EVENT, node.config().api().heartbeat().nanos(), node::running);
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.get("/v1/post-quantum/key", request -> ApiResponse.ok(key()))
                        .summary("Returns this agent's post-quantum public key, for the authority.")
                        .responds(VoterKeyDocument.class)
                        .problems(NO_AUTHORITY),
                Route.post("/v1/post-quantum/attestation", request -> ApiResponse.ok(publish(request)))
                        .readsState()
                        .role(AccessRole.ADMIN)
                        .summary(
                                "Publishes the voters' post-quantum keys. The body is the file that `murmur ca attest` writes.")
                        .binaryRequestBody()
                        .responds(AttestationDocument.class)
                        .writesEntries()
                        .problems(NO_AUTHORITY, FORGED),
                Route.get(
                                "/v1/decisions/{question}/post-quantum-certificate",
                                request -> ApiResponse.ok(certificate(request)))
                        .readsState()
                        .summary(
                                "Collects the voters' countersignatures of a result, and returns its certificate with them.")
                        .parameters(WITHIN)
                        .responds(CertificateDocument.class)
                        .problems(NO_AUTHORITY, NO_VOTERS, NOT_FOUND, NOT_ATTESTED, COUNTERSIGNATURES, NOT_RUNNING),
                Route.get("/v1/decisions/{question}/countersignatures/watch", this::watch)
                        .readsState()
                        .summary(
                                "Collects the voters' countersignatures of a result, and reports the progress as server-sent events.")
                        .responds(new Route.Event(
                                CountersignatureWatch.EVENT,
                                "The countersignatures changed. The first event is the current state, and the one with `hasQuorum` is the last.",
                                CountersignaturesDocument.class))
                        .problems(
                                NO_AUTHORITY,
                                NO_VOTERS,
                                NOT_FOUND,
                                NOT_ATTESTED,
                                COUNTERSIGNATURES,
                                NOT_RUNNING,
                                WATCHERS));
    }

    private VoterKeyDocument key() throws ApiException {
        needs.requireAuthority();
        VoterKey key = VoterKey.of(identity, Node.name(node.config()));
        return new VoterKeyDocument(key.name(), key.fingerprint().hex(), SwarmFile.VOTER_KEY.text(key));
    }

    private AttestationDocument publish(ApiRequest request) throws ApiException {
        needs.requireAuthority();
        Attestation attestation = request.bodyWrittenBy("murmur ca attest", SwarmFile.ATTESTATION::parse);
        VotingPreconditions.requireSigned(
                voting.authorities().all(),
                authority -> attestation.isSignedBy(authority, new VoteSignatures(), new Hasher()));
        byte[] value = attestation.encode().toArray();
        if (value.length > node.config().settings().limits().valueBytesMax()) {
            throw new ApiException(
                    ProblemKind.VALUE_SIZE, "the limit for inline values must be at least " + value.length + " bytes");
        }
        byte[] key = AgentCalls.await(voting.decide((decisions, now) -> decisions.attestationKey(attestation)));
        var _ = entries.put(key, value, Scope.SWARM, Condition.NONE);
        List<Hash> keys = attestation.fingerprints();
        return new AttestationDocument(keys.size(), keys.size() - Collections.frequency(keys, Hash.ZERO));
    }

    private DecisionProof proof(ApiRequest request) throws ApiException {
        return new QuestionRequests(voting, entries).proof(request.keyText());
    }

    private ApiResponse watch(ApiRequest request) throws ApiException {
        Block block = proof(request).certificate().block();
        return watches.watch(block.hash(), CountersignatureWatch.start(new CountersignatureRequest(voting, block)));
    }

    private CertificateDocument certificate(ApiRequest request) throws ApiException {
        Duration within = request.duration(WITHIN);
        DecisionProof proof = proof(request);
        Collected.Complete collected =
                new CountersignatureRequest(voting, proof.certificate().block()).await(within);
        DecisionProof fromAttested =
                new DecisionProof(collected.trail(), proof.questionKey(), proof.encodedQuestion(), proof.certificate());
        return new CertificateDocument(SwarmFile.CERTIFICATE.text(fromAttested)
                + SwarmFile.COUNTERSIGNATURES.text(collected.countersignatures()));
    }
}
