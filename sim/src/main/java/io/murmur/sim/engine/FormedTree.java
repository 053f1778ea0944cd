package io.murmur.sim.engine;

import io.murmur.hierarchical.agent.ElectedStart;
import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.tree.election.ElectedTerm;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Zone;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A tree of groups that is already formed. Consecutive agents share a group, and consecutive groups share a unit. The
 * first agent or group of each is its leader. Agents with the same view share one object.
 */
final class FormedTree {
    private static final int SEEDS = 3;

    private final Population population;
    private final HierarchySettings settings;
    private final GroupLayout layout;
    private final int agents;
    private final int groups;
    private final int zones;
    private final boolean elected;
    private final SeedList seeds;
    /** The outcome of each election, by level and number. Empty unless the tree starts elected. */
    private final List<List<ElectedStart>> outcomes = new ArrayList<>();

    private final List<Roster> rosters;
    private final List<List<KnownTree>> views = new ArrayList<>();

    FormedTree(Population population, HierarchySettings settings, GroupLayout layout, Plan.Start start) {
        this.elected = start == Plan.Start.AT_REST;
        this.population = population;
        this.settings = settings;
        this.layout = layout;
        this.agents = layout.agents();
        this.groups = layout.groups();
        this.zones = layout.zones();
        this.seeds =
                SeedList.of(seedsAmong(agents).stream().map(Population::address).toList());
        this.rosters = inParallel(groups, group -> population.roster(first(group), first(group + 1)));
        if (elected) {
            outcomes.add(inParallel(groups, group -> outcome(0, group)));
            outcomes.add(inParallel(zones, zone -> outcome(1, zone)));
            outcomes.add(zones > 1 ? List.of(outcome(2, 0)) : List.of());
        }
        addViews();
    }

    private static <T> List<T> inParallel(int count, IntFunction<T> element) {
        return IntStream.range(0, count).parallel().mapToObj(element).toList();
    }

    private void addViews() {
        List<Descriptor> all = inParallel(groups, this::group);
        List<List<Descriptor>> byZone = new ArrayList<>();
        List<Descriptor> units = new ArrayList<>();
        for (int zone = 0; zone < zones; zone++) {
            List<Descriptor> inZone = all.subList(firstGroup(zone), firstGroup(zone + 1));
            byZone.add(inZone);
            units.add(zone(zone, inZone));
        }
        if (zones == 0) {
            addViews(all, List.of());
        }
        Directory top = Directory.of(id(2, 0), 2, units);
        Descriptor topUnit = top(units);
        for (int zone = 0; zone < zones; zone++) {
            Directory directory = Directory.of(id(1, zone), 1, byZone.get(zone));
            List<Directory> directories = zones > 1 ? List.of(directory, top) : List.of(directory);
            for (int i = 0; i < byZone.get(zone).size(); i++) {
                List<Descriptor> chain =
                        new ArrayList<>(List.of(byZone.get(zone).get(i), units.get(zone)));
                if (zones > 1) {
                    chain.add(topUnit);
                }
                addViews(chain, directories);
            }
        }
    }

    /**
     * Builds the views of a group's agents. Members know their group and the units above it. Leaders and deputies also
     * know the other groups of their unit, and a unit's nodes know its sibling units.
     */
    private void addViews(List<Descriptor> chain, List<Directory> directories) {
        List<KnownTree> known = new ArrayList<>();
        known.add(new KnownTree(chain, List.of()));
        for (int levels = 1; levels <= directories.size(); levels++) {
            known.add(new KnownTree(chain, directories.subList(0, levels)));
        }
        views.add(known);
    }

    private Descriptor group(int group) {
        List<Contact> nodes = new ArrayList<>();
        int copies = settings.spread().copies();
        for (int index = first(group); index < first(group + 1) && nodes.size() < copies; index++) {
            nodes.add(contact(index));
        }
        List<Zone> members = new ArrayList<>();
        rosters.get(group).forEach(member -> members.add(member.zone()));
        return new Descriptor(id(0, group), 0, 1, 1, nodes, commonest(members));
    }

    private Descriptor zone(int zone, List<Descriptor> below) {
        List<Contact> nodes = new ArrayList<>();
        for (int group = firstGroup(zone); group < firstGroup(zone + 1) && nodes.size() < starters(); group++) {
            nodes.add(contact(first(group)));
        }
        return new Descriptor(id(1, zone), 1, 1, 1, nodes, commonestOf(below));
    }

