package io.murmur.hierarchical.group;

import io.murmur.hierarchical.election.Configuration;
import io.murmur.hierarchical.election.HardState;
import io.murmur.hierarchical.tree.Contact;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.Directory;
import io.murmur.hierarchical.tree.KnownTree;
import io.murmur.hierarchical.wire.ElectionMessage;
import io.murmur.hierarchical.wire.Ids;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The groups that this agent is a member of, by level, and what it knows of the tree. At level 0 that is its group of
 * agents. An agent that leads its group is also a member of the unit above, whose members are the leaders of groups;
 * and so on up the tree.
 *
 * <p>All changes of membership go through this class: {@link #enter} and {@link #join} are the only ways into a group
 * of agents, {@link #leave} is the only way out.
 */
public final class LocalGroups implements Supplier<KnownTree>, ValueInterner {
    private final AgentContext local;
    private final HierarchySettings settings;
    private final ElectionStore store;
    private final ValueInterner interner;
    private final AddressBook addresses;
    private List<LocalGroup> memberships = List.of();
    /** Null until the agent leaves or gives up a group. */
    private @Nullable FormerGroups former;

    private KnownTree tree;
    private final boolean anew;

    /** The live members of the group of agents, as {@link #counted} has them. */
    private Ids mates = Ids.NONE;

    private @Nullable Roster counted;

    /**
     * The groups of an agent that has not started.
     *
     * @param tree what it knows of the tree from the start, or {@link KnownTree#NONE}
     */
    public LocalGroups(
            AgentContext local,
            HierarchySettings settings,
            ElectionStore store,
            ValueInterner interner,
            KnownTree tree) {
        this.local = local;
        this.settings = settings;
        this.store = store;
        this.interner = interner;
        this.tree = tree;
        this.anew = tree.unit(0) != null;
        this.addresses = new AddressBook(local, this);
    }

    // --- what it knows of the tree ---------------------------------------------------------------------------------

    /** Returns what the agent knows of the tree. */
    public KnownTree tree() {
        return tree;
    }

    /** Does what {@link #tree()} does, for classes that know a supplier only. */
    @Override
    public KnownTree get() {
        return tree;
    }

    /** Returns whether the agent was started with a place in a tree. All agents of that tree then start together. */
    public boolean isAnew() {
        return anew;
    }

    /** Replaces what the agent knows of the tree, and remembers the units that it leaves. */
    @SuppressWarnings("ReferenceEquality") // an unchanged tree is interned already, and need not be looked up again
    public void tree(KnownTree next) {
        if (next != tree) {
            rememberUnits(next);
            tree = interner.shared(next);
        }
    }

    private void rememberUnits(KnownTree next) {
        for (int level = 1; level <= tree.top(); level++) {
            Descriptor unit = tree.unit(level);
            Descriptor now = next.unit(level);
            if (unit != null && (now == null || now.group() != unit.group())) {
                former().leaveUnit(unit);
            }
        }
    }

    /** Returns the nodes of the last units that this agent was below, as it knew them. */
    public List<Contact> formerNodes() {
        return former == null ? List.of() : former.nodes();
    }

    /** Returns a value that equals the given one, and that other agents of this host hold as well. */
    @Override
    public <T> T shared(T value) {
        return interner.shared(value);
    }

    /** Remembers that a group or unit was given up. Its agents may come back. */
    public void miss(long group) {
        former().miss(group, local.nowMillis());
    }

    /** Returns whether a group that was given up may still come back. */
    public boolean misses() {
        return former != null
                && former.misses(local.nowMillis() - settings.formation().forgetMillis(), tree);
    }

    private FormerGroups former() {
        if (former == null) {
            former = new FormerGroups();
        }
        return former;
    }

    // --- the groups it is a member of ------------------------------------------------------------------------------

    /** Returns the agent's part in its group at a level, or null if it has none there. */
    public @Nullable LocalGroup at(int level) {
        return level >= 0 && level < memberships.size() ? memberships.get(level) : null;
    }

    /** Returns the agent's part in a group, or null if it is no member. */
    public @Nullable LocalGroup of(long group) {
        for (LocalGroup membership : memberships) {
            if (membership.group() == group) {
                return membership;
            }
        }
        return null;
    }

    /** Returns the highest level at which the agent is a member of a group, or -1. */
    public int highest() {
        return memberships.size() - 1;
    }

    /** Returns the groups that this agent may act as leader of at a moment. */
    public List<Long> led(long nowNanos) {
        List<Long> led = new ArrayList<>(0);
        for (LocalGroup membership : memberships) {
            if (membership.election().acts(nowNanos)) {
                led.add(membership.group());
            }
        }
        return led;
    }

    /**
     * Returns the highest group that this agent leads, if nobody leads above it: it is the top of the tree, or the unit
     * above has had no leader for {@code orphanNanos}. Otherwise null.
     */
    public @Nullable LocalGroup top(long orphanNanos) {
        LocalGroup led = null;
        for (int level = 0; level < memberships.size() && memberships.get(level).leads(); level++) {
            led = memberships.get(level);
        }
        LocalGroup above = led == null ? null : at(led.level() + 1);
        boolean adrift = above != null && above.isAdrift(orphanNanos);
        return led != null && (adrift || tree.top() == led.level()) ? led : null;
    }

    // --- coming and going ------------------------------------------------------------------------------------------

    /**
     * Becomes a member of a group of agents. From now on every datagram names the group, and the agent takes part in
     * electing its leader.
     *
     * @param members what is believed of the group's members; the agent is one of them
     * @param replaced the group that was split to become this one, or 0
     * @param configuration what the election begins with if the agent was never a member before
     */
    public void enter(long group, Roster members, long replaced, Configuration configuration) {
        local.changeGroup(group, members);
        takePart(0, group, replaced, configuration);
    }

    /** Enters a group of agents of which nothing is known but the id, and the members that are in the roster. */
    public void join(long group, Configuration configuration) {
        tree(KnownTree.NONE.with(new Descriptor(group, 0, 0, 0, List.of())));
        enter(group, local.roster(), 0, configuration);
        local.observe(new TreeEvent.Regrouped(0, 0, group));
    }

    /**
     * Leaves the group of agents, and every unit above it. The agent then knows only itself. It raises its incarnation,
     * so that its next group believes its own word and not what members of this one still say of it.
     */
    public void leave() {
        leaveUnits(1);
        memberships.forEach(this::remember);
        memberships = List.of();
        store.group(0);
        Member self = local.self();
        local.changeGroup(0, Roster.of(List.of(self.with(Member.following(self.incarnation()), Status.ALIVE))));
    }

    /** Becomes a member of a unit, instead of the one that the agent was a member of at that level. */
    public void enterUnit(int level, long unit, long replaced, Configuration configuration) {
        takePart(level, unit, replaced, configuration);
    }

    private void takePart(int level, long group, long replaced, Configuration configuration) {
        LocalGroup before = at(level);
        HardState kept =
                before != null && before.group() == group ? before.election().kept() : remembered(group);
        LocalGroup membership = new LocalGroup(
                level,
                group,
                replaced,
                kept == null ? store.kept(group, interner.shared(configuration)) : kept,
                local,
                this,
                settings.election(),
                settings.priority());
        List<LocalGroup> next = new ArrayList<>(memberships);
        if (level < next.size()) {
            remember(next.set(level, membership));
        } else {
            next.add(membership);
        }
        memberships = List.copyOf(next);
        if (level == 0) {
            store.group(group);
        }
        tellMembers(membership); // an election refuses messages of agents that it does not know as members
    }

    /** Founds a unit above the highest group that the agent leads, as its only member. */
    public void foundAbove(Descriptor unit) {
        tree(tree.upTo(unit.level() - 1).with(unit).with(Directory.empty(unit.group(), unit.level())));
        enterUnit(unit.level(), unit.group(), 0, Configuration.founding(Ids.of(local.id())));
    }

    /** Leaves the units from a level on at once. Where the agent leads, it hands over. */
    public void leaveUnits(int level) {
        while (memberships.size() > level) {
            LocalGroup membership = removeHighest();
            membership.election().leave(local.nowNanos());
            remember(membership);
        }
    }

    /**
     * Retires from the units from a level on. The agent keeps voting there until the others have agreed on a
     * configuration without it: in a unit of two, the other one could not decide anything alone.
     *
     * @param patienceNanos the agent also leaves a unit that has had no leader for so long
     */
    public void retire(int level, long patienceNanos) {
        for (int at = level; at < memberships.size(); at++) {
            memberships.get(at).retire();
        }
        while (memberships.size() > level && isDone(memberships.getLast(), patienceNanos)) {
            remember(removeHighest());
        }
    }

    private LocalGroup removeHighest() {
        LocalGroup membership = memberships.getLast();
        memberships = List.copyOf(memberships.subList(0, memberships.size() - 1));
        return membership;
    }

    private boolean isDone(LocalGroup membership, long patienceNanos) {
        return !membership.election().configuration().contains(local.id())
                || membership.leaderlessNanos() > patienceNanos;
    }

    /** Remembers the election's hard state: an agent that comes back to a group must not vote twice in one term. */
    private void remember(LocalGroup membership) {
        former().leave(
                        membership.group(),
                        membership.election().kept(),
                        membership.election().leader());
    }

    private @Nullable HardState remembered(long group) {
        return former == null ? null : former.kept(group);
    }

    /** Returns the hard state of the elections that this agent takes or took part in, by group. */
    public Map<Long, HardState> kept() {
        Map<Long, HardState> kept = former == null ? new LinkedHashMap<>() : former.kept();
        memberships.forEach(
                membership -> kept.put(membership.group(), membership.election().kept()));
        return kept;
    }

    /** Returns whether an agent led a group that this agent was a member of, or had a vote in it. */
    public boolean decided(long group, long agent) {
        return former != null && former.decided(group, agent);
    }

    // --- their members ---------------------------------------------------------------------------------------------

    /** Tells each election which members this agent sees in its group. */
    public void tellMembers() {
        memberships.forEach(this::tellMembers);
    }

    /** Tells one election which members this agent sees in its group. */
    public void tellMembers(LocalGroup membership) {
        Ids members = members(membership.level());
        if (members.size() > 0) {
            membership.election().members(local.nowNanos(), members);
        }
    }

    /** Returns the members of the group at a level as far as this agent sees them, itself included. */
    public Ids members(int level) {
        LocalGroup membership = at(level);
        boolean isNew = membership != null
                && membership.leadsSinceLess(settings.formation().vanishedNanos());
        return level == 0 ? mates() : interner.shared(GroupMembers.ofUnit(level, local.id(), tree, membership, isNew));
    }

    @SuppressWarnings("ReferenceEquality") // a roster never changes
    private Ids mates() {
        Roster roster = local.roster();
        if (roster != counted) {
            mates = interner.shared(GroupMembers.ofGroup(roster));
            counted = roster;
        }
        return mates;
    }

    /** Returns how many live members the group at a level has, as far as this agent sees. */
    public int size(int level) {
        Directory directory = tree.directory(level);
        return level == 0 ? local.roster().live() : directory == null ? 0 : directory.size();
    }

    /** Returns whether each group has a leader, or does without this agent's vote. */
    public boolean areLed() {
        for (LocalGroup membership : memberships) {
            if (!membership.isLed() && membership.election().votes()) {
                return false;
            }
        }
        return true;
    }

    /** Takes an election message. Returns false if the agent is no member of the group that it is about. */
    public boolean receive(long from, ElectionMessage message) {
        LocalGroup membership = of(message.group());
        if (membership == null) {
            return false;
        }
        if (membership.level() == 0 && !membership.isLed()) {
            // a new member's roster grows with each datagram, and the first heartbeat must count
            tellMembers(membership);
        }
        membership.election().receive(local.nowNanos(), from, message);
        return true;
    }

    // --- what its groups have in common ----------------------------------------------------------------------------

    /** Returns where the host keeps the hard state of elections. */
    public ElectionStore store() {
        return store;
    }

    /** Returns the addresses of other agents. */
    public AddressBook addresses() {
        return addresses;
    }

    /** Returns this agent as others reach it. */
    public Contact self() {
        return new Contact(local.id(), local.self().address());
    }
}
