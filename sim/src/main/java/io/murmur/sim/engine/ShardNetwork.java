package io.murmur.sim.engine;

import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.sim.network.PairKeys;

/**
 * The path of a datagram from and to a shard's current agent. The methods stand in the order of its stages.
 *
 * <ol>
 * <li>{@link #send}: a Byzantine sender's {@link Interceptor} may alter it.
 * <li>{@link #transmit}: the {@link Routing} finds the next hop, and makes it a {@link Packet}.
 * <li>{@link #post}: it needs a common key in the {@link KeyRings}, and a pair key from the {@link KeyExchange}.
 * <li>{@link #depart}: it takes CPU time on {@link Machines}, and waits in the {@link Uplinks}.
 * <li>{@link #carry}: the {@link Timing} loses it, or takes it to the receiver's {@link EventLoop}.
 * <li>{@link #receive}: the routing forwards it, or unwraps the datagram.
 * <li>{@link #deliver}: the agent gets it, unless pair keys show that its author is not who it claims to be.
 * </ol>
 */
final class ShardNetwork {
    private final Shard shard;
    private final Environment environment;
    private final Interceptors interceptors;
    private final Routing routing;
    private final PairKeys pairKeys;
    private final KeyExchange keyExchange;
    private final Uplinks uplinks;
    private final Packet packet = new Packet();

    /** Counts each agent's packets of all kinds. The count orders them, and selects their random numbers. */
    private final int[] sequences;

    private final int[] payloads;
    private final int[] bytesSent;

    ShardNetwork(Shard shard, Environment environment, int first, int agents) {
        Plan plan = environment.plan;
        this.shard = shard;
        this.environment = environment;
        interceptors = new Interceptors(agents);
        routing = plan.conditions().obstacles().isSet()
                ? new PathRouting(plan.conditions(), environment.population, agents)
                : new DirectRouting(environment.population);
        pairKeys = plan.pairKeys(first, agents);
        keyExchange = plan.machines().isSet() ? new Greetings(agents) : new Handshakes(pairKeys);
        uplinks = new Uplinks(plan, first, agents);
        sequences = new int[agents];
        payloads = new int[agents];
        bytesSent = new int[agents];
    }

    Interceptors interceptors() {
        return interceptors;
    }

    Routing routing() {
        return routing;
    }

    // --- sending ----------------------------------------------------------------------------------------------------

    void send(Endpoint to, DatagramWriter datagram) {
        int local = shard.currentLocal();
        bytesSent[local] += routing.isOverhead(datagram) ? 0 : datagram.length();
        if (interceptors.has(local)) {
            interceptors.of(local).onSend(new Interceptor.Port(shard, to), to.address(), datagram);
        } else {
            transmit(to, datagram);
        }
    }

    void dialBack(Address to, long nonce, boolean unsolicited) {
        if (interceptors.of(shard.currentLocal()).dialsBack()) {
            routing.dialBack(shard, to, nonce, unsolicited);
        }
    }

    void transmit(Endpoint to, DatagramWriter datagram) {
        countSent(
                DatagramLayout.extensionFamily(datagram.bytes(), datagram.offset(), datagram.length()),
                datagram.length());
        routing.send(shard, to, datagram);
        payloads[shard.currentLocal()] += datagram.carriesEntries() ? 1 : 0;
        shard.counters().entryDatagrams += datagram.namesEntries() ? 1 : 0;
    }

    /** Sends a packet to the next hop, whose index need not exist. */
    void post(int receiver, byte[] bytes, int offset, int length, boolean hasUpdates) {
        packet.of(bytes, offset, length, hasUpdates);
        if (receiver < 0 || receiver >= environment.plan.capacity()) {
            var _ = depart(packet); // the sender cannot know that nobody listens, so it still pays
        } else if (!environment.rings.decrypts(shard.current(), receiver)) {
            countLost(receiver);
        } else if (!pairKeys.has(shard.current(), receiver)) {
            keyExchange.greetAndSend(shard, receiver, packet);
        } else {
            carry(receiver, packet, depart(packet));
        }
        sequences[shard.currentLocal()]++;
    }

