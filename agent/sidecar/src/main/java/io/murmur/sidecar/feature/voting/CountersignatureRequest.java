package io.murmur.sidecar.feature.voting;

import io.murmur.protocol.roster.Member;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.gather.MemberFinder;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.chain.DecisionView;
import io.murmur.voting.countersign.Collected;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Waits for the countersignatures of one block, and explains why they are missing. */
record CountersignatureRequest(Voting voting, Block block) {

    private static final int NAMED_MAX = 20;

    /** Blocks until each block of the certificate has a quorum. Throws a problem on timeout. */
    Collected.Complete await(Duration within) throws ApiException {
        long deadlineNanos = System.nanoTime() + within.toNanos();
        while (true) {
            DecisionView seen = voting.board().view();
            long leftNanos = Math.max(0, deadlineNanos - System.nanoTime());
            switch (collect(leftNanos)) {
                case Collected.Complete complete -> {
                    return complete;
                }
                case Collected.Pending pending when leftNanos == 0 -> throw new ApiException(problem(pending));
                case Collected.Pending _ -> awaitChange(seen, leftNanos);
                case Collected.Refused refused -> throw new ApiException(problem(refused));
            }
        }
    }

    /** Starts or extends the collection, and returns its state. */
    Collected collect(long waitNanos) throws ApiException {
        return AgentCalls.await(
                voting.decide((decisions, now) -> decisions.collectCountersignatures(now, block, waitNanos)));
    }

    @SuppressWarnings("ReferenceEquality") // a quorum of countersignatures publishes a new view, which may be equal
    private void awaitChange(DecisionView seen, long timeoutNanos) throws ApiException {
        voting.board().holdRequest(view -> view == seen ? null : view, timeoutNanos);
    }

    static Problem problem(Collected.Refused refused) {
        return switch (refused) {
            case NOT_ATTESTED ->
                Problem.of(
                        ProblemKind.NOT_ATTESTED,
                        "sign the keys of the voters that decided with `murmur ca attest`, and publish them with `murmur attestation publish`");
            case TOO_MANY_LINKS ->
                Problem.of(
                        ProblemKind.NOT_ATTESTED,
                        "the weights have changed too often since the attested voter set; publish a checkpoint, and attest it");
            case BUSY ->
                Problem.of(ProblemKind.COUNTERSIGNATURES, "this agent is collecting too many others; retry later");
        };
    }

    private Problem problem(Collected.Pending pending) throws ApiException {
        List<Collected.Absent> named =
                pending.missing().stream().limit(NAMED_MAX).toList();
        Map<Long, Member> members = new MemberFinder(voting.node())
                .byId(named.stream().map(Collected.Absent::agent).collect(Collectors.toSet()));
        String voters = named.stream()
                .map(each -> describe(each, members.get(each.agent())))
                .collect(Collectors.joining(", "));
        int more = pending.missing().size() - named.size();
        return Problem.of(
                ProblemKind.COUNTERSIGNATURES,
                "block " + pending.height() + " has a weight of " + pending.weight() + " and needs " + pending.quorum()
                        + "; missing: " + voters + (more > 0 ? ", and " + more + " more" : ""));
    }

    private static String describe(Collected.Absent voter, @Nullable Member member) {
        return (member == null ? Encodings.hex(voter.agent()) : member.name()) + " (" + cause(voter) + ")";
    }

    static String cause(Collected.Absent voter) {
        return switch (voter.cause()) {
            case NO_KEY -> "no attested key";
            case NO_RESPONSE -> "no response";
            case INVALID -> "invalid countersignature";
        };
    }
}