    private Descriptor top(List<Descriptor> below) {
        List<Contact> nodes = new ArrayList<>();
        for (int zone = 0; zone < zones && nodes.size() < starters(); zone++) {
            nodes.add(contact(first(firstGroup(zone))));
        }
        return new Descriptor(id(2, 0), 2, 1, 1, nodes, commonestOf(below));
    }

    private Zone commonestOf(List<Descriptor> below) {
        return commonest(below.stream().map(Descriptor::zone).toList());
    }

    /** Returns the zone that a leader would write into its descriptor. Before the elections there is none. */
    private Zone commonest(List<Zone> all) {
        if (!elected || all.isEmpty()) {
            return Zone.NONE;
        }
        Map<Zone, Integer> counts = new TreeMap<>();
        all.forEach(zone -> counts.merge(zone, 1, Integer::sum));
        return Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    /** Returns the state of a group or unit in which the first member was elected and all others have reported. */
    private ElectedStart outcome(int level, int number) {
        int from = level == 0 ? first(number) : level == 1 ? firstGroup(number) : 0;
        int to = level == 0 ? first(number + 1) : level == 1 ? firstGroup(number + 1) : zones;
        long[] members = IntStream.range(from, to)
                .mapToLong(child -> population.id(firstAgent(level - 1, child)))
                .toArray();
        List<ElectedStart.Child> children = IntStream.range(from + 1, to)
                .mapToObj(child -> child(level - 1, child))
                .toList();
        return new ElectedStart(ElectedTerm.first(Ids.of(members), members[0]), children);
    }

    /** Returns the report of an agent (level -1), a group or a level-1 unit. */
    private ElectedStart.Child child(int level, int number) {
        int live = firstAgent(level, number + 1) - firstAgent(level, number);
        return switch (level) {
            case -1 -> new ElectedStart.Child(population.id(number), live, 0);
            case 0 -> new ElectedStart.Child(id(0, number), live, 1);
            default -> new ElectedStart.Child(id(1, number), live, firstGroup(number + 1) - firstGroup(number));
        };
    }

    private int firstAgent(int level, int number) {
        return level < 0 ? number : first(level == 0 ? number : firstGroup(number));
    }

    /** Puts an agent that has not started into its group, and into the units above the groups that it leads. */
    void enterElected(Agent agent, int index, long nowNanos) {
        int group = groupOf(index);
        ElectedStart own = outcomes.get(0).get(group);
        List<ElectedStart> levels = List.of(own);
        if (zones > 0 && index == first(group)) {
            int zone = zoneOf(group);
            ElectedStart unit = outcomes.get(1).get(zone);
            boolean leadsUnit = zones > 1 && group == firstGroup(zone);
            levels = leadsUnit ? List.of(own, unit, outcomes.get(2).getFirst()) : List.of(own, unit);
        }
        ((Hierarchy) agent.extension()).enterElected(nowNanos, levels);
    }

    /** Returns the seeds of all agents, which are spread over the tree. */
    static List<Integer> seedsAmong(int agents) {
        return IntStream.range(0, SEEDS)
                .mapToObj(seed -> (int) ((seed + 0.5) * agents / SEEDS))
                .toList();
    }

    private int starters() {
        return settings.spread().starters();
    }

    private Contact contact(int index) {
        return new Contact(population.id(index), population.currentAddress(index));
    }

    private long id(int level, int number) {
        return SplitMix64.mix(population.id(0), level, number);
    }

    private int first(int group) {
        return layout.first(group);
    }

    private int firstGroup(int zone) {
        return layout.firstGroup(zone);
    }

    private int groupOf(int index) {
        int group = (int) ((long) index * groups / agents);
        while (index >= first(group + 1)) {
            group++;
        }
        return group;
    }

    /** Returns the seeds that all agents are configured with. They are spread over the zones, as an operator's are. */
    SeedList seeds() {
        return seeds;
    }

    /** Returns the members of an agent's group. */
    Roster roster(int index) {
        return rosters.get(groupOf(index));
    }

    /** Returns an agent's initial view of the tree. */
    KnownTree view(int index) {
        int group = groupOf(index);
        List<KnownTree> known = views.get(group);
        int rank = rank(index - first(group), group);
        return known.get(Math.min(rank, known.size() - 1));
    }

    private int rank(int number, int group) {
        if (number >= settings.spread().copies()) {
            return 0;
        }
        // a group's other nodes replicate their leader's directories once it is elected
        boolean replicates = number == 0 || elected;
        return zones > 0 && replicates && group - firstGroup(zoneOf(group)) < starters() ? 2 : 1;
    }

    private int zoneOf(int group) {
        int zone = (int) ((long) group * zones / groups);
        while (group >= firstGroup(zone + 1)) {
            zone++;
        }
        return zone;
    }
}
