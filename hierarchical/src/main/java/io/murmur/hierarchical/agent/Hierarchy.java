package io.murmur.hierarchical.agent;

import io.murmur.hierarchical.TimerKinds;
import io.murmur.hierarchical.bridge.FlatBridge;
import io.murmur.hierarchical.election.Configuration;
import io.murmur.hierarchical.election.HardState;
import io.murmur.hierarchical.facts.FactIndex;
import io.murmur.hierarchical.facts.FactKeeper;
import io.murmur.hierarchical.facts.Facts;
import io.murmur.hierarchical.gather.query.GatherQuery;
import io.murmur.hierarchical.group.ElectionStore;
import io.murmur.hierarchical.group.HierarchySettings;
import io.murmur.hierarchical.group.KnownTerm;
import io.murmur.hierarchical.group.LocalGroup;
import io.murmur.hierarchical.group.LocalGroups;
import io.murmur.hierarchical.group.TreeEvent;
import io.murmur.hierarchical.group.ValueInterner;
import io.murmur.hierarchical.index.ServiceIndex;
import io.murmur.hierarchical.join.GroupMoves;
import io.murmur.hierarchical.join.Startup;
import io.murmur.hierarchical.legacy.LegacyEvidence;
import io.murmur.hierarchical.merging.MergingExtension;
import io.murmur.hierarchical.reshape.LeaderDuties;
import io.murmur.hierarchical.spread.TreeDissemination;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.KnownTree;
import io.murmur.hierarchical.values.Values;
import io.murmur.hierarchical.voting.Decisions;
import io.murmur.hierarchical.wire.Family;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The protocol extension for a hierarchical swarm. Dispatches every input to the component that handles it. */
public final class Hierarchy extends MergingExtension implements LegacyAware, Decider {
    private final HierarchySettings settings;
    private final LocalGroups groups;
    private final GroupMoves moves;
    private final TreeProtocol treeProtocol;
    private final TreeDissemination dissemination;
    private final FactIndex facts;
    private final FactKeeper keeper;
    private final VotingProtocols voting;

    /** Null while no gather or lookup involves this agent. */
    private @Nullable SwarmQueries queries;
    /** Null until a large value, a replica count or an expiring key involves this agent. */
    private @Nullable Values values;
    /** Null once the agent has joined a group, or has found a leader in the group that it resumed. */
    private @Nullable Startup startup;
    /** Null if the swarm cannot have flat agents. */
    private @Nullable FlatBridge bridge;

    /**
     * Creates the extension for an agent that does not vote.
     *
     * @param tree the initial view of the tree, or {@link KnownTree#NONE}
     * @param store persists the hard state of elections
     * @param interner deduplicates equal values among the agents of one host
     */
    public Hierarchy(
            AgentContext local,
            HierarchySettings settings,
            KnownTree tree,
            ElectionStore store,
            ValueInterner interner) {
        this(local, settings, tree, store, interner, null);
    }

    /**
     * Creates the extension.
     *
     * @param decisions null if the agent takes no part in decisions
     */
    public Hierarchy(
            AgentContext local,
            HierarchySettings settings,
            KnownTree tree,
            ElectionStore store,
            ValueInterner interner,
            @Nullable Decisions decisions) {
        super(local);
        this.voting = new VotingProtocols(local, decisions);
        this.settings = settings;
        this.groups = new LocalGroups(local, settings, store, interner, tree);
        this.facts = new FactIndex(interner);
        this.keeper = new FactKeeper(local, groups);
        this.moves = new GroupMoves(local, settings, groups);
        this.treeProtocol = new TreeProtocol(local, settings, groups, moves);
        this.dissemination = new TreeDissemination(local, settings.spread(), settings.intervalNanos(), groups);
    }

    public KnownTree tree() {
        return groups.tree();
    }

    /** Returns a snapshot of the agent's position and roles in the tree. */
    public TreeView view() {
        return TreeView.of(local, groups, treeProtocol);
    }

    /**
     * Starts counting the swarm and returns the request number, or 0 if {@value SwarmCount#OPEN_MAX} requests are
     * already pending. The result is emitted under that number as {@link TreeEvent.Counted} or
     * {@link TreeEvent.CountTimedOut}, after this call returns and within a few report intervals.
     */
    public int count(long nowNanos) {
        local.now(nowNanos);
        return treeProtocol.counting().start();
    }

    /** Starts a gather. Its result is emitted as {@code GatherEvent.Completed}, possibly before this call returns. */
    public void gather(long nowNanos, long number, GatherQuery<?> query, long withinNanos) {
        queries().gather(nowNanos, number, query, withinNanos);
    }

    /** Looks a service up for some time, as {@link ServiceIndex#lookup} describes. */
    public void lookup(long nowNanos, String service, long keepNanos) {
        queries().lookup(nowNanos, service, keepNanos);
    }

    public ServiceIndex.Usage indexUsage() {
        return queries == null ? ServiceIndex.Usage.NONE : queries.usage();
    }

