package io.murmur.hierarchical.agent;

import io.murmur.crdt.MergingExtension;
import io.murmur.hierarchical.query.facts.FactIndex;
import io.murmur.hierarchical.query.facts.FactKeeper;
import io.murmur.hierarchical.query.facts.Facts;
import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.query.index.ServiceIndex;
import io.murmur.hierarchical.query.rollup.Rollup;
import io.murmur.hierarchical.query.values.Values;
import io.murmur.hierarchical.tree.bridge.FlatBridge;
import io.murmur.hierarchical.tree.bridge.FlatEvidence;
import io.murmur.hierarchical.tree.bridge.MarkerKey;
import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.KnownTerm;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.join.Startup;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.model.SavedTree;
import io.murmur.hierarchical.tree.reshape.LeaderDuties;
import io.murmur.hierarchical.tree.spread.TreeDissemination;
import io.murmur.hierarchical.tree.wire.RequestTrace;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.Message;
import io.murmur.voting.Decider;
import io.murmur.voting.Decisions;
import io.murmur.voting.VotingProtocols;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The protocol extension for a hierarchical swarm. Dispatches every input to the component that handles it. */
public final class Hierarchy extends MergingExtension implements Bridged, Decider {
    private final MutableContext mutable;
    private final LocalGroups groups;
    private final TreeProtocol treeProtocol;
    private final TreeDissemination dissemination;

    /** Null until the facts are read. */
    private @Nullable FactIndex facts;

    /** Null while the agent has seen no fact, and has joined no group. */
    private @Nullable FactKeeper keeper;

    /** Null unless the agent takes part in decisions or censuses. */
    private @Nullable VotingProtocols voting;

    /** Null while no gather or lookup involves this agent. */
    private @Nullable SwarmQueries queries;
    /** Null until a large value, a replica count or an expiring key involves this agent. */
    private @Nullable Values values;
    /** Null unless the host has flushed metrics. */
    private @Nullable Rollup rollup;

    /** Null once the agent has joined a group, or has found a leader in the group that it resumed. */
    private @Nullable Startup startup;
    /** The settings of flat agents; null if the swarm cannot have any. */
    private @Nullable Settings flatSettings;
    /** Null until the agent seeks a group, or meets a datagram or a marker of the flat swarm. */
    private @Nullable FlatBridge bridge;

    /**
     * Creates the extension.
     *
     * @param tree the initial view of the tree, or {@link KnownTree#NONE}
     * @param store persists the hard state of elections
     * @param interner deduplicates equal values among the agents of one host
     * @param decisions null if the agent takes no part in decisions
     */
    public Hierarchy(
            MutableContext local,
            HierarchySettings settings,
            KnownTree tree,
            ElectionStore store,
            ValueInterner interner,
            @Nullable Decisions decisions) {
        super(local);
        this.mutable = local;
        this.voting = decisions == null ? null : new VotingProtocols(local, decisions);
        this.groups = new LocalGroups(local, settings, store, interner, tree);
        this.treeProtocol = new TreeProtocol(local, settings, groups);
        this.dissemination = new TreeDissemination(local, settings.spread(), settings.intervalNanos(), groups);
    }

    public KnownTree tree() {
        return groups.tree();
    }

    /** Returns a snapshot of the agent's position and roles in the tree. */
    public TreeView view() {
        return TreeView.of(local, groups, treeProtocol, startup != null && startup.isWaiting());
    }

    /**
     * Starts counting the swarm and returns the request number, or 0 if {@value SwarmCount#OPEN_MAX} requests are
     * already pending. The result is emitted under that number as {@link TreeEvent.Counted} or
     * {@link TreeEvent.CountTimedOut}, after this call returns and within a few report intervals.
     */
    public int count(long nowNanos) {
        local.now(nowNanos);
        return treeProtocol.changes().counting().start();
    }

    /** Starts a gather. Its result is emitted as {@code GatherEvent.Completed}, possibly before this call returns. */
    public void gather(long nowNanos, long number, GatherQuery<?> query, long withinNanos) {
        queries().gather(nowNanos, number, query, withinNanos);
    }

