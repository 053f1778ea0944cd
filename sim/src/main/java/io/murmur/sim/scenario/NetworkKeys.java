package io.murmur.sim.scenario;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.sim.network.Latency;
import io.murmur.sim.network.Regions;
import io.murmur.sim.network.Way;
import io.murmur.sim.network.Ways;
import java.util.List;
import java.util.function.Function;

/** The keys under {@code network}. */
final class NetworkKeys {
    private static final int MILLIS_MAX = 60_000;
    private static final double NANOS_PER_MILLI = 1e6;

    static final List<KeyGroup<?>> LATENCY_KINDS = List.of(
            KeyGroup.of(
                    "constant",
                    Latency.Constant.class,
                    "all datagrams take the same time",
                    "{kind: constant, millis: 5}",
                    millis("millis", "nanos", 1, "the time of all datagrams, in ms")),
            KeyGroup.of(
                    "uniform",
                    Latency.Uniform.class,
                    "all times between two bounds are equally likely",
                    "{kind: uniform, leastMillis: 1, mostMillis: 10}",
                    millis("leastMillis", "leastNanos", 1, "the shortest time, in ms"),
                    millis("mostMillis", "mostNanos", 10, "the longest time, in ms")),
            KeyGroup.of(
                    "log-normal",
                    Latency.LogNormal.class,
                    "most are near the median and a few take much longer, as in real networks",
                    "{kind: log-normal, medianMillis: 1, p99Millis: 10}",
                    millis("medianMillis", "medianNanos", 1, "the time that half of them stay below, in ms"),
                    millis("p99Millis", "p99Nanos", 10, "the time that 99 % of them stay below, in ms")));
    private static final Key<String> LATENCY_KIND =
            Key.word(KeyGroup.KIND, "log-normal", KeyGroup.names(LATENCY_KINDS), "how times are spread");

    static final Key<Latency> LATENCY = latency(
                    KeyHelp.ofNested(
                            "0.5 ms, seldom above 2 ms",
                            "how long a datagram takes, with `timing: network`",
                            "{kind: log-normal, medianMillis: 0.5, p99Millis: 2}",
                            List.of(LATENCY_KIND),
                            LATENCY_KINDS),
                    _ -> Network.LAN.latency())
            .omitting(Network.LAN.latency());

    private static final Key<Integer> COUNT = Key.integer(
                    "count", 1, 1, ScenarioKeys.AGENTS_MAX, "how many regions there are")
            .omittedIf(Regions.class, regions -> !isNumbered(regions));
    private static final Key<List<String>> NAMES = Key.of(
                    "names",
                    KeyHelp.of(
                            "region-0, region-1, ...", "a list", "the names of the regions, in place of `count`", ""),
                    NetworkKeys::regionNames)
            .omittedIf(Regions.class, NetworkKeys::isNumbered);
    private static final Key<Latency> BETWEEN_REGIONS = latency(
                    KeyHelp.ofNested(
                            "as within a region",
                            "how long a datagram takes from one region to another, written as `network.latency`",
                            "",
                            List.of(),
                            List.of()),
                    regions -> regions.parent().get(LATENCY))
            .storedIn("between");

    private static final Key<List<String>> WAY_PAIR = Key.of(
            "between",
            KeyHelp.of("", "a list", "two regions: both ways", ""),
            way -> way.words("between", way.parent().get(NAMES)));
    private static final Key<String> WAY_FROM = region("from", "a region: only the way from there");
    private static final Key<String> WAY_TO = region("to", "a region: only the way to there");
    private static final Key<Double> WAY_LOSS =
            Key.share("loss", "the share of datagrams lost there, beside `network.loss`");
    private static final Key<Latency> WAY_LATENCY = latency(
            KeyHelp.ofNested("as between all regions", "how long a datagram takes there", "", List.of(), List.of()),
            way -> way.parent().get(BETWEEN_REGIONS));

    static final Key<Ways> WAYS = Key.of(
                    "ways",
                    KeyHelp.ofNested(
                            "all alike",
                            "a list of the ways between two regions that differ from the others",
                            "",
                            List.of(WAY_PAIR, WAY_FROM, WAY_TO, WAY_LOSS, WAY_LATENCY),
                            List.of()),
                    regions -> Ways.of(
                            regions.get(NAMES).size(),
                            regions.sections("ways").stream()
                                    .flatMap(way -> readWay(way).stream())
                                    .toList()))
            .encodedBy((regions, ways) -> ways.all().stream()
                    .map(way -> writeWay(way, (Regions) regions))
                    .toList())
            .omitting(Ways.ALIKE);

