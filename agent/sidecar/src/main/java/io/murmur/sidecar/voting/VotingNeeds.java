package io.murmur.sidecar.voting;

import io.murmur.sidecar.http.ApiException;
import io.murmur.sidecar.http.Problem;
import io.murmur.sidecar.http.ProblemKind;
import io.murmur.sidecar.node.Node;

/** The preconditions of the voting requests. */
record VotingNeeds(Node node) {
    /** Rejects the request if no authority is configured. */
    void authority() throws ApiException {
        if (node.config().security().authority().isEmpty()) {
            throw new ApiException(Problem.of(
                    ProblemKind.NO_AUTHORITY, "set security.authority at all agents to the authority's public key"));
        }
    }

    /** Rejects the request if no authority is configured, or no voter set is known. */
    void voters() throws ApiException {
        authority();
        if (node.decisions().view().founding() == null) {
            throw new ApiException(Problem.of(
                    ProblemKind.NO_VOTERS, "sign a voter set with `murmur ca found`, and publish it with `murmur found`"));
        }
    }
}
