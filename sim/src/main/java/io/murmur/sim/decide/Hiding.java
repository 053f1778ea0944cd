package io.murmur.sim.decide;

import io.murmur.hierarchical.voting.agreement.Signed;
import io.murmur.protocol.random.SplitMix64;
import java.util.List;

/**
 * Gives what a liar signs to half of the others, in each round to another half.
 *
 * @param luck says which ones
 */
record Hiding(int liar, long luck) implements Deceit {
    @Override
    public List<Signed> told(int other, List<Signed> truth) {
        return truth.stream()
                .filter(message -> message.voter() != liar || SplitMix64.mix(luck, message.round(), other) < 0)
                .toList();
    }
}
