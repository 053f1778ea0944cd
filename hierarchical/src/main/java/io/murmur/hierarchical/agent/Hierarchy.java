package io.murmur.hierarchical.agent;

import io.murmur.hierarchical.TimerKinds;
import io.murmur.hierarchical.election.Configuration;
import io.murmur.hierarchical.election.HardState;
import io.murmur.hierarchical.group.ElectionStore;
import io.murmur.hierarchical.group.HierarchySettings;
import io.murmur.hierarchical.group.LocalGroup;
import io.murmur.hierarchical.group.LocalGroups;
import io.murmur.hierarchical.group.TreeEvent;
import io.murmur.hierarchical.group.ValueInterner;
import io.murmur.hierarchical.join.GroupMoves;
import io.murmur.hierarchical.join.Startup;
import io.murmur.hierarchical.report.SwarmCount;
import io.murmur.hierarchical.reshape.LeaderDuties;
import io.murmur.hierarchical.spread.TreeDissemination;
import io.murmur.hierarchical.tree.Contact;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.KnownTree;
import io.murmur.hierarchical.voting.Decisions;
import io.murmur.hierarchical.wire.ElectionReader;
import io.murmur.hierarchical.wire.Family;
import io.murmur.hierarchical.wire.Reading;
import io.murmur.hierarchical.wire.TreeCodec;
import io.murmur.hierarchical.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An agent's part in the tree of groups. This class takes every input and hands it on. */
public final class Hierarchy implements Extension, Decider {
    private final AgentContext local;
    private final HierarchySettings settings;
    private final LocalGroups groups;
    private final GroupMoves moves;
    private final TreeProtocol formation;
    private final TreeDissemination dissemination;
    private final @Nullable Decisions decisions;
    /** Null as soon as the agent is a member of a group, or has heard of a leader in its old one. */
    private @Nullable Startup startup;

    /**
     * The part of an agent that has not started.
     *
     * @param tree what it knows of the tree from the start, or {@link KnownTree#NONE}
     * @param store where its host keeps the hard state of elections
     * @param interner lets agents of one host hold equal values once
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
     * The same for an agent that takes part in decisions.
     *
     * @param decisions null if it does not
     */
    public Hierarchy(
            AgentContext local,
            HierarchySettings settings,
            KnownTree tree,
            ElectionStore store,
            ValueInterner interner,
            @Nullable Decisions decisions) {
        this.decisions = decisions;
        this.local = local;
        this.settings = settings;
        this.groups = new LocalGroups(local, settings, store, interner, tree);
        this.moves = new GroupMoves(local, settings, groups);
        this.formation = new TreeProtocol(local, settings, groups, moves);
        this.dissemination = new TreeDissemination(local, settings.spread(), settings.intervalNanos(), groups);
    }

    /** Returns what the agent knows of the tree. */
    public KnownTree tree() {
        return groups.tree();
    }

    /** Returns what is to be seen of the tree from this agent. */
    public TreeView view() {
        return TreeView.of(local, groups, formation);
    }

    /**
     * Counts the swarm. The answer is observed under the number that is returned, as {@link TreeEvent.Counted} or
     * {@link TreeEvent.Uncounted}, after this call and within a few times half the time between reports. Returns 0 if
     * {@value SwarmCount#OPEN_MAX} questions are open already.
     */
    public int count(long nowNanos) {
        local.now(nowNanos);
        return formation.counting().ask();
    }

    /** Returns the groups and units that the agent may act as leader of at a moment. */
    public List<Long> led(long nowNanos) {
        return groups.led(nowNanos);
    }

    /** Returns the hard state of the agent's elections, by group, as a reliable host has kept it. */
    public Map<Long, HardState> kept() {
        return groups.kept();
    }

    /** Returns the group of agents that a reliable host has kept, or 0. */
    public long keptGroup() {
        LocalGroup membership = groups.at(0);
        return membership == null ? 0 : membership.group();
    }

    @Override
    public TreeDissemination dissemination() {
        return dissemination;
    }

    @Override
    public @Nullable Decisions decisions() {
        return decisions;
    }

    // --- inputs ----------------------------------------------------------------------------------------------------

    @Override
    public void seeds(SeedList seeds) {
        moves.seeds(seeds);
    }

    /**
     * Starts in the given place, in the group that the host stored, or without a group. Without a group the agent looks
     * for one, or founds the first if it has no seeds.
     */
    @Override
    public void start() {
        if (decisions != null) {
            decisions.start();
        }
        Descriptor group = tree().unit(0);
        if (group != null) {
            groups.enter(group.group(), local.roster(), 0, LeaderDuties.founding(group, groups.members(0)));
        } else {
            startup = new Startup(local, settings, groups, moves);
            startup.begin();
        }
        plan((long) (local.random().nextDouble() * settings.formation().reportNanos())); // not all at one moment
    }

    @Override
    public boolean entersGroup(long group) {
        if (group != 0) { // a flat swarm has no group to enter
            groups.join(group, Configuration.NONE);
        }
        return true;
    }

    @Override
    public void receive(Bytes body, DatagramReader datagram, Reply reply) {
        groups.addresses().meet(datagram.sender(), reply.to());
        switch (body.first()) {
            case Family.ELECTION -> election(body, datagram.sender());
            case Family.SPREAD -> dissemination.receive(body, datagram, reply);
            case Family.TREE -> treeMessage(body, datagram, reply);
            case Family.DECISION -> {
                if (decisions != null) {
                    decisions.receive(body, datagram.sender(), reply);
                }
            }
            default -> refuse(datagram.sender(), TreeEvent.Reason.MALFORMED);
        }
    }

