package io.murmur.sim.engine;

import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.path.Frame;
import io.murmur.protocol.path.Paths;
import io.murmur.protocol.path.Route;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Family;
import io.murmur.sim.network.NetworkConditions;
import io.murmur.sim.network.Obstacles;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Hosts the {@link Paths} of a shard's agents, in a network with {@link Obstacles}. A packet is a datagram, and a trailer
 * with its frame, if any, and its author's index. That stands for the seal, which a relay cannot forge.
 */
final class PathRouting implements Routing {
    static final int TRAILER_BYTES = Frame.BYTES + Integer.BYTES;

    /** The author of a dial-back, whose datagram is only the nonce. */
    private static final int DIAL_BACK = -1;

    /** The same, from another port. */
    private static final int UNSOLICITED = -2;

    private final Population population;
    private final Routers routers;
    private final byte[] buffer = new byte[Packet.BYTES_MAX];
    /** The packets of each agent that count against the budget for relaying, and not against its own. */
    private final int[] served;

    PathRouting(NetworkConditions conditions, Population population, int agents) {
        this.population = population;
        this.routers = new Routers(conditions, population);
        this.served = new int[agents];
    }

    @Override
    public int overhead(int local) {
        return served[local];
    }

    @Override
    public void checkAddress(Shard shard, @Nullable SeedList seeds) {
        Paths paths = shard.currentAgent().paths(shard.nowNanos());
        if (seeds != null) {
            paths.seeds(seeds);
        }
        paths.addresses(List.of(population.currentAddress(shard.current())), false);
    }

    @Override
    public void send(Shard shard, Endpoint to, DatagramWriter datagram) {
        Paths paths = shard.currentAgent().paths(shard.nowNanos());
        Route route = paths.route(to);
        Frame frame = route != null && route.relayed() ? paths.frame(route.address()) : null;
        System.arraycopy(datagram.bytes(), datagram.offset(), buffer, 0, datagram.length());
        served[shard.currentLocal()] += isOverhead(datagram) ? 1 : 0;
        if (route == null || (route.relayed() && frame == null)) {
            shard.network().post(-1, buffer, 0, 0, false);
        } else {
            post(shard, frame == null ? route.address() : frame.hop(), frame, shard.current(), datagram.length());
        }
    }

    @Override
    public boolean isOverhead(DatagramWriter datagram) {
        return DatagramLayout.extensionFamily(datagram.bytes(), datagram.offset(), datagram.length()) == Family.PATH;
    }

    @Override
    public void dialBack(Shard shard, Address to, long nonce, boolean unsolicited) {
        Arrays.fill(buffer, 0, DatagramLayout.HEADER_BYTES, (byte) 0);
        ByteBuffer.wrap(buffer).putLong(nonce);
        serve(shard, to, null, unsolicited ? UNSOLICITED : DIAL_BACK, Long.BYTES);
    }

    private void serve(Shard shard, Address to, @Nullable Frame frame, int author, int length) {
        served[shard.currentLocal()]++;
        shard.network().countSent(Family.PATH, length);
        post(shard, to, frame, author, length);
    }

    private void post(Shard shard, Address to, @Nullable Frame frame, int author, int length) {
        Arrays.fill(buffer, length, length + TRAILER_BYTES, (byte) 0);
        ByteBuffer trailer = ByteBuffer.wrap(buffer, length, TRAILER_BYTES).putInt(author);
        if (frame != null) {
            frame.write(trailer);
        }
        int receiver = routers.receiver(shard.current(), to);
        if (receiver >= 0 && author != UNSOLICITED) {
            routers.onSent(shard.current(), receiver, shard.nowNanos());
        }
        boolean hasUpdates = author == shard.current() && DatagramLayout.carriesUpdates(buffer, 0);
        shard.network().post(receiver, buffer, 0, length + TRAILER_BYTES, hasUpdates);
    }

    @Override
    public int author(int sender, byte[] packet, int length) {
        int author = DatagramLayout.i32(packet, length - TRAILER_BYTES);
        return author < 0 ? sender : author;
    }

    @Override
    public boolean admits(int receiver, int sender, byte[] packet, int length, long nowNanos) {
        return DatagramLayout.i32(packet, length - TRAILER_BYTES) == UNSOLICITED
                ? routers.admitsAll(receiver)
                : routers.admits(receiver, sender, nowNanos);
    }

    @Override
    public void receive(Shard shard, int sender, long sentMillis, byte[] packet, int packetLength) {
        int length = packetLength - TRAILER_BYTES;
        int author = DatagramLayout.i32(packet, length);
        Address from = routers.source(sender, shard.current());
        Frame frame = Frame.read(from, packet, length + Integer.BYTES, Frame.BYTES);
        Paths paths = shard.currentAgent().paths(shard.nowNanos());
        if (author < 0) {
            paths.onDialBack(
                    DatagramLayout.u64(packet, 0),
                    author == UNSOLICITED ? new Address(from.high(), from.low(), 0) : from);
        } else if (frame == null) {
            shard.network().deliver(author, from, sentMillis, packet, length);
        } else {
            Frame next = paths.forward(population.id(sender), frame);
            Interceptor relay = shard.network().interceptors().of(shard.currentLocal());
            Frame sent = next == null ? null : relay.onForward(next);
            if (next != null && paths.isArrival(next)) {
                shard.network().deliver(author, new Route(next.address(), true), sentMillis, packet, length);
            } else if (sent != null) {
                System.arraycopy(packet, 0, buffer, 0, length);
                serve(shard, sent.hop(), sent, author, length);
            }
        }
    }
}
