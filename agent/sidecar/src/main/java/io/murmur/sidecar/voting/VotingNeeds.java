package io.murmur.sidecar.voting;

import io.murmur.sidecar.http.ApiException;
import io.murmur.sidecar.http.Problem;
import io.murmur.sidecar.http.ProblemKind;
import io.murmur.sidecar.node.Node;

/** What an agent needs before it can take part in decisions. */
record VotingNeeds(Node node) {
    /** Refuses a request if the agent trusts no authority. */
    void authority() throws ApiException {
        if (node.config().security().authority().isEmpty()) {
            throw new ApiException(Problem.of(
                    ProblemKind.NO_AUTHORITY, "set security.authority at all agents to the key that names the voters"));
        }
    }

    /** Refuses a request if the agent trusts no authority, or knows no voters. */
    void voters() throws ApiException {
        authority();
        if (node.decisions().view().founding() == null) {
            throw new ApiException(Problem.of(
                    ProblemKind.NO_VOTERS, "make an epoch with `murmur ca found`, and tell it with `murmur found`"));
        }
    }
}
