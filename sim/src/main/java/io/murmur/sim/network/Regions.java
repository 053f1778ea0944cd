package io.murmur.sim.network;

import io.murmur.protocol.roster.Zone;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The assignment of agents to regions, round-robin in blocks.
 *
 * @param names the regions' names, at least one
 * @param block the number of consecutive agents in one region, at least 1
 * @param labelled whether agents advertise their region
 * @param between the default latency between regions
 * @param ways the links that override that default
 */
public record Regions(List<String> names, int block, boolean labelled, Latency between, Ways ways) {
    private static final String NUMBERED = "region-";

    public Regions {
        if (names.isEmpty() || block < 1) {
            throw new IllegalArgumentException(names.size() + " regions of " + block + " agents in a row");
        }
        names = List.copyOf(names);
    }

    /** Creates {@code count} numbered regions with identical links. */
    public Regions(int count, int block, boolean labelled, Latency between) {
        this(numbered(count), block, labelled, between, Ways.ALIKE);
    }

    /** Returns default names for {@code count} regions. */
    public static List<String> numbered(int count) {
        return IntStream.range(0, count).mapToObj(number -> NUMBERED + number).toList();
    }

    /** Returns a single region with the given latency. */
    public static Regions one(Latency latency) {
        return new Regions(1, 1, false, latency);
    }

    /** Returns these regions with additional loss on every link to or from an area. */
    Regions withLoss(Area area, double share) {
        List<Way> worse = new ArrayList<>();
        for (int from = 0; from < count(); from++) {
            for (int to = 0; to < count(); to++) {
                Way existing = ways.find(from, to);
                Way way = existing == null ? new Way(from, to, 0, null) : existing;
                if (area.has(from) || area.has(to)) {
                    worse.add(way.withLoss(share));
                } else if (existing != null) {
                    worse.add(existing);
                }
            }
        }
        return new Regions(names, block, labelled, between, Ways.of(count(), worse));
    }

    /** Returns the number of regions. */
    public int count() {
        return names.size();
    }

    /** Returns whether two agents are in the same region. */
    public boolean near(int one, int other) {
        return of(one) == of(other);
    }

    /** Returns the override for the link between two agents' regions, or null. */
    @Nullable
    Way way(int sender, int receiver) {
        return ways.find(of(sender), of(receiver));
    }

    /** Returns the zone that an agent advertises. */
    public Zone zone(int agent) {
        return labelled ? new Zone(names.get(of(agent))) : Zone.NONE;
    }

    /** Returns the index of an agent's region. */
    public int of(int agent) {
        return agent / block % names.size();
    }
}
