package io.murmur.sim.scenario;

import static io.murmur.sim.scenario.KeyBinder.require;

import io.murmur.sim.format.Key;
import io.murmur.sim.network.Latency;
import io.murmur.sim.network.Regions;
import io.murmur.sim.network.Way;
import io.murmur.sim.network.Ways;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@link Regions} as a file states them: by count or by name, and with links between names instead of indices. */
record RegionLayout(
        @Key(value = "the number of regions", byDefault = "1", min = 1, max = Key.AGENTS_MAX)
        int count,

        @Key(
                value = "the names of the regions, as an alternative to `count`",
                shownDefault = "region-0, region-1, ...",
                range = "a list")
        List<String> names,

        @Key(
                value = "the number of consecutive agents assigned to each region in turn",
                byDefault = "1",
                min = 1,
                max = Key.AGENTS_MAX)
        int block,

        @Key("whether agents declare their region as their zone")
        boolean labelled,

        @Key(
                value = "the latency between regions, in the format of `network.latency`",
                shownDefault = "as within a region")
        Optional<Latency> latency,

        @Key(
                value = "a list of links between two regions that have their own loss or latency",
                shownDefault = "all alike")
        List<Link> ways) {
    /** One direction, or both directions between a pair of regions. */
    record Link(
            @Key(value = "two regions, for both directions", range = "a list")
            List<String> between,

            @Key(value = "the sending region, for one direction", form = "a name")
            String from,

            @Key(value = "the receiving region, for one direction", form = "a name")
            String to,

            @Key("the fraction of datagrams lost on this link, in addition to `network.loss`")
            double loss,

            @Key(value = "the latency of this link", shownDefault = "as between all regions")
            Optional<Latency> latency) {
        void check() {
            boolean twoWay = between.size() == 2 && from.isEmpty() && to.isEmpty();
            boolean oneWay = between.isEmpty() && !from.isEmpty() && !to.isEmpty();
            require(twoWay || oneWay, "either between and two regions, or from and to with one each");
            require(twoWay ? !between.getFirst().equals(between.getLast()) : !from.equals(to), "two different regions");
        }

        private Stream<Way> ways(List<String> names) {
            Stream<List<String>> pairs =
                    between.isEmpty() ? Stream.of(List.of(from, to)) : Stream.of(between, between.reversed());
            return pairs.map(pair ->
                    new Way(names.indexOf(pair.getFirst()), names.indexOf(pair.getLast()), loss, latency.orElse(null)));
        }
    }

    /** Returns the record whose keys a file uses for a type. */
    static Class<?> formOf(Class<?> type) {
        return type == Regions.class ? RegionLayout.class : type;
    }

    static RegionLayout of(Regions regions) {
        List<String> names = regions.names();
        List<Link> links = regions.ways().all().stream()
                .map(way -> new Link(
                        List.of(),
                        names.get(way.from()),
                        names.get(way.to()),
                        way.loss(),
                        Optional.ofNullable(way.latency())))
                .toList();
        boolean isNumbered = names.equals(Regions.numbered(regions.count()));
        return new RegionLayout(
                isNumbered ? regions.count() : 1,
                isNumbered ? List.of() : names,
                regions.block(),
                regions.labelled(),
                Optional.of(regions.between()),
                links);
    }

    static List<String> names(int count, List<?> stated) {
        return stated.isEmpty()
                ? Regions.numbered(count)
                : stated.stream().map(String.class::cast).toList();
    }

    Regions regions(Latency within) {
        List<String> all = names(count, names);
        List<Way> different = ways.stream().flatMap(link -> link.ways(all)).toList();
        return new Regions(all, block, labelled, latency.orElse(within), Ways.of(all.size(), different));
    }
}
