package io.murmur.sim.decide;

import io.murmur.hierarchical.voting.agreement.Signed;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Adds old messages of others to what a liar says.
 *
 * @param old some of what the liar has heard
 */
record Replaying(SplittableRandom random, List<Signed> old) implements Deceit {
    private static final int KEPT_MAX = 1_000;

    Replaying(SplittableRandom random) {
        this(random, new ArrayList<>());
    }

    @Override
    public void overhear(Signed message) {
        if (old.size() < KEPT_MAX) {
            old.add(message);
        } else {
            old.set(random.nextInt(KEPT_MAX), message);
        }
    }

    @Override
    public List<Signed> told(int other, List<Signed> truth) {
        List<Signed> told = new ArrayList<>(truth);
        for (int i = 0; i < MORE_MAX && !old.isEmpty(); i++) {
            told.add(old.get(random.nextInt(old.size())));
        }
        return told;
    }
}
