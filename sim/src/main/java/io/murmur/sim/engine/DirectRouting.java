package io.murmur.sim.engine;

import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramWriter;
import org.jspecify.annotations.Nullable;

/** The routing of a network in which every agent reaches every other. A packet is just a datagram. */
final class DirectRouting implements Routing {
    private final Population population;
    private final Population.Sender source;

    DirectRouting(Population population) {
        this.population = population;
        this.source = population.new Sender();
    }

    @Override
    public void send(Shard shard, Endpoint to, DatagramWriter datagram) {
        byte[] bytes = datagram.bytes();
        int offset = datagram.offset();
        boolean hasUpdates = DatagramLayout.carriesUpdates(bytes, offset);
        shard.network().post(population.receiver(to), bytes, offset, datagram.length(), hasUpdates);
    }

    @Override
    public void dialBack(Shard shard, Address to, long nonce, boolean unsolicited) {}

    @Override
    public boolean admits(int receiver, int sender, byte[] packet, int length, long nowNanos) {
        return true;
    }

    @Override
    public int author(int sender, byte[] packet, int length) {
        return sender;
    }

    @Override
    public void receive(Shard shard, int sender, long sentMillis, byte[] packet, int length) {
        shard.network().deliver(sender, source.of(sender), sentMillis, packet, length);
    }

    @Override
    public void checkAddress(Shard shard, @Nullable SeedList seeds) {}

    @Override
    public boolean isOverhead(DatagramWriter datagram) {
        return false;
    }

    @Override
    public int overhead(int local) {
        return 0;
    }
}