    /** Looks a service up for some time, as {@link ServiceIndex#lookup} describes. */
    public void lookup(long nowNanos, String service, long keepNanos) {
        queries().lookup(nowNanos, service, keepNanos);
    }

    /** Returns the component that adds up metrics. An agent takes its members' metrics only after this call. */
    public Rollup rollup() {
        if (rollup == null) {
            rollup = new Rollup(local, groups);
        }
        return rollup;
    }

    public ServiceIndex.Usage indexUsage() {
        return queries == null ? ServiceIndex.Usage.NONE : queries.usage();
    }

    private SwarmQueries queries() {
        if (queries == null) {
            queries = new SwarmQueries(local, groups.settings(), groups, factIndex(), treeProtocol);
        }
        return queries;
    }

    /** Returns the tags, services, load and keys in this agent's state. */
    public Facts facts() {
        return factIndex().current(local.state());
    }

    private FactIndex factIndex() {
        if (facts == null) {
            facts = new FactIndex(groups);
        }
        return facts;
    }

    private FactKeeper keeper() {
        if (keeper == null) {
            keeper = new FactKeeper(mutable, groups);
        }
        return keeper;
    }

    /** Forgets a lost group throughout the swarm. Returns false if this agent does not know it as lost. */
    public boolean forgetGroup(long nowNanos, long group) {
        local.now(nowNanos);
        return treeProtocol.changes().top().forget(group);
    }

    /** Returns the groups and units in which the agent holds the leader lease at {@code nowNanos}. */
    public List<Long> led(long nowNanos) {
        return groups.led(nowNanos);
    }

    /** Returns whether the agent is the leader of a group or unit, even if its lease has lapsed. */
    public boolean isElected() {
        return groups.leadsAny();
    }

    /** Returns {@link TreeView#cutOff} without building a view. */
    public boolean isCutOff() {
        return treeProtocol.reach() < tree().top();
    }

    /** Lets the agent share its swarm with flat agents that have these settings. Must precede the start. */
    public Hierarchy bridging(Settings flat) {
        flatSettings = flat;
        return this;
    }

    /** Creates the bridge if it is needed and the swarm can have flat agents. */
    private void openBridgeIf(boolean needed) {
        if (needed && bridge == null && flatSettings != null) {
            bridge = new FlatBridge(mutable, flatSettings, groups.settings().formation(), groups, treeProtocol.moves());
        }
    }

