package io.murmur.sim.engine;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.group.ElectionStore;
import io.murmur.hierarchical.group.HierarchySettings;
import io.murmur.hierarchical.group.ValueInterner;
import io.murmur.hierarchical.tree.Contact;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.Directory;
import io.murmur.hierarchical.tree.KnownTree;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Roster;
import java.util.ArrayList;
import java.util.List;

/**
 * A tree of groups that is already formed. Consecutive agents share a group, and consecutive groups share a unit. The
 * first agent or group of each is its leader. Agents with the same view share one object.
 */
final class FormedTree {
    private final Population population;
    private final HierarchySettings settings;
    private final ValueInterner sharing;
    private final GroupLayout layout;
    private final int agents;
    private final int groups;
    private final int zones;
    private final List<Roster> rosters = new ArrayList<>();
    private final List<List<KnownTree>> views = new ArrayList<>();

    FormedTree(Population population, HierarchySettings settings, ValueInterner sharing, GroupLayout layout) {
        this.population = population;
        this.settings = settings;
        this.sharing = sharing;
        this.layout = layout;
        this.agents = layout.agents();
        this.groups = layout.groups();
        this.zones = layout.zones();
        List<List<Descriptor>> byZone = new ArrayList<>();
        List<Descriptor> units = new ArrayList<>();
        for (int zone = 0; zone < zones; zone++) {
            List<Descriptor> inZone = new ArrayList<>();
            for (int group = firstGroup(zone); group < firstGroup(zone + 1); group++) {
                inZone.add(group(group));
            }
            byZone.add(inZone);
            units.add(zone(zone));
        }
        if (zones == 0) {
            addViews(0, List.of(group(0)), List.of());
        }
        Directory top = Directory.of(id(2, 0), 2, units);
        for (int zone = 0; zone < zones; zone++) {
            Directory directory = Directory.of(id(1, zone), 1, byZone.get(zone));
            List<Directory> directories = zones > 1 ? List.of(directory, top) : List.of(directory);
            for (int i = 0; i < byZone.get(zone).size(); i++) {
                List<Descriptor> chain =
                        new ArrayList<>(List.of(byZone.get(zone).get(i), units.get(zone)));
                if (zones > 1) {
                    chain.add(top());
                }
                addViews(firstGroup(zone) + i, chain, directories);
            }
        }
    }

    /**
     * Builds the views of a group's agents. Members know their group and the units above it. Leaders and deputies also
     * know the other groups of their unit, and a unit's nodes know its sibling units.
     */
    private void addViews(int group, List<Descriptor> chain, List<Directory> directories) {
        List<KnownTree> known = new ArrayList<>();
        known.add(new KnownTree(chain, List.of()));
        for (int levels = 1; levels <= directories.size(); levels++) {
            known.add(new KnownTree(chain, directories.subList(0, levels)));
        }
        views.add(known);
        rosters.add(population.roster(first(group), first(group + 1)));
    }

    private Descriptor group(int group) {
        List<Contact> nodes = new ArrayList<>();
        int copies = settings.spread().copies();
        for (int index = first(group); index < first(group + 1) && nodes.size() < copies; index++) {
            nodes.add(contact(index));
        }
        return new Descriptor(id(0, group), 0, 1, 1, nodes);
    }

    private Descriptor zone(int zone) {
        List<Contact> nodes = new ArrayList<>();
        for (int group = firstGroup(zone); group < firstGroup(zone + 1) && nodes.size() < starters(); group++) {
            nodes.add(contact(first(group)));
        }
        return new Descriptor(id(1, zone), 1, 1, 1, nodes);
    }

    private Descriptor top() {
        List<Contact> nodes = new ArrayList<>();
        for (int zone = 0; zone < zones && nodes.size() < starters(); zone++) {
            nodes.add(contact(first(firstGroup(zone))));
        }
        return new Descriptor(id(2, 0), 2, 1, 1, nodes);
    }

    private int starters() {
        return settings.spread().starters();
    }

    private Contact contact(int index) {
        return new Contact(population.id(index), Population.address(index));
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

    /** Returns the members of an agent's group. */
    Roster roster(int index) {
        return rosters.get(groupOf(index));
    }

    /** Returns an agent's hierarchy extension, backed by {@code store}. */
    Extension.Factory of(int index, ElectionStore store) {
        int group = groupOf(index);
        List<KnownTree> known = views.get(group);
        int rank = rank(index - first(group), group);
        KnownTree view = known.get(Math.min(rank, known.size() - 1));
        return local -> new Hierarchy(local, settings, view, store, sharing);
    }

    private int rank(int number, int group) {
        if (number >= settings.spread().copies()) {
            return 0;
        }
        int zone = zones == 0 ? 0 : (int) ((long) group * zones / groups);
        while (zones > 0 && group >= firstGroup(zone + 1)) {
            zone++;
        }
        boolean representsUnit = zones > 0 && number == 0 && group - firstGroup(zone) < starters();
        return representsUnit ? 2 : 1;
    }
}