    private void election(Bytes body, long from) {
        byte[] bytes = body.toArray();
        switch (ElectionReader.read(bytes, 0, bytes.length)) {
            case Reading.Read(var message) -> {
                if (!groups.receive(from, message)) {
                    refuse(from, TreeEvent.Reason.FOREIGN_GROUP);
                }
            }
            case Reading.Rejected _ -> refuse(from, TreeEvent.Reason.MALFORMED);
        }
    }

    private void treeMessage(Bytes body, DatagramReader datagram, Reply reply) {
        TreeMessage message = TreeCodec.read(body);
        if (message == null) {
            refuse(datagram.sender(), TreeEvent.Reason.MALFORMED);
        } else if (message instanceof TreeMessage.Seek seek && local.group() == 0) {
            asked(seek.self(), datagram.group(), reply);
        } else if (message instanceof TreeMessage.Referral referral && local.group() == 0) {
            referred(referral, datagram.sender(), reply);
        } else if (!(message instanceof TreeMessage.Seek && hides(datagram))) {
            formation.receive(message, datagram.sender(), reply);
        }
    }

    /** Takes the answer to the question where to join. */
    private void referred(TreeMessage.Referral referral, long from, Reply reply) {
        if (startup != null) {
            startup.heard();
        }
        if (!moves.finder().referred(referral, from, reply.to())) {
            refuse(from, TreeEvent.Reason.UNASKED);
        }
    }

    private void refuse(long from, TreeEvent.Reason reason) {
        local.observe(new TreeEvent.Refused(from, reason));
    }

    @Override
    public void receivedFromOtherGroup(DatagramReader datagram, Reply reply) {
        formation.met(datagram, Family.isIn(datagram), reply);
    }

    @Override
    public boolean asksSeed(Address seed) {
        boolean seeks = local.group() == 0;
        if (seeks) {
            moves.finder().seek(seed);
        }
        return seeks;
    }

    @Override
    public boolean answersJoin(Message.Join join, DatagramReader datagram, Reply reply) {
        if (local.group() == 0) {
            asked(new Contact(join.self().id(), join.self().address()), datagram.group(), reply);
            return true;
        }
        return hides(datagram)
                || (datagram.group() != local.group()
                        && moves.finder().joins(join.self().zone(), reply));
    }

    /** Returns whether the sender has no group, and must not join this agent's, which may have ended. */
    private boolean hides(DatagramReader datagram) {
        return datagram.group() == 0 && startup != null && startup.hides();
    }

    private void asked(Contact by, long group, Reply reply) {
        if (startup != null) {
            startup.asked(by, group, reply);
        }
    }

    @Override
    public void fire(long token) {
        int kind = Timer.kind(token);
        switch (kind) {
            case TimerKinds.MULTICAST -> dissemination.spread(Timer.turn(token));
            case TimerKinds.ANNOUNCEMENTS -> dissemination.announce(Timer.turn(token));
            case TimerKinds.TICK -> tick();
            case TimerKinds.ORDERS -> formation.tell();
            case TimerKinds.COUNT -> formation.counting().fire(Timer.turn(token));
            case TimerKinds.OFFERS -> dissemination.askForOffered(Timer.turn(token));
            case TimerKinds.DECISIONS, TimerKinds.AGREEMENT -> {
                if (decisions != null) {
                    decisions.fire(token);
                }
            }
            default -> {
                LocalGroup membership = groups.at(kind - TimerKinds.ELECTION);
                if (membership != null) {
                    if (membership.leads()) {
                        groups.tellMembers(membership);
                    }
                    membership.fire(Timer.turn(token));
                }
            }
        }
    }

    @Override
    public void learnt(Entry entry) {
        if (decisions != null) {
            decisions.learnt(entry);
        }
    }

    @Override
    public void dropped(Entry entry) {
        if (decisions != null) {
            decisions.dropped(entry);
        }
    }

    @Override
    public void settle() {
        if (decisions != null) {
            decisions.settle();
        }
    }

    /** Does the regular work between two reports. */
    private void tick() {
        if (startup != null && startup.tick()) {
            startup = null;
        }
        formation.tick();
        local.limiter().keepForUrgent(settings.spread().urgentMax(groups.areLed()));
        plan(local.random().jittered(settings.formation().reportNanos()));
    }

    private void plan(long delayNanos) {
        local.schedule(delayNanos, Timer.token(TimerKinds.TICK, 0));
    }

    @Override
    public boolean formsGroups() {
        return true;
    }

    @Override
    public boolean isWhole() {
        return formation.isWhole();
    }

    @Override
    public void leave() {
        for (int level = groups.highest(); level >= 0; level--) {
            LocalGroup membership = groups.at(level);
            if (membership != null) {
                membership.election().leave(local.nowNanos());
            }
        }
    }

    /** Returns whether the units above can decide without this agent's vote. */
    @Override
    public boolean mayStop() {
        for (int level = 1; level <= groups.highest(); level++) {
            LocalGroup membership = groups.at(level);
            if (membership != null && membership.election().configuration().contains(local.id())) {
                return false;
            }
        }
        return true;
    }
}
