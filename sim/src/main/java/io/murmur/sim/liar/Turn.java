package io.murmur.sim.liar;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.SeededRandom;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import io.murmur.sim.engine.Interceptor;
import io.murmur.sim.engine.Population;
import io.murmur.sim.engine.Swarm;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One liar's turn between two rounds: its choice of victims, and the datagrams that it sends to them. */
record Turn(Swarm swarm, Interceptor.Port port, Behaviour behaviour, SeededRandom random) {
    private static final int DRAWS_PER_VICTIM = 4;

    Agent liar() {
        return port.agent();
    }

    long nowNanos() {
        return port.nowNanos();
    }

    boolean oneIn(int chances) {
        return random.nextInt(chances) == 0;
    }

    <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns up to {@code count} honest agents. Most are the liar's peers, and some are anywhere in the swarm. */
    List<Agent> victims(int count) {
        List<Agent> victims = new ArrayList<>();
        for (int i = 0; i < DRAWS_PER_VICTIM * count && victims.size() < count; i++) {
            Member peer = oneIn(8) ? null : liar().roster().draw(random.nextLong());
            Agent victim = peer == null ? honest(random.nextInt(swarm.capacity())) : honestAt(peer.address());
            if (victim != null) {
                victims.add(victim);
            }
        }
        return victims;
    }

    /** Returns the agent with this index if it is honest and running, otherwise null. */
    @Nullable
    Agent honest(int index) {
        boolean runs = index >= 0 && index < swarm.capacity() && swarm.running(index);
        return runs && swarm.honest(index) ? swarm.agent(index) : null;
    }

    @Nullable
    Agent honestAt(Address address) {
        return honest(Population.indexOf(address));
    }

    /** Returns the id under which to send: the liar's own or, half of the time if it impersonates, another. */
    long sender(long other) {
        return behaviour.includes(Behaviour.IMPERSONATING) && oneIn(2) ? other : liar().id();
    }

    /** Starts a datagram with the liar's own state. */
    DatagramWriter open(long sender, long group) {
        Agent liar = liar();
        Hash root = liar.state().root(Scratch.get().hasher());
        return Scratch.get()
                .writer()
                .header(sender, group, liar.roster().digest(), liar.state().watermark(), root);
    }

    /** Sends messages as a member of the receiver's group. Those that do not fit are dropped. */
    void send(Agent to, long sender, List<? extends Message> messages) {
        DatagramWriter datagram = open(sender, groupOf(to));
        messages.forEach(datagram::write);
        send(to, datagram);
    }

    void send(Agent to, DatagramWriter datagram) {
        port.countLie();
        port.send(memberOf(to).address(), datagram);
    }

    /** Returns an agent as it currently announces itself. */
    static Member memberOf(Agent agent) {
        return Objects.requireNonNull(agent.roster().find(agent.id()));
    }

    static Contact contactOf(Agent agent) {
        return new Contact(agent.id(), memberOf(agent).address());
    }

    static long groupOf(Agent agent) {
        return agent.extension() instanceof Hierarchy tree ? tree.persistedGroup() : 0;
    }
}
