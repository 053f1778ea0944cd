package io.murmur.sidecar.feature.voting;

import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.gather.MemberFinder;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.LatestValueStream;
import io.murmur.sidecar.api.http.PolledWatches;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.feature.voting.DecisionDocuments.EpochDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.EvidenceDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.TrailDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.VotersDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.chain.DecisionView;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.proof.EpochTrail;
import io.murmur.voting.proof.EquivocationProof;
import io.murmur.voting.proof.Evidence;
import io.murmur.voting.proof.StartedEpoch;
import java.util.stream.IntStream;

/** Handles the requests that read and publish the voter set. */
final class VoterRequests {
    static final String EVENT = "voters";

    private final Voting voting;
    private final Node node;
    private final Entries entries;
    private final VotingPreconditions needs;
    private final MemberFinder members;
    private final PolledWatches watches;

    VoterRequests(Voting voting, Entries entries) {
        this.voting = voting;
        this.node = voting.node();
        this.entries = entries;
        this.needs = new VotingPreconditions(node);
        this.members = new MemberFinder(node);
        this.watches = new PolledWatches(EVENT, node.config().api().heartbeat().nanos(), node::running);
    }

    private VoterFinder finder() throws ApiException {
        DecisionView view = voting.board().view();
        MemberFinder.Found found = members.find(VoterFinder.ids(view));
        return new VoterFinder(
                view, found.members(), found.whole() && node.view().lifecycle() == Lifecycle.READY);
    }

    VotersDocument list() throws ApiException {
        needs.requireAuthority();
        return finder().describe();
    }

    /** Polls, because the names of voters in other groups take a gather. */
    ApiResponse watch() throws ApiException {
        needs.requireAuthority();
        return watches.watch(EVENT, () -> {
            VotersDocument document = list();
            return new LatestValueStream.Snapshot(document, document);
        });
    }

    /** Returns the proof of the current voter set, for the authority. */
    TrailDocument trail() throws ApiException {
        needs.requireVoters(voting.board());
        DecisionView view = voting.board().view();
        EpochTrail trail = VotingPreconditions.requireTrail(view, view.epochs().lastKey());
        Epoch named = view.named();
        StartedEpoch appointed = named == null ? null : view.epochs().get(named.number());
        return new TrailDocument(
                SwarmFile.VOTERS.text(trail),
                appointed == null ? null : SwarmFile.FOUNDING.text(appointed.signedEpoch()));
    }

    /** Returns the proof that a voter signed conflicting messages. */
    EvidenceDocument evidence(String voter) throws ApiException {
        needs.requireVoters(voting.board());
        DecisionView view = voting.board().view();
        Bytes key = finder().key(voter);
        if (key == null) {
            throw new ApiException(Problem.notFound("there is no voter \"" + voter + "\""));
        }
        Evidence evidence = view.evidence().get(key);
        EpochTrail trail = evidence == null ? null : view.trail(evidence.epoch());
        if (evidence == null || trail == null) {
            throw new ApiException(Problem.notFound("this agent has no evidence against voter \"" + voter + "\""));
        }
        return new EvidenceDocument(SwarmFile.EVIDENCE.text(new EquivocationProof(trail, evidence)));
    }

    /** Publishes the first voter set, a replacement or a checkpoint. */
    EpochDocument found(ApiRequest request) throws ApiException {
        needs.requireAuthority();
        SignedEpoch founding = request.bodyWrittenBy("murmur ca found", SwarmFile.FOUNDING::parse);
        VotingPreconditions.requireSigned(
                voting.authorities().all(),
                authority -> founding.isSignedBy(authority, new VoteSignatures(), new Hasher()));
        Epoch epoch = founding.epoch();
        DecisionView view = voting.board().view();
        Epoch named = view.named();
        StartedEpoch started = view.epochs().get(epoch.number());
        boolean hasStarted =
                started != null && started.signedEpoch().epoch().hash().equals(epoch.hash());
        boolean isKnown = started != null && started.signedEpoch().equals(founding);
        if (named == null ? epoch.number() > 0 : !hasStarted && !epoch.replaces(named)) {
            throw new ApiException(
                    ProblemKind.FOUNDED,
                    named == null
                            ? "start with the first voter set, which this agent does not know"
                            : "replace them with `murmur ca found --after` and the file that appointed them;"
                                    + " if they have permanently lost their quorum, start over with a new authority");
        }
        if (!isKnown) {
            byte[] key = AgentCalls.await(voting.decide((decisions, now) -> decisions.epochKey(epoch)));
            var _ = entries.put(key, founding.encode().toArray(), Scope.SWARM, Condition.NONE);
        }
        return QuestionFinder.epoch(epoch, self(epoch));
    }

    private int self(Epoch epoch) {
        return IntStream.range(0, epoch.voters().size())
                .filter(voter -> OwnerKey.idOf(epoch.voters().get(voter).key())
                        == node.self().id())
                .findFirst()
                .orElse(-1);
    }
}
