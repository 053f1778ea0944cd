package io.murmur.sim.facts;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.hierarchical.query.aggregate.Definitions;
import io.murmur.hierarchical.query.facts.Readings;
import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.sim.format.Key;
import io.murmur.sim.format.Property;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The facts with which agents start. Each agent's are a function of the seed and its index. */
public record FactPlan(
        @Key(value = "the number of tags per agent, named `tag0`, `tag1` and so on", max = 16)
        int tags,

        @Key(
                value = "each tag has a random value from 0 to one less than this",
                byDefault = "100",
                min = 1,
                max = 1_000_000)
        int tagValues,

        @Key(value = "the number of services, named `service0` and so on; each agent runs one of them", max = 1_000_000)
        int services,

        @Key("whether each agent publishes that it holds swarm key 1")
        boolean keys,

        @Key(
                value = "the number of values that each agent reports, named `reading0` and so on",
                max = Definitions.MAX,
                shownDefault = "no values",
                example = "1")
        int readings) {
    /** Agents publish nothing. */
    public static final FactPlan NONE = Property.defaults(FactPlan.class);

    private static final String READING = "reading";

    /** A prime above any number of services, so that multiplying by it permutes them. */
    private static final long STRIDE = 1_000_003;

    /** Returns the number of entries that each agent publishes. */
    public int perAgent() {
        return (tags > 0 ? 1 : 0) + (services > 0 ? 1 : 0) + (keys ? 1 : 0) + (readings > 0 ? 1 : 0);
    }

    /** Returns the name of a tag. */
    public static String tagName(int number) {
        return "tag" + number;
    }

    /** Returns an agent's tags. */
    public Map<String, String> tagsOf(long seed, int index) {
        Map<String, String> all = new TreeMap<>();
        for (int tag = 0; tag < tags; tag++) {
            all.put(tagName(tag), Integer.toString((int) (SplitMix64.unit(mix(seed, index, 0x7A6 + tag)) * tagValues)));
        }
        return all;
    }

    /**
     * Returns the name of an agent's service, or the empty string if there are none. Each run of {@link #services}
     * consecutive agents has every service once, in another order.
     */
    public String serviceOf(long seed, int index) {
        return services == 0
                ? ""
                : "service" + Math.floorMod(index * STRIDE + (mix(seed, index / services, 0x5E7) >>> 2), services);
    }

    /** Returns the name of a reading. */
    public static String readingName(int number) {
        return READING + number;
    }

    /** Returns the number in a reading's name. */
    public static int readingNumber(String name) {
        return Integer.parseInt(name.substring(READING.length()));
    }

    /** Returns a random reading in millionths: 1 to 1,000 on a logarithmic scale, and negative for one in ten. */
    public static long reading(long seed, int index, int number) {
        long bits = mix(seed, index, 0x4EAD + number);
        long magnitude = (long) StrictMath.pow(10, Reading.SCALE + 3 * SplitMix64.unit(bits));
        return bits % 10 == 0 ? -magnitude : magnitude;
    }

    /** Returns an agent's readings. Another seed gives other values. */
    public Readings readingsOf(long seed, int index) {
        Readings all = Readings.NONE;
        for (int number = 0; number < readings; number++) {
            all = all.with(readingName(number), Reading.ofMillionths(reading(seed, index, number)));
        }
        return all;
    }

    /** Returns the keys that an agent holds at first. */
    public List<Integer> initialKeys() {
        return keys ? List.of(1) : List.of();
    }
}