    /** Sends a packet of the {@link Greetings}, or one that has waited for them, without asking for a key. */
    void postAtOnce(int receiver, byte[] bytes, int length) {
        packet.of(bytes, 0, length, false);
        carry(receiver, packet, depart(packet));
        sequences[shard.currentLocal()]++;
    }

    /** Returns how long after the start of the input a packet has left its machine, or {@link Uplinks#DROPPED}. */
    long depart(Packet leaving) {
        long busyNanos = shard.machines().chargeSend();
        long queuedNanos = uplinks.enqueue(shard.currentLocal(), leaving.length, shard.nowNanos());
        return queuedNanos == Uplinks.DROPPED ? Uplinks.DROPPED : busyNanos + queuedNanos;
    }

    /** Puts a packet in flight after a wait, unless that is {@link Uplinks#DROPPED}. */
    void carry(int receiver, Packet leaving, long waitNanos) {
        if (waitNanos == Uplinks.DROPPED || !environment.timing.send(shard, receiver, leaving, waitNanos)) {
            countLost(receiver);
        }
    }

    // --- receiving --------------------------------------------------------------------------------------------------

    /** Handles a packet from the previous hop. */
    void receive(int sender, long sentMillis, byte[] bytes, int length) {
        if (keyExchange.receive(shard, sender, bytes, length)) {
            return;
        }
        shard.counters().datagram(shard.current(), sender, bytes, 0, length);
        shard.traffic().received(shard.current(), length);
        pair(sender);
        routing.receive(shard, sender, sentMillis, bytes, length);
    }

    /** Gives the agent a datagram, which its author may have sent through a relay. */
    void deliver(int author, Endpoint from, long sentMillis, byte[] bytes, int length) {
        Population population = environment.population;
        if (provesSenders() && !population.hasHad(author, DatagramLayout.sender(bytes, 0))) {
            shard.host().observe(new Refused(population.id(author), Refusal.IMPERSONATION));
            return;
        }
        int local = shard.currentLocal();
        if (interceptors.has(local)) {
            interceptors.of(local).onReceive(new Interceptor.Port(shard), from.address(), bytes, 0, length);
        }
        shard.currentAgent().receive(shard.nowNanos(), from, sentMillis, bytes, 0, length);
        shard.settleProgram();
    }

    // --- pair keys --------------------------------------------------------------------------------------------------

    boolean provesSenders() {
        return pairKeys.areUsed();
    }

    boolean needsGreeting(Address peer) {
        return provesSenders()
                && !peer.isRelayed()
                && !pairKeys.has(shard.current(), environment.population.receiver(peer));
    }

    /** Gives the current agent a key for a peer from which it has heard, if it lacks one. */
    void pair(int peer) {
        if (pairKeys.onReceived(shard.current(), peer)) {
            keyExchange.onNewKey(shard, peer);
        }
    }

    void forgetKeys(int local) {
        pairKeys.forget(shard.first() + local);
    }

    /** Discards the packets that a stopped agent holds back for a key. */
    void discard(int local) {
        keyExchange.discard(shard.first() + local);
    }

    // --- counts -----------------------------------------------------------------------------------------------------

    void countSent(int family, int length) {
        shard.counters().sent(family, length);
        shard.traffic().sent(shard.current(), length);
    }

    private void countLost(int receiver) {
        shard.counters().lost++;
        shard.traffic().lost(shard.current(), receiver, shard.nowNanos());
    }

    /** Returns the sequence number of the current agent's next packet. */
    int sequence() {
        return sequences[shard.currentLocal()];
    }

    /** Returns how many datagrams an agent has sent so far, without the overhead that its send budget ignores. */
    int sent(int local) {
        return sequences[local] - routing.overhead(local) - keyExchange.overhead(local);
    }

    /** Returns how many datagrams with entries an agent has sent so far. */
    int payloads(int local) {
        return payloads[local];
    }

    /** Returns how many bytes an agent has sent so far, without the routing's overhead, modulo 2^32. */
    int bytesSent(int local) {
        return bytesSent[local];
    }
}
