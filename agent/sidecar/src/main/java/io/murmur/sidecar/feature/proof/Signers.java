package io.murmur.sidecar.feature.proof;

import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.gather.RecentGathers;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.feature.admission.PassportAdmission;
import io.murmur.sidecar.feature.call.OpenCalls;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.RevocationList;
import io.murmur.sidecar.trust.proof.KeyClaim;
import io.murmur.sidecar.trust.proof.NotProvedException;
import io.murmur.sidecar.trust.proof.ProofPolicy;
import io.murmur.sidecar.trust.proof.SignedProof;
import io.murmur.sidecar.trust.proof.Statement;
import io.murmur.telemetry.FeatureSignals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the agents that can sign a proof, calls them, and verifies their responses. Thread-safe. */
public final class Signers {
    private final Node node;
    private final OpenCalls calls;
    private final PassportAdmission admission;
    private final Supplier<RevocationList> revocations;
    private final RecentGathers gathers;

    public Signers(Node node, OpenCalls calls, PassportAdmission admission, Supplier<RevocationList> revocations) {
        this.node = node;
        this.calls = calls;
        this.admission = admission;
        this.revocations = revocations;
        this.gathers = new RecentGathers(node);
    }

    KeyClaim ownClaim(Bytes key) {
        return ProofSigner.claim(node, node.view(), key);
    }

    /** Returns this agent, then its successors by id. That spreads the load, and each agent reuses its sessions. */
    List<Member> inGroup() {
        List<Member> members = new ArrayList<>();
        node.view().roster().forEach(members::add);
        long self = node.self().id();
        return members.stream()
                .filter(member -> member.status().live())
                .sorted(Comparator.comparing(member -> member.id() - self, Long::compareUnsigned))
                .toList();
    }

    /** Asks every group, and blocks. */
    List<Member> inOtherGroups() throws ApiException {
        if (!RecentGathers.hasOtherGroups(node)) {
            return List.of();
        }
        MemberQuery query = new MemberQuery(MemberFilter.live(Zone.NONE, List.of()), 0, ProofCollector.CANDIDATES_MAX);
        return gathers.get(query).answer().rows().stream()
                .map(MemberQuery.Row::member)
                .toList();
    }

    CompletableFuture<OpenCalls.Response> ask(String agent, Bytes key, Duration timeout, FeatureSignals cause)
            throws ApiException {
        return calls.call(ProofSigner.SERVICE, agent, key, timeout, cause);
    }

    /**
     * Returns the proof in a response, unless a verifier would refuse it.
     *
     * @param chosen whether this agent chose the signer. One that the caller named needs no passport
     */
    SignedProof verify(OpenCalls.Response response, Bytes key, boolean chosen) throws NotProvedException {
        SignedProof proof = SignedProof.decode(response.body(), admission.signatures());
        Statement statement = proof.statements().getFirst();
        NotProvedException.unless(
                proof.statements().size() == 1 && statement.identity().id() == response.agent(),
                "it returned another agent's signature");
        NotProvedException.unless(
                proof.claim().key().equals(key)
                        && proof.claim().swarm().equals(node.config().swarm().id()),
                "it signed for another key or swarm");
        NotProvedException.unless(
                Math.abs(statement.millis() - node.wallMillis(node.nowNanos())) <= ProofPolicy.CLOCK_SKEW.toMillis(),
                "its clock differs by more than a minute");
        if (chosen && admission.credential().length() > 0) {
            Credential credential = statement.credential(admission.authorities(), admission.signatures());
            NotProvedException.unless(
                    credential != null && !admission.revocations().covers(credential), "it has no valid passport");
        }
        return proof;
    }

    /** Returns why an auditor who trusts the authority would not count some of these signers, by their names. */
    List<String> warnings(Map<Statement, String> signers) {
        if (admission.credential().length() == 0) {
            return List.of();
        }
        ProofPolicy audit = new ProofPolicy(
                admission.authorities().all(), List.of(), null, 1, null, null, List.of(revocations.get()));
        return signers.entrySet().stream()
                .flatMap(signer -> Stream.ofNullable(audit.objection(signer.getKey(), 0, admission.signatures()))
                        .map(objection -> "an audit will not count " + signer.getValue() + ", which " + objection))
                .toList();
    }
}