    private static final KeyGroup<Regions> REGION_KEYS = KeyGroup.of(
            "regions",
            Regions.class,
            "where the agents are",
            "{names: [europe, america], block: 10, latency: {kind: constant, millis: 40}, ways: [{from: europe, to: america, loss: 0.02}]}",
            COUNT,
            NAMES,
            Key.integer(
                    "block",
                    1,
                    1,
                    ScenarioKeys.AGENTS_MAX,
                    "agents in a row that are in one region before the next one begins"),
            Key.flag("labelled", false, "whether agents tell their region, as a zone"),
            BETWEEN_REGIONS,
            WAYS);

    static final Key<Regions> REGIONS = Key.nested(REGION_KEYS, "one region")
            .omittedIf(Network.class, network -> network.regions().equals(Regions.one(network.latency())));

    static final KeyGroup<Network> NETWORK = KeyGroup.of(
            "network",
            Network.class,
            "What the network does all the time.",
            "",
            Key.share("loss", "the share of datagrams lost"),
            Key.share("duplication", "the share that arrives twice"),
            Key.share("reordering", "the share that is held up and overtaken"),
            LATENCY,
            REGIONS);

    /** The key {@code network} itself. */
    static final Key<Network> KEY = Key.nested(NETWORK, "");

    private NetworkKeys() {}

    /** Creates a key in milliseconds for a component in nanoseconds. */
    private static Key<Long> millis(String name, String component, int fallback, String meaning) {
        return Key.decimal(name, fallback, MILLIS_MAX, meaning)
                .alwaysWritten()
                .<Long>map(millis -> Math.round(millis * NANOS_PER_MILLI), nanos -> nanos / NANOS_PER_MILLI)
                .storedIn(component);
    }

    private static Key<Latency> latency(KeyHelp help, Function<Section, Latency> fallback) {
        return Key.of(
                        "latency",
                        help,
                        owner -> owner.has("latency") ? readLatency(owner.section("latency")) : fallback.apply(owner))
                .encodedBy((_, latency) -> KeyGroup.writeVariant(LATENCY_KINDS, latency));
    }

    private static Latency readLatency(Section latency) {
        return (Latency) KeyGroup.readVariant(LATENCY_KINDS, latency.get(LATENCY_KIND), latency);
    }

    /** Creates a key of a way that names one region. */
    private static Key<String> region(String name, String meaning) {
        return Key.of(
                name,
                KeyHelp.ofChoice("", "a name", meaning),
                way -> way.word(name, "", way.parent().get(NAMES)));
    }

    private static List<String> regionNames(Section regions) {
        List<String> names = regions.names("names");
        if (!names.isEmpty() && regions.has(COUNT.name())) {
            throw regions.place().expected("either count or names");
        }
        return names.isEmpty() ? Regions.numbered(regions.get(COUNT)) : names;
    }

    private static boolean isNumbered(Regions regions) {
        return regions.names().equals(Regions.numbered(regions.count()));
    }

    /** Reads one direction, or both directions between a pair of regions. */
    private static List<Way> readWay(Section way) {
        List<String> pair = way.get(WAY_PAIR);
        String from = way.get(WAY_FROM);
        String to = way.get(WAY_TO);
        boolean twoWay = pair.size() == 2 && from.isEmpty() && to.isEmpty();
        boolean oneWay = pair.isEmpty() && !from.isEmpty() && !to.isEmpty();
        if (!twoWay && !oneWay) {
            throw way.place().expected("either between and two regions, or from and to with one each");
        }
        List<String> names = way.parent().get(NAMES);
        int first = names.indexOf(twoWay ? pair.getFirst() : from);
        int second = names.indexOf(twoWay ? pair.getLast() : to);
        if (first == second) {
            throw way.place().expected("two different regions");
        }
        double loss = way.get(WAY_LOSS);
        Latency latency = way.has(WAY_LATENCY.name()) ? way.get(WAY_LATENCY) : null;
        way.end();
        Way forward = new Way(first, second, loss, latency);
        return twoWay ? List.of(forward, new Way(second, first, loss, latency)) : List.of(forward);
    }

    private static ObjectNode writeWay(Way way, Regions regions) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put(WAY_FROM.name(), regions.names().get(way.from()));
        node.put(WAY_TO.name(), regions.names().get(way.to()));
        WAY_LOSS.write(way, node);
        if (way.latency() != null) {
            WAY_LATENCY.write(way, node);
        }
        return node;
    }
}