    private SwarmQueries queries() {
        if (queries == null) {
            queries = new SwarmQueries(local, settings, groups, facts, treeProtocol);
        }
        return queries;
    }

    /** Returns the tags, services, load and keys in this agent's state. */
    public Facts facts() {
        return facts.current(local.state());
    }

    /** Forgets a lost group throughout the swarm. Returns false if this agent does not know it as lost. */
    public boolean forgetGroup(long nowNanos, long group) {
        local.now(nowNanos);
        return treeProtocol.top().forget(group);
    }

    /** Returns the groups and units in which the agent holds the leader lease at {@code nowNanos}. */
    public List<Long> led(long nowNanos) {
        return groups.led(nowNanos);
    }

    /** Lets the agent share its swarm with flat agents that have these settings. Must precede the start. */
    public Hierarchy bridging(Settings flat) {
        bridge = new FlatBridge(local, flat, settings.formation(), groups, moves);
        return this;
    }

    /** Returns whether this agent's group has a member of release 0.1 or 0.2. */
    public boolean hasLegacyMembers() {
        return treeProtocol.legacy().hasLegacyMembers();
    }

    @Override
    public List<LegacyEvidence> legacyEvidence() {
        LegacyEvidence old = treeProtocol.legacy().evidence();
        LegacyEvidence flat = bridge == null ? null : bridge.evidence();
        return old == null && flat == null
                ? List.of()
                : Stream.concat(Stream.ofNullable(old), Stream.ofNullable(flat)).toList();
    }

    /** Returns the hard state of the agent's elections by group, as a reliable store would hold it. */
    public Map<Long, HardState> hardStates() {
        return groups.hardStates();
    }

    /** Returns the level-0 group as a reliable store would hold it, or 0. */
    public long persistedGroup() {
        LocalGroup membership = groups.at(0);
        return membership == null ? 0 : membership.group();
    }

    @Override
    public Values links() {
        if (values == null) {
            values = new Values(local, groups, settings.intervalNanos());
        }
        return values;
    }

    @Override
    public TreeDissemination dissemination() {
        return dissemination;
    }

    @Override
    public VotingProtocols voting() {
        return voting;
    }

    @Override
    public void seeds(SeedList seeds) {
        moves.seeds(seeds);
    }

    /**
     * Enters the initial tree with its leaders elected. Must be called before {@link #start}.
     *
     * @param levels the state of each group and unit of which the agent is a member, from level 0
     */
    public void enterElected(long nowNanos, List<ElectedStart> levels) {
        local.now(nowNanos);
        for (int level = 0; level < levels.size(); level++) {
            levels.get(level).enter(level, local, groups, treeProtocol);
        }
        treeProtocol.assumeWhole();
    }

    /**
     * Starts in the initial tree, in the persisted group, or without a group. An agent without a group searches for
     * one, or founds the first if it has no seeds.
     */
    @Override
    public void start() {
        local.state().forEach(Scope.SWARM, this::onPossiblePart);
        voting.start();
        treeProtocol.legacy().start();
        bridged(FlatBridge::start);
        Descriptor group = tree().unit(0);
        if (group == null) {
            startup = new Startup(local, settings, groups, moves);
            startup.start();
        } else if (groups.at(0) == null) {
            groups.enter(group.group(), local.roster(), 0, LeaderDuties.founding(group, groups.members(0)));
        }
        keeper.start();
        scheduleTick(
                (long) (local.random().nextDouble() * settings.formation().reportNanos())); // stagger the agents' ticks
    }

    @Override
    public boolean mayEnter(long group) {
        return group != 0;
    }

    @Override
    public boolean entersGroup(long group) {
        groups.join(group, Configuration.NONE);
        keeper.onJoined();
        return true;
    }

    @Override
    public boolean intercepts(DatagramReader datagram, Address from) {
        return bridge != null && bridge.receive(datagram, from);
    }

    @Override
    public boolean followsWatermarkOf(long group) {
        return bridge != null && startup != null && bridge.followsWatermarkOf(group);
    }

    private void bridged(Consumer<FlatBridge> action) {
        if (bridge != null) {
            action.accept(bridge);
        }
    }

    @Override
    public void receive(Bytes body, DatagramReader datagram, Reply reply) {
        if (body.first() != Family.GATHER
                && body.first() != Family.INDEX
                && body.first() != Family.CENSUS
                && body.first() != Family.VALUES) { // requesters would evict the addresses of unit members
            groups.addresses().put(datagram.sender(), reply.to());
        }
        switch (body.first()) {
            case Family.ELECTION -> inbox().onElectionMessage(body, datagram.sender());
            case Family.GATHER, Family.INDEX -> queries().receive(body, datagram.sender(), reply);
            case Family.VALUES -> links().receive(body, datagram.sender(), reply);
            case Family.SPREAD -> dissemination.receive(body, datagram, reply);
            case Family.TREE -> inbox().onTreeMessage(body, datagram, reply);
            case Family.LEGACY -> {
                if (!treeProtocol.legacy().receive(body, datagram, reply)) {
                    inbox().reject(datagram.sender(), TreeEvent.Reason.MALFORMED);
                }
            }
            case Family.TOP -> treeProtocol.onTopMessage(body, datagram, reply);
            case Family.DECISION, Family.COUNTERSIGNATURE, Family.CENSUS ->
                voting.receive(body, datagram.sender(), reply);
            default -> inbox().reject(datagram.sender(), TreeEvent.Reason.MALFORMED);
        }
    }

