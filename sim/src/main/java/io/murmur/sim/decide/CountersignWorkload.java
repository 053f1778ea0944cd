package io.murmur.sim.decide;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.voting.IdealSignatures;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.chain.DecisionView;
import io.murmur.voting.countersign.Attestation;
import io.murmur.voting.countersign.Collected;
import io.murmur.voting.countersign.Countersignature;
import io.murmur.voting.countersign.CountersignatureCheck;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.proof.Certificate;
import io.murmur.voting.proof.DecisionProof;
import io.murmur.voting.proof.EpochTrail;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Has the authority attest the last voters, and every honest agent collect the countersignatures of one result. An agent
 * must get a certificate that verifies if the honest running voters are a quorum, and must otherwise name the others.
 */
final class CountersignWorkload {

    private static final long WAIT_NANOS = 60 * Timeline.SECOND;
    private static final long POLL_NANOS = Timeline.SECOND / 10;

    private final DecisionsSwarm swarm;
    private final CountersignPlan plan;
    private final IdealSignatures signatures;
    private final Map<DecidingAgent, Collected> outcomes = new LinkedHashMap<>();

    CountersignWorkload(DecisionsSwarm swarm, CountersignPlan plan) {
        this.swarm = swarm;
        this.plan = plan;
        this.signatures = swarm.signatures();
    }

    /** Runs until all have a certificate or the wait is over, and returns the violations. All must know the result. */
    List<String> play(Hash question) {
        List<DecidingAgent> honest =
                swarm.checked().filter(agent -> plan.isHonest(agent.index())).toList();
        if (honest.isEmpty()) {
            return List.of();
        }
        DecisionView view = honest.getFirst().decisions().view();
        Certificate certificate = view.certificates().values().stream()
                .filter(each -> each.block().results().stream()
                        .anyMatch(result -> result.question().equals(question)))
                .findFirst()
                .orElseThrow();
        attest(honest.getFirst(), Objects.requireNonNull(view.named()));
        Timeline time = swarm.time();
        long endNanos = time.nowNanos() + WAIT_NANOS;
        while (time.nowNanos() < endNanos && certificates() < honest.size()) {
            honest.forEach(agent -> collect(agent, certificate.block()));
            swarm.run(() -> false, time.nowNanos() + POLL_NANOS);
        }
        EpochTrail trail = Objects.requireNonNull(view.trail(certificate.block().epoch()));
        return honest.stream()
                .filter(agent -> !isRight(Objects.requireNonNull(outcomes.get(agent)), trail, certificate))
                .map(agent ->
                        swarm.name(agent) + " collects the wrong countersignatures: " + summary(outcomes.get(agent)))
                .toList();
    }

    /** Returns the number of agents that have a post-quantum certificate. */
    int certificates() {
        return (int) outcomes.values().stream()
                .filter(Collected.Complete.class::isInstance)
                .count();
    }

    private void attest(DecidingAgent through, Epoch epoch) {
        List<Hash> fingerprints = epoch.voters().stream()
                .map(voter -> Countersignature.fingerprint(IdealSignatures.postQuantumKey(voter.key()), swarm.hasher()))
                .toList();
        Attestation attestation = Attestation.of(
                epoch,
                0,
                fingerprints,
                signatures.countersigner(IdealSignatures.AUTHORITY, false),
                signatures.of(IdealSignatures.AUTHORITY),
                swarm.hasher());
        byte[] key = through.decisions().attestationKey(attestation);
        through.input(
                agent -> agent.put(swarm.nowNanos(), key, attestation.encode().toArray(), Scope.SWARM));
    }

    private void collect(DecidingAgent agent, Block block) {
        if (!(outcomes.get(agent) instanceof Collected.Complete)) {
            agent.input(_ -> outcomes.put(
                    agent, agent.decisions().collectCountersignatures(swarm.nowNanos(), block, 2 * POLL_NANOS)));
        }
    }

    private boolean isRight(Collected outcome, EpochTrail trail, Certificate certificate) {
        return switch (outcome) {
            case Collected.Complete complete -> verifies(complete, certificate);
            case Collected.Pending pending ->
                Stream.concat(
                                Stream.of(trail.start().epoch()),
                                trail.links().stream().map(EpochTrail.Link::epoch))
                        .anyMatch(epoch -> lacksQuorum(epoch, pending));
            case Collected.Refused _ -> false;
        };
    }

    private boolean verifies(Collected.Complete complete, Certificate certificate) {
        Bytes authority = IdealSignatures.key(IdealSignatures.AUTHORITY);
        DecisionProof proof = new DecisionProof(complete.trail(), Bytes.NONE, Bytes.NONE, certificate);
        return new CountersignatureCheck(signatures::verify, signatures.countersigner(0, false), swarm.hasher())
                        .verify(
                                proof,
                                complete.countersignatures(),
                                authority,
                                IdealSignatures.postQuantumKey(authority))
                == null;
    }

    /** Returns whether no quorum of an epoch is left, and none of the voters reported as missing should have responded. */
    private boolean lacksQuorum(Epoch epoch, Collected.Pending pending) {
        List<DecidingAgent> honest =
                swarm.checked().filter(agent -> plan.isHonest(agent.index())).toList();
        Set<Long> missing =
                pending.missing().stream().map(Collected.Absent::agent).collect(Collectors.toSet());
        return pending.quorum() == epoch.voterSet().quorum()
                && pending.weight() < pending.quorum()
                && honest.stream()
                        .noneMatch(agent -> missing.contains(agent.agent().id()));
    }

    private static String summary(@Nullable Collected outcome) {
        return outcome instanceof Collected.Complete ? "they do not verify" : String.valueOf(outcome);
    }
}
