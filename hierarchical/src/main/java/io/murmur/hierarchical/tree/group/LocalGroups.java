package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.model.MissingGroup;
import io.murmur.hierarchical.tree.model.SavedTree;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * This agent's memberships by level. Level 0 is its group of agents. A group's leader is also
 * a member of the parent unit, and so on up the tree.
 *
 * <p>Every change of membership goes through this class: {@link #enter} and {@link #join} are the only ways into a
 * level-0 group, and {@link #leave} is the only way out.
 */
public final class LocalGroups extends TreeKnowledge {
    private static final LocalGroup[] NONE = {};

    private LocalGroup[] memberships = NONE;
    private @Nullable AddressBook addresses;
    private @Nullable Absences absences;
    private @Nullable TieBreakers seats;
    private @Nullable LeaderChecks leaderChecks;
    private boolean expedited;

    /** The live members of the latest roster that was read. */
    private @Nullable LiveMembers live;

    /**
     * Creates the memberships of an agent that has not started.
     *
     * @param tree the initial view of the tree, or {@link KnownTree#NONE}
     */
    public LocalGroups(
            MutableContext local,
            HierarchySettings settings,
            ElectionStore store,
            ValueInterner interner,
            KnownTree tree) {
        super(local, settings, store, interner, tree);
    }

    /** Returns whether a lost group, or an unaccounted member of a former one, may still return. */
    public boolean hasMissing() {
        return hasLostGroups() || isAccounting();
    }

    /** Returns whether this agent knows of agents that its tree may list nowhere, not even as dead or lost. */
    public boolean isAccounting() {
        return absences != null && absences.isAccounting();
    }

    @Override
    @Nullable
    Descriptor pendingUnit(int level) {
        return absences == null ? null : absences.former().toSave().unit(level);
    }

    /** See {@link FormerView#rechecks}. */
    public boolean rechecksDead() {
        return absences != null && absences.former().rechecks();
    }

    /** Accounts for what has dropped out of this agent's view. Runs once per report interval. */
    public void account(int reach) {
        if (absences != null) {
            absences.account(reach);
        }
    }

    /** Returns what the host must save for {@link ElectionStore#tree}. */
    public SavedTree saved() {
        return absences == null ? new SavedTree(tree(), List.of()) : absences.saved();
    }

    public boolean hasLostGroups() {
        LostGroups losses = losses();
        return losses != null && losses.count() > 0;
    }

    /**
     * Returns the number of lost groups and units that are known at a level of the chain. Ask the leader or a node of
     * that unit. The sum over all units counts a group twice in the first seconds after its loss.
     */
    public int missing(int level) {
        return (knowsNoLoss() ? 0 : absences().missing(level)) + (mayBeDetached() ? 1 : 0);
    }

    /** Returns the lost groups and units of the whole swarm, oldest first. */
    public List<MissingGroup> lost() {
        LostGroups losses = losses();
        return losses == null ? List.of() : losses.lost();
    }

    private boolean knowsNoLoss() {
        return losses() == null
                && tree().directories().stream().allMatch(each -> each.absent().isEmpty());
    }

    /** Returns the replica of the swarm's lost groups, or null if no group was ever lost. */
    public @Nullable LostGroups losses() {
        return absences == null ? null : absences.lossesOrNull();
    }

    public Absences absences() {
        if (absences == null) {
            absences = new Absences(local, this, settings.formation());
        }
        return absences;
    }

    public LeaderChecks leaderChecks() {
        if (leaderChecks == null) {
            leaderChecks = new LeaderChecks(local, settings.formation().reportNanos());
        }
        return leaderChecks;
    }

    /** Returns the claims that a response confirms. */
    public List<LeaderChecks.Claim> onResponse(TreeMessage.GroupResponse response, long from) {
        return leaderChecks == null ? List.of() : leaderChecks.receive(response, from);
    }

    private @Nullable ProvenMembers proven() {
        return memberships.length == 0 ? null : memberships[0].proven();
    }

    /** Records that an agent has declared itself a member of a group. */
    public void heardFrom(long agent, long group) {
        ProvenMembers proven = proven();
        if (proven != null && group == local.group() && proven.add(agent) && isEphemeral(0, agent)) {
            updateMembers(memberships[0]);
            memberships[0].election().welcome(local.nowNanos(), agent);
        }
    }

    /** Returns whether a live member of the roster counts. If senders are proven, a leader excludes invented ones. */
    public boolean counts(long member) {
        ProvenMembers proven = proven();
        return proven == null || proven.contains(member);
    }

    /** Returns the number of live members of the level-0 group that {@linkplain #counts count}. */
    public int countedSize() {
        ProvenMembers proven = proven();
        return proven == null ? size(0) : proven.size();
    }

    public TieBreakers seats() {
        if (seats == null) {
            seats = new TieBreakers(local, this, settings.formation());
        }
        return seats;
    }

    /** Returns the agent's membership at a level, or null. */
    public @Nullable LocalGroup at(int level) {
        return level >= 0 && level < memberships.length ? memberships[level] : null;
    }

    /** Returns the agent's membership of a group, or null. */
    public @Nullable LocalGroup of(long group) {
        for (LocalGroup membership : memberships) {
            if (membership.group() == group) {
                return membership;
            }
        }
        return null;
    }

    /** Returns the agent's membership of a group, or its seat in a unit, or null. */
    public @Nullable LocalGroup electing(long group) {
        LocalGroup membership = of(group);
        return membership != null || seats == null ? membership : seats.find(group);
    }

    /** Returns the seats that the agent holds. */
    public List<LocalGroup> heldSeats() {
        return seats == null ? List.of() : seats.memberships();
    }

    Ids seatHolders(long unit) {
        return seats == null ? Ids.NONE : seats.holders(unit);
    }

    /** Returns whether the agent is a member of a unit, or may hold a seat in one. */
    public boolean isInUnit() {
        return memberships.length > 1 || seats != null;
    }

    /** Returns the highest level at which the agent is a member, or -1. */
    public int highest() {
        return memberships.length - 1;
    }

    /** Returns whether this agent leads at any level, with or without a lease. */
    public boolean leadsAny() {
        return Arrays.stream(memberships).anyMatch(LocalGroup::leads);
    }

    /** Returns the groups in which this agent holds the leader lease at {@code nowNanos}. */
    public List<Long> led(long nowNanos) {
        List<Long> led = List.of();
        for (LocalGroup membership : memberships) {
            if (membership.election().holdsLease(nowNanos)) {
                led = led.isEmpty() ? new ArrayList<>() : led;
                led.add(membership.group());
            }
        }
        return led;
    }

    /**
     * Returns the highest group that this agent leads, if it is the top of the tree or its parent unit has been
     * leaderless for {@code orphanNanos}. Otherwise returns null.
     */
    public @Nullable LocalGroup top(long orphanNanos) {
        LocalGroup led = null;
        for (int level = 0; level < memberships.length && memberships[level].leads(); level++) {
            led = memberships[level];
        }
        LocalGroup above = led == null ? null : at(led.level() + 1);
        boolean orphaned = above != null && above.isOrphaned(orphanNanos);
        return led != null && (orphaned || tree().top() == led.level()) ? led : null;
    }

    /**
     * Enters a level-0 group. From then on every datagram carries the group's id, and the agent takes part in its
     * election.
     *
     * @param members the initial roster, which includes this agent
     * @param replaced the group whose split created this one, or 0
     * @param configuration the election's initial configuration, unless the agent has been a member before
     */
    public void enter(long group, Roster members, long replaced, Configuration configuration) {
        local.changeGroup(group, members);
        addMembership(0, group, replaced, configuration);
    }

    /** Enters a level-0 group with the current roster, knowing only the group's id. */
    public void join(long group, Configuration configuration) {
        tree(KnownTree.NONE.with(new Descriptor(group, 0, 0, 0, List.of())));
        markUnconfirmed(configuration.members().size() == 0);
        enter(group, local.roster(), 0, configuration);
        local.observe(new TreeEvent.Regrouped(0, 0, group));
    }

    /** Continues the level-0 group alone, under a new id and in its next term; see {@link Renewal}. */
    public void renew() {
        long term = memberships[0].election().term();
        long group = Renewal.nextId(local.group(), local.random().nextLong() ^ local.wallMillis());
        leave();
        join(group, Configuration.founding(Ids.of(local.id()), local.id()));
        markUnconfirmed(true);
        memberships[0].election().raiseTerm(local.nowNanos(), term + 1);
        new KnownTerm(local, this).onRenewed();
    }

    /**
     * Leaves the level-0 group and all units, and resets the roster to this agent alone. Increments the incarnation, so
     * that the agent's claim in its next group overrides stale claims from this one.
     */
    public void leave() {
        onLeavingGroup();
        absences().former().onLeaving();
        leaveUnits(1);
        Arrays.asList(memberships).forEach(this::remember);
        memberships = NONE;
        store.group(0);
        Member self = local.self();
        local.changeGroup(0, Roster.of(List.of(self.aliveAfter(self.incarnation()))));
    }

    /** Enters a unit, replacing any membership at that level. */
    public void enterUnit(int level, long unit, long replaced, Configuration configuration) {
        addMembership(level, unit, replaced, configuration);
    }

    /** Starts an election from the hard state that this agent has for the group, if any. */
    LocalGroup open(int level, long group, long replaced, Configuration configuration) {
        LocalGroup before = of(group);
        HardState kept = before != null ? before.election().hardState() : remembered(group);
        HardState state = kept == null ? store.load(group, intern(configuration)) : kept;
        if (kept == null
                && Renewal.votesAlone(state.configuration(), local.id())
                && !state.configuration().equals(configuration)) {
            state = Renewal.withoutOwnQuorum(state, local, level);
        }
        return new LocalGroup(level, group, replaced, state, local, this, settings.election(), settings.priority());
    }

    private void addMembership(int level, long group, long replaced, Configuration configuration) {
        LocalGroup seat = seats == null ? null : seats.promote(group);
        LocalGroup membership = seat == null ? open(level, group, replaced, configuration) : seat;
        if (level < memberships.length) {
            remember(memberships[level]);
            memberships[level] = membership;
        } else {
            memberships = Arrays.copyOf(memberships, memberships.length + 1);
            memberships[highest()] = membership;
        }
        if (level == 0) {
            store.group(group);
        }
        updateMembers(membership); // an election rejects messages from unknown members
    }

    /** Founds a unit above the highest group that the agent leads, with the agent as its only member. */
    public void foundAbove(Descriptor unit) {
        tree(tree().upTo(unit.level() - 1).with(unit).with(Directory.empty(unit.group(), unit.level())));
        enterUnit(unit.level(), unit.group(), 0, Configuration.founding(Ids.of(local.id())));
        new KnownTerm(local, this).raise(memberships[unit.level()]);
    }

    /** Dissolves the top unit, which this agent leads, and makes its only group the top. */
    public void dropTop() {
        LocalGroup top = memberships[tree().top()];
        assert top.holdsLease() : "drops a level without a lease";
        assert top.level() > 0 && size(top.level()) <= 1 : "drops a group, or a unit of several";
        local.observe(new TopEvent.LevelDropped(top.level(), top.group()));
        absences().dissolved(top.group());
        dropFrom(top.level());
        new KnownTerm(local, this).raise(memberships[top.level() - 1]);
    }

    /** Leaves the units at {@code level} and above, and makes the group below them the top of the tree. */
    public void dropFrom(int level) {
        leaveUnits(level);
        tree(tree().upTo(level - 1));
    }

    /** Immediately leaves the units at {@code level} and above, transferring leadership where it leads. */
    public void leaveUnits(int level) {
        while (memberships.length > level) {
            LocalGroup membership = removeHighest();
            membership.election().leave(local.nowNanos());
            remember(membership);
        }
    }

    /**
     * Retires from the units at {@code level} and above. The agent keeps voting until a configuration excludes it; in a
     * unit of two, the other member could not form a quorum alone. Nor could any unit survive a change of all its
     * groups' leaders at once.
     */
    public void retire(int level) {
        for (int at = level; at < memberships.length; at++) {
            memberships[at].retire();
        }
        while (memberships.length > level && isDone(memberships[highest()])) {
            leaveUnits(highest());
        }
    }

    private LocalGroup removeHighest() {
        LocalGroup membership = memberships[highest()];
        memberships = Arrays.copyOf(memberships, highest());
        return membership;
    }

    /** Retired voters could elect each other for ever in a unit that their groups have abandoned. */
    private boolean isDone(LocalGroup membership) {
        Descriptor unit = tree().unit(membership.level());
        boolean abandoned = unit == null || unit.group() != membership.group();
        FormationSettings formation = settings.formation();
        return !membership.election().votes()
                || (abandoned && membership.leads())
                || membership.leaderlessNanos() > (abandoned ? formation.vanishedNanos() : formation.giveUpNanos());
    }

    /** Retains the hard state, so that an agent that returns to a group cannot vote twice in a term. */
    void remember(LocalGroup membership) {
        former().leave(
                        membership.group(),
                        membership.election().hardState(),
                        membership.election().leader());
    }

    /** Returns the hard state of this agent's current and former elections, by group. */
    public Map<Long, HardState> hardStates() {
        Map<Long, HardState> kept = formerHardStates();
        for (LocalGroup membership : memberships) {
            kept.put(membership.group(), membership.election().hardState());
        }
        heldSeats().forEach(seat -> kept.put(seat.group(), seat.election().hardState()));
        return kept;
    }

    /** Passes the observed membership to every election. */
    public void updateMembers() {
        for (LocalGroup membership : memberships) {
            updateMembers(membership);
        }
        if (seats != null) {
            seats.tick();
        }
    }

    /** Passes the observed membership to one election. */
    public void updateMembers(LocalGroup membership) {
        Ids members = members(membership.level());
        if (membership.level() > 0) {
            Ids holders = seatHolders(membership.group());
            members = GroupMembers.withSeats(
                    members, membership, tree(), holders, membership.isNewLeader(settings.formation()));
        }
        if (members.size() > 0) {
            membership.members(members);
        }
    }

    /** Returns the observed members at a level that may vote. */
    public Ids members(int level) {
        LocalGroup membership = at(level);
        return level == 0
                ? liveMembers()
                : intern(new EphemeralMembers(local, this, level)
                        .voters(GroupMembers.ofUnit(
                                level,
                                local.id(),
                                tree(),
                                membership,
                                membership != null && membership.isNewLeader(settings.formation()))));
    }

    /** Returns whether a member at a level is ephemeral. */
    public boolean isEphemeral(int level, long member) {
        return new EphemeralMembers(local, this, level).contains(member);
    }

    /** Returns the number of groups of a unit whose leaders may vote. */
    public int votingGroups(int level) {
        Directory directory = tree().directory(level);
        return directory == null ? 0 : directory.voters();
    }

    private Ids liveMembers() {
        ProvenMembers proven = proven();
        if (proven != null) {
            return proven.ids();
        }
        if (live == null || !live.isOf(local.roster())) {
            live = intern(new LiveMembers(local.roster()));
        }
        return live.ids(this);
    }

    /** Returns the number of live members that this agent observes at a level. */
    public int size(int level) {
        Directory directory = tree().directory(level);
        return level == 0 ? local.roster().live() : directory == null ? 0 : directory.size();
    }

    /** Returns whether every group in which this agent votes has a leader. */
    public boolean areLed() {
        for (LocalGroup membership : memberships) {
            if (!membership.isLed() && membership.election().votes()) {
                return false;
            }
        }
        return true;
    }

    /** Delivers an election message. Returns false if the agent is not a member of its group. */
    public boolean receive(long from, ElectionMessage message) {
        LocalGroup membership = electing(message.group());
        if (membership == null) {
            return false;
        }
        if (membership.level() == 0 && !membership.isLed()) {
            // a new member's roster is still growing, and its first heartbeat must be accepted
            updateMembers(membership);
        }
        membership.election().receive(local.nowNanos(), from, message);
        return true;
    }

    /** Handles a timer of the elections at a level. */
    public void fire(int level, long token) {
        LocalGroup membership = at(level);
        if (membership != null) {
            if (membership.leads()) {
                updateMembers(membership);
                if (size(level) > settings.formation().groupMax()) {
                    expedite();
                }
            }
            membership.fire(token);
            ProvenMembers proven = membership.proven();
            if (proven != null) {
                proven.request();
            }
        }
        if (seats != null) {
            seats.fire(level, token);
        }
    }

    /**
     * Runs the leader's duties and the report ahead of the next tick. A split takes several such steps, and a growing
     * tree would otherwise split again before it has listed the halves.
     */
    public void expedite() {
        if (!expedited) {
            expedited = true;
            local.schedule(settings.intervalNanos() / 2, Timer.token(TimerKinds.EXPEDITED, 0));
        }
    }

    /** Records that the timer of {@link #expedite} has fired. */
    public void onExpedited() {
        expedited = false;
    }

    public AddressBook addresses() {
        if (addresses == null) {
            addresses = new AddressBook(local, this);
        }
        return addresses;
    }

    /** Returns the address of a member of the group at a level, or null if it is unknown. */
    public @Nullable Address addressOf(int level, long id) {
        if (level > 0) {
            return addresses().find(level, id);
        }
        Member peer = local.roster().find(id);
        return peer == null ? null : peer.address();
    }

    boolean needsRelayed(int level, Configuration voters) {
        long relayed = Arrays.stream(voters.members().toArray())
                .filter(voter -> {
                    Address address = addressOf(level, voter);
                    return address != null && address.isRelayed();
                })
                .count();
        return relayed > 0 && voters.members().size() - relayed <= voters.quorum();
    }

    /** Returns this agent's id and advertised address. */
    public Contact self() {
        return new Contact(local.id(), local.self().address());
    }
}