    @Override
    public @Nullable FlatEvidence flatAgents() {
        return bridge == null ? null : bridge.evidence();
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

    /** Returns what the host saves with the state, and returns from {@link ElectionStore#tree} after a restart. */
    public SavedTree savedTree() {
        return groups.saved();
    }

    @Override
    public Values links() {
        if (values == null) {
            values = new Values(local, groups, groups.settings().intervalNanos());
        }
        return values;
    }

    @Override
    public TreeDissemination dissemination() {
        return dissemination;
    }

    @Override
    public VotingProtocols voting() {
        if (voting == null) {
            voting = new VotingProtocols(local, null);
        }
        return voting;
    }

    @Override
    public @Nullable Decisions decisions() {
        return voting == null ? null : voting.decisions();
    }

    @Override
    public void seeds(SeedList seeds) {
        treeProtocol.seeds(seeds);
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
        if (voting != null) {
            voting.start();
        }
        MarkerKey.restore(local, entry -> openBridgeIf(FlatBridge.isMarker(entry)));
        bridged(FlatBridge::start);
        Descriptor group = tree().unit(0);
        if (group == null) {
            startup = new Startup(local, groups.settings(), groups, treeProtocol.moves());
            startup.start();
        } else if (groups.at(0) == null) {
            groups.enter(group.group(), local.roster(), 0, LeaderDuties.founding(group, groups.members(0)));
        }
        if (FactKeeper.isNeeded(local)) {
            keeper().start();
        }
        scheduleTick((long) (local.random().nextDouble()
                * groups.settings().formation().reportNanos())); // stagger the agents' ticks
    }

    @Override
    public boolean mayEnter(long group) {
        return group != 0 && !treeProtocol.isDissolving(group);
    }

    @Override
    public boolean entersGroup(long group) {
        groups.join(group, Configuration.NONE);
        keeper().onJoined();
        if (local.isEphemeral()) { // its first request may follow at once, and needs the view of the tree
            local.schedule(groups.settings().intervalNanos() / 20, Timer.token(TimerKinds.EXPEDITED, 0));
        }
        return true;
    }

    @Override
    public boolean intercepts(DatagramReader datagram, Endpoint from) {
        openBridgeIf(datagram.group() == 0);
        return bridge != null && bridge.receive(datagram, from.address());
    }

    private void bridged(Consumer<FlatBridge> action) {
        if (bridge != null) {
            action.accept(bridge);
        }
    }

    @Override
    public void receive(int index, DatagramReader datagram, Reply reply) {
        int family = datagram.family(index);
        long from = datagram.sender();
        if (groups.isInUnit() && datagram.group() != local.group() && !Family.isFromAnyAgent(family)) {
            groups.addresses().put(from, reply.to()); // other senders would evict the addresses of unit members
        }
        switch (family) {
            case Family.ELECTION -> inbox().onElectionMessage(index, datagram);
            case Family.GATHER, Family.INDEX ->
                queries().receive(datagram.body(index), from, RequestTrace.in(datagram), reply);
            case Family.VALUES -> links().receive(datagram.body(index), from, reply);
            case Family.ROLLUP -> {
                if (rollup != null) {
                    rollup.receive(datagram.body(index), from, reply);
                }
            }
            case Family.SPREAD -> dissemination.receive(datagram.body(index), datagram, reply);
            case Family.TREE -> inbox().onTreeMessage(index, datagram, reply);
            case Family.REPORT_ACK -> inbox().onReportAck(index, datagram, reply);
            case Family.TOP -> treeProtocol.changes().onTopMessage(datagram.body(index), datagram, reply);
            case Family.DECISION, Family.COUNTERSIGNATURE, Family.CENSUS ->
                voting().receive(datagram.body(index), from, reply);
            default -> {} // a family of a later release
        }
    }

    private TreeInbox inbox() {
        return new TreeInbox(local, groups, treeProtocol, startup);
    }

    @Override
    public void receivedFromOtherGroup(DatagramReader datagram, Reply reply) {
        treeProtocol.onForeignDatagram(datagram, Family.isIn(datagram), reply);
    }

    @Override
    public boolean requestsJoin(Address seed) {
        boolean seeks = !local.isInGroup();
        if (seeks) {
            treeProtocol.moves().finder().seek(seed);
            openBridgeIf(true);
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
            case TimerKinds.TICK -> onTickTimer();
            case TimerKinds.GATHER, TimerKinds.INDEX -> queries().fire(kind);
            case TimerKinds.VALUES -> links().fire(Timer.turn(token), queries().gather());
            case TimerKinds.MERGING, TimerKinds.COUNTERS -> merging().fire(token);
            case TimerKinds.EXPEDITED -> treeProtocol.onExpedited();
            case TimerKinds.ORDERS -> treeProtocol.changes().orders().flush();
            case TimerKinds.COUNT -> treeProtocol.changes().counting().fire(Timer.turn(token));
            case TimerKinds.OFFERS -> dissemination.requestOffered(Timer.turn(token));
            case TimerKinds.DECISIONS, TimerKinds.AGREEMENT, TimerKinds.CENSUS -> voting().fire(token);
            case TimerKinds.GROUP_LEAVE -> treeProtocol.changes().top().announceDeparture();
            default -> groups.fire(kind - TimerKinds.ELECTION, Timer.turn(token));
        }
    }

    @Override
    public boolean accepts(Entry entry) {
        return !FactKeeper.isForeign(local, entry);
    }

    @Override
    public boolean endsWithOwner(Entry entry) {
        return FactKeeper.isFact(entry);
    }

    @Override
    public void onEntryWritten(Entry entry) {
        if (FactKeeper.isFact(entry)) {
            keeper().onWritten(entry);
        }
    }

    @Override
    public void onEntryApplied(Entry entry) {
        onPossiblePart(entry);
        if (FactKeeper.isFact(entry)) {
            keeper().onApplied(entry);
        }
        openBridgeIf(FlatBridge.isMarker(entry));
        if (bridge != null) {
            bridge.onEntryApplied(entry);
        }
        if (voting != null) {
            voting.onEntry(entry);
        }
    }

    @Override
    public void dropped(Entry entry) {
        if (voting != null) {
            voting.onDropped(entry);
        }
    }

    @Override
    public void onDeadInherited() {
        groups.absences().former().onInherited();
    }

    @Override
    public void onDeathDisputed() {
        groups.absences().former().onDisputed();
    }

    @Override
    public void afterInput() {
        if (groups.highest() >= groups.tree().top()) {
            new KnownTerm(local, groups).observeElection(); // before any view can show that term
        }
        bridged(FlatBridge::afterInput);
        if (keeper != null) {
            keeper.afterInput();
        }
        if (queries != null && !queries.afterInput()) {
            queries = null;
        }
        if (voting != null) {
            voting.afterInput();
        }
    }

    /** A late agent without a leader skips most ticks. The timer keeps its rate, so a new leader gets its report soon. */
    private void onTickTimer() {
        int backoff = local.backoff();
        if (backoff == 1
                || groups.areLed()
                || groups.leadsAny()
                || local.random().nextInt(backoff) == 0) {
            tick();
        }
        scheduleTick(local.random().jittered(groups.settings().formation().reportNanos()));
    }

    /** Runs once per report interval. */
    private void tick() {
        if (bridge != null) {
            bridge.tick(startup);
        }
        if (startup == null && !local.isInGroup() && treeProtocol.moves().searchesInVain()) {
            startup = new Startup(local, groups.settings(), groups, treeProtocol.moves());
            startup.search();
        }
        if (startup != null && startup.tick()) {
            startup = null;
        }
        treeProtocol.tick(dissemination.isStreaming());
        if (values != null) {
            values.tick();
        }
        boolean leadsSwarm = leadsSwarm();
        if (StrayMembers.isDue(local, groups, treeProtocol.reach())) {
            queries().findStrays();
        }
        if (leadsSwarm || queries != null) {
            queries().tick(leadsSwarm);
        }
        if (keeper != null) {
            keeper.tick();
        }
        dissemination.release();
        local.limiter().reserveForElection(!groups.areLed());
    }

    @Override
    protected boolean leadsSwarm() {
        return SwarmLeader.holdsLease(local, groups);
    }

    private void scheduleTick(long delayNanos) {
        local.schedule(delayNanos, Timer.token(TimerKinds.TICK, 0));
    }

    @Override
    public boolean formsGroups() {
        return true;
    }

    @Override
    public boolean isPartitioned() {
        return groups.isCutOffFor(groups.settings().formation().transitNanos()) || groups.hasLostGroups();
    }

    @Override
    public boolean hasOtherGroups() {
        return tree().top() > 0;
    }

    @Override
    public boolean isOnlyGroup() {
        return groups.isOnlyGroup();
    }

    @Override
    public LongStream lastingLeaders() {
        return tree().lastingLeaders();
    }

    @Override
    public long forgetNanos() {
        return groups.settings().formation().forgetNanos();
    }

    @Override
    public boolean allGroupsReachable() {
        return treeProtocol.isWhole() && (bridge == null || !bridge.isSwitching());
    }

    @Override
    public long connectedNanos() {
        return bridge != null && bridge.isSwitching() ? 0 : treeProtocol.connectedNanos();
    }

    @Override
    public void leave() {
        super.leave();
        groups.absences().onLeavingSwarm();
        bridged(FlatBridge::leave);
        for (int level = groups.highest(); level >= 0; level--) {
            LocalGroup membership = groups.at(level);
            if (membership != null) {
                membership.retire();
            }
        }
        groups.heldSeats().forEach(LocalGroup::retire);
        treeProtocol.changes().top().announceDeparture();
    }

    /** Returns whether no group or unit depends on this leaving agent's vote any more. */
    @Override
    public boolean mayStop() {
        return treeProtocol.changes().top().mayStop();
    }
}
