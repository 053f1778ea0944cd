package io.murmur.hierarchical.group;

import io.murmur.hierarchical.TimerKinds;
import io.murmur.hierarchical.election.Configuration;
import io.murmur.hierarchical.election.Election;
import io.murmur.hierarchical.election.ElectionEvent;
import io.murmur.hierarchical.election.ElectionHost;
import io.murmur.hierarchical.election.ElectionSettings;
import io.murmur.hierarchical.election.ElectionState;
import io.murmur.hierarchical.election.HardState;
import io.murmur.hierarchical.tree.Contact;
import io.murmur.hierarchical.wire.ElectionMessage;
import io.murmur.hierarchical.wire.ElectionWriter;
import io.murmur.hierarchical.wire.TreeCodec;
import io.murmur.hierarchical.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** This agent's part in one group: it runs the group's election with the agent's datagrams, timers and store. */
public final class LocalGroup implements ElectionHost {
    /**
     * Bits of a timer's token that the election may use. The bits above name the group, so that a timer of a group that
     * the agent has left is not taken for one of the next group at the same level.
     */
    private static final int GENERATION_SHIFT = 40;

    private static final int EXTENSION_BYTES = 3;
    /** A member without a vote looks for another group after this part of the time that one with a vote waits. */
    private static final int UNHEARD_DIVISOR = 3;

    private final int level;
    private final long group;
    private final Election election;
    private final long replaced;

    private final AgentContext local;
    private final LocalGroups groups;
    /** The agent wants to leave the unit, and takes part until the others have agreed on a configuration without it. */
    private boolean retired;
    /** Tells the members of a unit each other's addresses. Null at level 0, where the roster has them. */
    private final @Nullable MemberAddresses addresses;
    /** When a leader was last known. */
    private long leaderlessNanos;
    /** When this agent last won an election. */
    private long wonNanos;

    /** The addresses that this agent knows of the members of a unit. */
    private record Known(AddressBook book, int level) implements LongFunction<@Nullable Address> {
        @Override
        public @Nullable Address apply(long id) {
            return book.find(level, id);
        }
    }

    /**
     * Becomes a member, and starts the election.
     *
     * @param level of the group, 0 for a group of agents
     * @param replaced the group that this one came from, which has ended, or 0
     * @param kept what the election must not have forgotten
     */
    public LocalGroup(
            int level,
            long group,
            long replaced,
            HardState kept,
            AgentContext local,
            LocalGroups groups,
            ElectionSettings settings,
            int priority) {
        this.level = level;
        this.group = group;
        this.replaced = replaced;
        this.local = local;
        this.groups = groups;
        this.leaderlessNanos = local.nowNanos();
        this.addresses = level > 0 ? new MemberAddresses(new Known(groups.addresses(), level)) : null;
        this.election = new Election(group, local.id(), priority, settings, kept, local.random(), this);
        if (addresses != null) {
            addresses.become(kept.configuration().members(), local.nowNanos());
        }
        this.election.start(local.nowNanos());
    }

    public int level() {
        return level;
    }

    public long group() {
        return group;
    }

    public Election election() {
        return election;
    }

    /** Returns the group that this one came from, which has ended, or 0. */
    public long replaced() {
        return replaced;
    }

    /** Takes a timer of this level, which may be one of a former group. */
    public void fire(long token) {
        if (token >>> GENERATION_SHIFT == generation() >>> GENERATION_SHIFT) {
            election.fire(local.nowNanos(), token ^ generation());
        }
    }

    private long generation() {
        return (group & 0xFFFF) << GENERATION_SHIFT;
    }

    /** Returns whether this agent is the leader. It may act for the group only while {@link #acts} says so. */
    public boolean leads() {
        return election.state() == ElectionState.LEADER;
    }

    /**
     * Returns whether this agent became leader less than {@code nanos} ago. Some members may not have reported to it
     * yet.
     */
    boolean leadsSinceLess(long nanos) {
        return leads() && local.nowNanos() - wonNanos < nanos;
    }

    /**
     * Leaves the unit as soon as it can do without this agent. A leader first waits for a member that it can hand over
     * to.
     */
    public void retire() {
        if (!retired && election.mayLeave(local.nowNanos())) {
            retired = true;
            election.leave(local.nowNanos());
        }
    }

    /** Returns whether {@link #retire} has begun to leave. */
    public boolean isRetired() {
        return retired;
    }

    /** Returns whether this agent may act as leader now: it leads, and its lease runs. */
    public boolean acts() {
        return election.acts(local.nowNanos());
    }

    /** Returns the leader, or null if none is known, if it is this agent, or if its address is unknown. */
    public @Nullable Contact leader() {
        long leader = election.leader();
        Address address =
                leader == 0 || leader == local.id() ? null : groups.addresses().find(level, leader);
        return address == null ? null : new Contact(leader, address);
    }

    /** Returns whether the group has a leader now, as far as this agent can tell. */
    public boolean isLed() {
        return election.isLed(local.nowNanos());
    }

    /** Returns for how long this agent has known no leader. */
    public long leaderlessNanos() {
        if (isLed()) {
            leaderlessNanos = local.nowNanos();
        }
        return local.nowNanos() - leaderlessNanos;
    }

    /**
     * Returns whether the group has had no leader for so long that the agent should look elsewhere. A member without a
     * vote waits for a third of the time: it cannot help to elect anybody, and the group may have ended without telling
     * it.
     */
    public boolean isAdrift(long orphanNanos) {
        return leaderlessNanos() > (election.votes() ? orphanNanos : orphanNanos / UNHEARD_DIVISOR);
    }

    /**
     * Sends an election message. A unit has no roster, so a message that is to be relayed brings the addresses of
     * members along.
     */
    @Override
    public boolean send(long to, ElectionMessage message) {
        Address address = groups.addresses().find(level, to);
        if (address == null) {
            return true; // lost, like any datagram; the leader reaches members that its relays do not
        }
        Message.Extension said = new Message.Extension(Bytes.of(ElectionWriter.write(message)));
        DatagramWriter datagram = local.open(address);
        if (addresses != null && message instanceof ElectionMessage.Circular circular) {
            int room = datagram.room() - said.body().length() - 2 * EXTENSION_BYTES - TreeMessage.ROLL_BYTES;
            name(addresses.beside(circular, room, local.nowNanos()), datagram);
        }
        return datagram.write(said) && local.sendUrgent(address, datagram);
    }

    private void name(List<Contact> members, DatagramWriter datagram) {
        if (!members.isEmpty()) {
            datagram.write(TreeCodec.wrap(new TreeMessage.Roll(group, members)));
        }
    }

    @Override
    public void schedule(long delayNanos, long token) {
        local.schedule(delayNanos, Timer.token(TimerKinds.ELECTION + level, token ^ generation()));
    }

    @Override
    public <T> T shared(T value) {
        return groups.shared(value);
    }

    @Override
    public boolean keep(long term, long vote) {
        return groups.store().keep(group, term, vote);
    }

    @Override
    public boolean keep(Configuration configuration) {
        boolean kept = groups.store().keep(group, configuration);
        if (kept && addresses != null) {
            addresses.become(configuration.members(), local.nowNanos());
        }
        return kept;
    }

    @Override
    public void observe(ElectionEvent event) {
        if (event instanceof ElectionEvent.BecameLeader) {
            wonNanos = local.nowNanos();
        }
        local.observe(new TreeEvent.Elected(level, group, event));
    }
}
