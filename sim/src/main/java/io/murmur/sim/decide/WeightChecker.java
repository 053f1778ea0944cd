package io.murmur.sim.decide;

import io.murmur.sim.voting.IdealSignatures;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.EpochVoter;
import io.murmur.voting.epoch.WeightRule;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks that factors leave the fault tolerance of equal stakes intact, and reports the weights that they produce. */
record WeightChecker(DecisionsSwarm swarm) {
    List<String> violations() {
        return swarm.checked()
                .flatMap(WeightChecker::epochs)
                .filter(WeightChecker::hasMinorityWithAThird)
                .map(epoch ->
                        "in epoch " + epoch.number() + ", fewer than a third of the voters have a third of the weight")
                .distinct()
                .toList();
    }

    private static Stream<Epoch> epochs(DecidingAgent agent) {
        return agent.decisions().view().epochs().values().stream()
                .map(started -> started.signedEpoch().epoch())
                .filter(epoch -> epoch.rule() == WeightRule.FACTORS);
    }

    private static boolean hasMinorityWithAThird(Epoch epoch) {
        List<EpochVoter> active =
                epoch.voters().stream().filter(voter -> voter.weight() > 0).toList();
        long heaviest = active.stream()
                .map(EpochVoter::weight)
                .sorted(Comparator.reverseOrder())
                .limit((active.size() - 1) / 3)
                .mapToLong(Integer::longValue)
                .sum();
        boolean haveEqualStakes = active.stream()
                        .map(voter -> voter.standing().stake())
                        .distinct()
                        .count()
                == 1;
        return haveEqualStakes && 3 * heaviest >= epoch.voterSet().total();
    }

    /** Returns each voter's percentage of the weight in the last epoch with factors, by name; empty if there is none. */
    Map<String, Double> shares() {
        Map<String, Double> shares = new LinkedHashMap<>();
        swarm.checked()
                .flatMap(WeightChecker::epochs)
                .max(Comparator.comparingInt(Epoch::number))
                .ifPresent(epoch -> {
                    VoterSet voters = epoch.voterSet();
                    for (DecidingAgent agent : swarm.agents()) {
                        int voter = epoch.voter(IdealSignatures.key(agent.index()));
                        if (voter >= 0) {
                            shares.put(swarm.name(agent), 100.0 * voters.weight(voter) / voters.total());
                        }
                    }
                });
        return shares;
    }
}
