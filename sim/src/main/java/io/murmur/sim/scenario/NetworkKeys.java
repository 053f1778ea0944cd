package io.murmur.sim.scenario;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.sim.network.Latency;
import io.murmur.sim.network.Obstacles;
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
                    "all datagrams have the same latency",
                    "{kind: constant, millis: 5}",
                    millis("millis", "nanos", 1, "the latency, in ms")),
            KeyGroup.of(
                    "uniform",
                    Latency.Uniform.class,
                    "all latencies between two bounds are equally likely",
                    "{kind: uniform, leastMillis: 1, mostMillis: 10}",
                    millis("leastMillis", "leastNanos", 1, "the minimum latency, in ms"),
                    millis("mostMillis", "mostNanos", 10, "the maximum latency, in ms")),
            KeyGroup.of(
                    "log-normal",
                    Latency.LogNormal.class,
                    "a long-tailed distribution, as in real networks",
                    "{kind: log-normal, medianMillis: 1, p99Millis: 10}",
                    millis("medianMillis", "medianNanos", 1, "the median latency, in ms"),
                    millis("p99Millis", "p99Nanos", 10, "the 99th percentile latency, in ms")));
    private static final Key<String> LATENCY_KIND =
            Key.word(KeyGroup.KIND, "log-normal", KeyGroup.names(LATENCY_KINDS), "the distribution");

    static final Key<Latency> LATENCY = latency(
                    KeyHelp.ofNested(
                            "median 0.5 ms, p99 2 ms",
                            "the one-way latency, with `timing: network`",
                            "{kind: log-normal, medianMillis: 0.5, p99Millis: 2}",
                            List.of(LATENCY_KIND),
                            LATENCY_KINDS),
                    _ -> Network.LAN.latency())
            .omitting(Network.LAN.latency());

    private static final Key<Integer> COUNT = Key.integer(
                    "count", 1, 1, ScenarioKeys.AGENTS_MAX, "the number of regions")
            .omittedIf(Regions.class, regions -> !isNumbered(regions));
    private static final Key<List<String>> NAMES = Key.of(
                    "names",
                    KeyHelp.of(
                            "region-0, region-1, ...",
                            "a list",
                            "the names of the regions, as an alternative to `count`",
                            ""),
                    NetworkKeys::regionNames)
            .omittedIf(Regions.class, NetworkKeys::isNumbered);
    private static final Key<Latency> BETWEEN_REGIONS = latency(
                    KeyHelp.ofNested(
                            "as within a region",
                            "the latency between regions, in the format of `network.latency`",
                            "",
                            List.of(),
                            List.of()),
                    regions -> regions.parent().get(LATENCY))
            .storedIn("between");

    private static final Key<List<String>> WAY_PAIR = Key.of(
            "between",
            KeyHelp.of("", "a list", "two regions, for both directions", ""),
            way -> way.words("between", way.parent().get(NAMES)));
    private static final Key<String> WAY_FROM = region("from", "the sending region, for one direction");
    private static final Key<String> WAY_TO = region("to", "the receiving region, for one direction");
    private static final Key<Double> WAY_LOSS =
            Key.share("loss", "the fraction of datagrams lost on this link, in addition to `network.loss`");
    private static final Key<Latency> WAY_LATENCY = latency(
            KeyHelp.ofNested("as between all regions", "the latency of this link", "", List.of(), List.of()),
            way -> way.parent().get(BETWEEN_REGIONS));

    static final Key<Ways> WAYS = Key.of(
                    "ways",
                    KeyHelp.ofNested(
                            "all alike",
                            "a list of links between two regions that have their own loss or latency",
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
            "the placement of agents in regions",
            "{names: [europe, america], block: 10, latency: {kind: constant, millis: 40}, ways: [{from: europe, to: america, loss: 0.02}]}",
            COUNT,
            NAMES,
            Key.integer(
                    "block",
                    1,
                    1,
                    ScenarioKeys.AGENTS_MAX,
                    "the number of consecutive agents assigned to each region in turn"),
            Key.flag("labelled", false, "whether agents declare their region as their zone"),
            BETWEEN_REGIONS,
            WAYS);

    static final Key<Regions> REGIONS = Key.nested(REGION_KEYS, "one region")
            .omittedIf(Network.class, network -> network.regions().equals(Regions.one(network.latency())));

    static final Key<Obstacles> OBSTACLES = Key.nested(
                    KeyGroup.of(
                            "obstacles",
                            Obstacles.class,
                            "NAT and broken links, which spare the first three agents; relays need `settings.pairKeys`",
                            "{nat: 0.3, symmetric: 0.5, missingLinks: 0.01}",
                            Key.share("nat", "the fraction of the agents that are each behind a router"),
                            Key.share(
                                    "forwarded", "the fraction of the routers that forward the port, as 1:1 NAT does"),
                            Key.share(
                                    "symmetric",
                                    "the fraction of the other routers that use another port for each destination"),
                            Key.integer(
                                    "expiryMillis",
                                    Obstacles.NONE.expiryMillis(),
                                    "the time after which a router drops an unused mapping, in ms"),
                            Key.share("missingLinks", "the fraction of the pairs of agents that have no link"),
                            Key.share(
                                    "oneWayLinks", "the fraction of the pairs whose link works in one direction only")),
                    "all reach all")
            .omitting(Obstacles.NONE);

    static final KeyGroup<Network> NETWORK = KeyGroup.of(
            "network",
            Network.class,
            "Network conditions throughout the run.",
            "",
            Key.share("loss", "the fraction of datagrams lost"),
            Key.share("duplication", "the fraction of datagrams delivered twice"),
            Key.share("reordering", "the fraction of datagrams delayed and delivered out of order"),
            LATENCY,
            Key.integer(
                    "bandwidth",
                    0,
                    "with `timing: network`, the bytes per second of the link on which each agent sends, at least 100000; it drops a datagram that would wait for more than 50 ms; 0 for no limit"),
            REGIONS,
            OBSTACLES);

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