    private TreeInbox inbox() {
        return new TreeInbox(local, groups, moves, treeProtocol, startup);
    }

    @Override
    public void receivedFromOtherGroup(DatagramReader datagram, Reply reply) {
        treeProtocol.onForeignDatagram(datagram, Family.isIn(datagram), reply);
    }

    @Override
    public boolean requestsJoin(Address seed) {
        boolean seeks = local.group() == 0;
        if (seeks) {
            moves.finder().seek(seed);
            bridged(flat -> flat.probe(seed));
        }
        return seeks;
    }

    @Override
    public boolean handlesJoin(Message.Join join, DatagramReader datagram, Reply reply) {
        return inbox().handlesJoin(join, datagram, reply);
    }

    @Override
    public void fire(long token) {
        int kind = Timer.kind(token);
        switch (kind) {
            case TimerKinds.MULTICAST -> dissemination.spread(Timer.turn(token));
            case TimerKinds.ANNOUNCEMENTS -> dissemination.announce(Timer.turn(token));
            case TimerKinds.BRIDGE -> bridged(flat -> flat.fire(Timer.turn(token)));
            case TimerKinds.TICK -> tick();
            case TimerKinds.GATHER, TimerKinds.INDEX -> queries().fire(kind);
            case TimerKinds.VALUES -> links().fire(Timer.turn(token), queries().gather());
            case TimerKinds.MERGING, TimerKinds.COUNTERS -> merging().fire(token);
            case TimerKinds.ORDERS -> treeProtocol.flushOrders();
            case TimerKinds.COUNT -> treeProtocol.counting().fire(Timer.turn(token));
            case TimerKinds.OFFERS -> dissemination.requestOffered(Timer.turn(token));
            case TimerKinds.DECISIONS, TimerKinds.AGREEMENT, TimerKinds.CENSUS -> voting.fire(token);
            case TimerKinds.FAREWELL -> treeProtocol.top().sayFarewell();
            default -> groups.fire(kind - TimerKinds.ELECTION, Timer.turn(token));
        }
    }

    @Override
    public boolean accepts(Entry entry) {
        return !keeper.isForeign(entry) || hasLegacyMembers();
    }

    @Override
    public void onEntryWritten(Entry entry) {
        keeper.onWritten(entry);
    }

    @Override
    public void onEntryApplied(Entry entry) {
        onPossiblePart(entry);
        keeper.onApplied(entry);
        treeProtocol.legacy().onEntryApplied(entry);
        if (bridge != null) {
            bridge.onEntryApplied(entry);
        }
        voting.onEntry(entry);
    }

    @Override
    public void dropped(Entry entry) {
        voting.onDropped(entry);
    }

    @Override
    public void settle() {
        if (groups.highest() >= groups.tree().top()) {
            new KnownTerm(local, groups).observeElection(); // before any view can show that term
        }
        bridged(FlatBridge::settle);
        queries = queries != null && queries.settle() ? queries : null;
        voting.settle();
    }

    /** Runs once per report interval. */
    private void tick() {
        if (bridge != null) {
            bridge.tick(startup);
        }
        if (startup != null && startup.tick()) {
            startup = null;
        }
        treeProtocol.tick(dissemination.isStreaming());
        if (values != null) {
            values.tick();
        }
        boolean leadsSwarm = SwarmLeader.acts(local, groups);
        if (leadsSwarm || queries != null) {
            queries().tick(leadsSwarm);
        }
        treeProtocol.legacy().tick();
        keeper.tick(hasLegacyMembers());
        local.limiter().reserveForElection(!groups.areLed());
        scheduleTick(local.random().jittered(settings.formation().reportNanos()));
    }

    private void scheduleTick(long delayNanos) {
        local.schedule(delayNanos, Timer.token(TimerKinds.TICK, 0));
    }

    @Override
    public boolean formsGroups() {
        return true;
    }

    @Override
    public boolean allGroupsReachable() {
        return treeProtocol.isWhole() && (bridge == null || !bridge.isSwitching());
    }

    @Override
    public void leave() {
        super.leave();
        bridged(FlatBridge::leave);
        for (int level = groups.highest(); level >= 0; level--) {
            LocalGroup membership = groups.at(level);
            if (membership != null) {
                membership.election().leave(local.nowNanos());
            }
        }
        groups.heldSeats().forEach(seat -> seat.election().leave(local.nowNanos()));
        treeProtocol.top().sayFarewell();
    }

    /** Returns whether the units above have removed this agent from their configurations. */
    @Override
    public boolean mayStop() {
        return treeProtocol.top().mayStop();
    }
}
