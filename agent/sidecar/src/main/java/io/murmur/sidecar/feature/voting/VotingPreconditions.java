package io.murmur.sidecar.feature.voting;

import io.murmur.config.Config;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.host.node.Node;
import io.murmur.voting.chain.DecisionView;
import io.murmur.voting.proof.EpochTrail;
import java.util.List;
import java.util.function.Predicate;

/** The preconditions of the voting requests. */
public record VotingPreconditions(Node node) {
    /** Rejects the request if no authority is configured. */
    public void requireAuthority() throws ApiException {
        if (node.config().security().authority().isEmpty()) {
            throw new ApiException(
                    ProblemKind.NO_AUTHORITY, "set security.authority at all agents to the authority's public key");
        }
    }

    /** Rejects the request if no authority is configured, or no voter set is known. */
    void requireVoters(DecisionBoard board) throws ApiException {
        requireAuthority();
        if (board.view().currentEpoch() == null) {
            throw new ApiException(
                    ProblemKind.NO_VOTERS,
                    node.config().security().admission() == Config.Admission.PASSPORT
                            ? "appoint them with `murmur voters appoint NAME... --key authority.key`"
                            : "sign a voter set with `murmur ca found`, and publish it with `murmur found`");
        }
    }

    /** Rejects the request unless {@code isSignedBy} accepts one of these keys. */
    public static void requireSigned(List<Bytes> authorities, Predicate<Bytes> isSignedBy) throws ApiException {
        if (authorities.stream().noneMatch(isSignedBy)) {
            throw new ApiException(
                    ProblemKind.FORGED,
                    "its signature does not match this agent's security.authority; use the key of the current authority");
        }
    }

    /** Returns the trail that leads to an epoch. Rejects the request if this agent lacks a part of it. */
    static EpochTrail requireTrail(DecisionView view, int epoch) throws ApiException {
        EpochTrail trail = view.trail(epoch);
        if (trail == null) {
            throw new ApiException(Problem.notFound("this agent has not yet received the history of the voter set"));
        }
        return trail;
    }
}
