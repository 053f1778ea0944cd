package io.murmur.sim.search;

import io.murmur.protocol.host.SeededRandom;
import io.murmur.protocol.random.SplitMix64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The random choices for one scenario, and a builder of its sections. */
final class Draws {
    private final SeededRandom random;

    Draws(long seed) {
        random = new SeededRandom(SplitMix64.mix(seed, 0x5EA2C4));
    }

    boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    /** Returns a number in a range whose logarithm is uniform. */
    int size(int min, int max) {
        return (int) Math.round(min * StrictMath.pow((double) max / min, random.nextDouble()));
    }

    int oneOf(int... choices) {
        return choices[below(choices.length)];
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(below(choices.size()));
    }

    /** Returns an ordered, mutable map of alternating keys and values. */
    static Map<String, Object> keys(Object... pairs) {
        Map<String, Object> keys = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            keys.put((String) pairs[i], pairs[i + 1]);
        }
        return keys;
    }
}
