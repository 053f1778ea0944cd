package io.murmur.sim.network;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The links between regions that override the default. They are stored in a matrix, since every datagram needs one. */
public final class Ways {
    /** No overrides. */
    public static final Ways ALIKE = new Ways(0, List.of());

    /** The maximum number of regions if any link is overridden. */
    public static final int REGIONS_MAX = 1_000;

    private final int regions;
    private final List<Way> all;
    private final @Nullable Way[] table;
    private final double lossMost;

    private Ways(int regions, List<Way> all) {
        this.regions = regions;
        this.all = List.copyOf(all);
        this.lossMost = all.stream().mapToDouble(Way::loss).max().orElse(0);
        if (regions > REGIONS_MAX) {
            throw new IllegalArgumentException(
                    "ways that differ, and " + regions + " regions; there may be " + REGIONS_MAX + " then");
        }
        table = new Way[regions * regions];
        for (Way way : all) {
            int at = way.from() * regions + way.to();
            if (way.from() >= regions || way.to() >= regions || table[at] != null) {
                throw new IllegalArgumentException(
                        "no way, or two ways, from region " + way.from() + " to region " + way.to());
            }
            table[at] = way;
        }
    }

    /** Returns the overrides for a network of {@code regions} regions. */
    public static Ways of(int regions, List<Way> different) {
        return different.isEmpty() ? ALIKE : new Ways(regions, different);
    }

    /** Returns the override for a link, or null. */
    @Nullable
    Way find(int from, int to) {
        return all.isEmpty() ? null : table[from * regions + to];
    }

    /** Returns all overrides. */
    public List<Way> all() {
        return all;
    }

    /** Returns the highest loss rate of any link. */
    public double lossMax() {
        return lossMost;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Ways ways && regions == ways.regions && all.equals(ways.all);
    }

    @Override
    public int hashCode() {
        return all.hashCode();
    }

    @Override
    public String toString() {
        return all.toString();
    }
}
