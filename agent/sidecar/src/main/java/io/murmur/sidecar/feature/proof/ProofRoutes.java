package io.murmur.sidecar.feature.proof;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.feature.kv.RequestKeys;
import io.murmur.sidecar.feature.proof.ProofDocuments.SignedProofDocument;
import io.murmur.sidecar.trust.proof.SignedProof;
import io.murmur.telemetry.FeatureSignals;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The route of signed proofs. */
public record ProofRoutes(Signers signers, Entries entries, RequestKeys keys, FeatureSignals signals)
        implements Feature {
    private static final Parameter SIGNERS = new Parameter(
            "signers",
            false,
            "How many agents must sign. By default all that `signer` names, or else one.",
            new Parameter.Range(1, SignedProof.SIGNERS_MAX),
            null);
    private static final Parameter SIGNER = Parameter.query(
            "signer", "Asks only these agents, in any group: comma-separated names, ids or identities.");
    private static final Parameter WITHIN = Parameter.duration(
            "within",
            "How long to wait for the signers. At most `1m`.",
            Duration.ofMillis(1),
            Duration.ofMinutes(1),
            "5s");

    @Override
    public List<Route> routes() {
        return List.of(Route.get("/v1/signed-proofs/{key}", this::collect)
                .readsState()
                .summary("Has several agents sign the value of a key of scope `swarm`, or its absence.")
                .parameters(SIGNERS, SIGNER, WITHIN, Parameter.WRITERS)
                .responds(SignedProofDocument.class)
                .problems(
                        ProblemKind.KEY_SIZE,
                        ProblemKind.NOT_FOUND,
                        ProblemKind.SIGNERS,
                        ProblemKind.CALLS,
                        ProblemKind.LEAVING,
                        ProblemKind.IDENTITY,
                        ProblemKind.NOT_ADMITTED,
                        ProblemKind.NOT_RUNNING));
    }

    /** Splits a list of agents, and shortens each identity to the id that it starts with. */
    private static List<String> agents(@Nullable String list) {
        return list == null
                ? List.of()
                : Stream.of(list.split(",", -1))
                        .map(String::strip)
                        .map(agent -> agent.matches("\\p{XDigit}{32}") ? agent.substring(0, 16) : agent)
                        .distinct()
                        .toList();
    }

    private ApiResponse collect(ApiRequest request) throws ApiException {
        byte[] key = keys.forRead(request);
        entries.requireKeySize(key);
        List<String> named = agents(request.text(SIGNER));
        int wanted = request.text(SIGNERS) == null ? Math.max(1, named.size()) : request.number(SIGNERS);
        if (named.contains("")
                || named.size() > SignedProof.SIGNERS_MAX
                || (!named.isEmpty() && named.size() < wanted)) {
            throw ApiException.badRequest(
                    "signer must name at least as many agents as must sign, and at most " + SignedProof.SIGNERS_MAX);
        }
        ProofCollector collector =
                new ProofCollector(signers, Bytes.of(key), wanted, request.duration(WITHIN), signals.causedByRequest());
        return ApiResponse.ok(collector.collect(named));
    }
}
