package io.murmur.sim.decide;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.voting.IdealSignatures;
import io.murmur.voting.chain.SupportSurvey;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.Nominee;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.epoch.WeightRule;
import io.murmur.voting.factor.FactorRule;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The authority and its operator. It names voters, and repeats {@code murmur found} until their epoch has started. */
final class SimulatedAuthority {
    private final DecisionsSwarm swarm;
    private final Hash seed;
    private @Nullable Epoch last;

    SimulatedAuthority(DecisionsSwarm swarm, long seed) {
        this.swarm = swarm;
        this.seed = Hash.of(seed, 0, 0, 0);
    }

    /** Names the next voters, once those that a survey reaches support the factors. */
    void replace(List<Integer> voters, FactorRule factors) {
        if (factors.terms().isEmpty()) {
            name(voters);
            return;
        }
        swarm.time().retry(Timeline.SECOND, () -> {
            boolean isSupported = swarm.checked()
                    .findFirst()
                    .filter(agent -> isSupported(voters, agent))
                    .isPresent();
            if (isSupported) {
                name(voters, WeightRule.FACTORS, factors);
            }
            return isSupported;
        });
    }

    private boolean isSupported(List<Integer> voters, DecidingAgent through) {
        SupportSurvey survey = through.decisions().survey();
        through.input(agent -> agent.put(swarm.nowNanos(), survey.requestKey(), survey.request(), Scope.SWARM));
        return voters.stream()
                .map(IdealSignatures::key)
                .noneMatch(survey.responses().missing()::contains);
    }

    /** Names the first voters, or the next ones. */
    void name(List<Integer> voters) {
        name(voters, WeightRule.BALANCED, FactorRule.NONE);
    }

    private void name(List<Integer> voters, WeightRule rule, FactorRule factors) {
        List<Nominee> nominees = voters.stream()
                .map(voter -> new Nominee(IdealSignatures.key(voter), 1, "principal " + voter))
                .toList();
        Epoch before = last;
        Epoch next =
                Epoch.named(before, swarm.nowNanos() / Timeline.MILLI, seed, rule, factors, nominees, swarm.hasher());
        last = next;
        Bytes signature =
                swarm.signatures().of(IdealSignatures.AUTHORITY).sign(SignedEpoch.subject(next, swarm.hasher()));
        SignedEpoch signedEpoch = new SignedEpoch(next, signature);
        swarm.time().retry(Timeline.SECOND, () -> {
            boolean hasStarted = swarm.checked().anyMatch(agent -> naming(agent) >= next.naming());
            if (!hasStarted) {
                swarm.checked()
                        .filter(agent -> Objects.equals(agent.decisions().view().named(), before))
                        .findFirst()
                        .ifPresent(agent -> publish(agent, signedEpoch));
            }
            return hasStarted;
        });
    }

    private void publish(DecidingAgent through, SignedEpoch signedEpoch) {
        byte[] key = through.decisions().epochKey(signedEpoch.epoch());
        through.input(
                agent -> agent.put(swarm.nowNanos(), key, signedEpoch.encode().toArray(), Scope.SWARM));
    }

    /** Returns whether an agent is in an epoch of the most recently named voters. */
    boolean isCurrent(DecidingAgent agent) {
        return last != null && naming(agent) == last.naming();
    }

    private static int naming(DecidingAgent agent) {
        SignedEpoch signedEpoch = agent.decisions().view().currentEpoch();
        return signedEpoch == null ? -1 : signedEpoch.epoch().naming();
    }
}
