package io.murmur.sim.engine;

import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.sim.network.PairKeys;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * The greetings of a shard's agents on {@link Machines}. Hello and response are packets that wait for a core, so late
 * agents greet slowly. The confirm travels with the datagrams that have waited. The limits are those of a real agent.
 */
final class Greetings implements KeyExchange {
    private static final int WAITING_MAX = 64;
    private static final long TIMEOUT_NANOS = 2_000_000_000L;
    private static final long HELLO_INTERVAL_NANOS = 100_000_000L;
    private static final long HELLO_LAG_NANOS_MAX = 1_000_000_000L;

    /** Starts a greeting, and no datagram of a kernel. The length tells hello from response. */
    private static final long MARK = 0xFF47_5245_4554_FFFFL;

    private static final byte[] GREETING =
            ByteBuffer.allocate(PairKeys.RESPONSE_BYTES).putLong(MARK).array();

    /** By agent and peer. */
    private final Map<Integer, Map<Integer, Backlog>> backlogs = new HashMap<>();

    /** The packets of each agent that its kernel did not send, or sent earlier. */
    private final int[] posted;

    private record Waiting(long sinceNanos, Bytes bytes) {}

    private static final class Backlog {
        final ArrayDeque<Waiting> datagrams = new ArrayDeque<>(2);
        long helloNanos;
    }

    Greetings(int agents) {
        posted = new int[agents];
    }

    @Override
    public int overhead(int local) {
        return posted[local];
    }

    @Override
    public void discard(int agent) {
        backlogs.remove(agent);
    }

    @Override
    public void greetAndSend(Shard shard, int peer, Packet packet) {
        Backlog backlog = backlogs.computeIfAbsent(shard.current(), _ -> new HashMap<>())
                .computeIfAbsent(peer, _ -> new Backlog());
        if (backlog.datagrams.size() == WAITING_MAX) {
            backlog.datagrams.remove();
        }
        backlog.datagrams.add(new Waiting(shard.nowNanos(), Bytes.copyOf(packet.bytes, packet.offset, packet.length)));
        if (shard.nowNanos() - backlog.helloNanos >= HELLO_INTERVAL_NANOS) {
            backlog.helloNanos = shard.nowNanos();
            greet(shard, peer, PairKeys.HELLO_BYTES);
        }
    }

    @Override
    public boolean receive(Shard shard, int peer, byte[] packet, int length) {
        if (length < Long.BYTES || DatagramLayout.u64(packet, 0) != MARK) {
            return false;
        }
        if (length == PairKeys.HELLO_BYTES) {
            if (shard.loop().lagNanos() < HELLO_LAG_NANOS_MAX) {
                greet(shard, peer, PairKeys.RESPONSE_BYTES);
            }
        } else if (backlogs.getOrDefault(shard.current(), Map.of()).containsKey(peer)) {
            shard.counters().greeting(PairKeys.CONFIRM_BYTES);
            shard.network().pair(peer);
        }
        return true;
    }

    /** Sends the datagrams that have waited for the current agent's new key. */
    @Override
    public void onNewKey(Shard shard, int peer) {
        shard.machines().chargeGreeting();
        Map<Integer, Backlog> own = backlogs.get(shard.current());
        Backlog backlog = own == null ? null : own.remove(peer);
        if (backlog == null) {
            return;
        }
        for (Waiting datagram : backlog.datagrams) {
            if (shard.nowNanos() - datagram.sinceNanos <= TIMEOUT_NANOS) {
                int length = datagram.bytes.length();
                int room = Math.max(length, DatagramLayout.HEADER_BYTES); // a liar's may be shorter than a header
                post(shard, peer, Arrays.copyOf(datagram.bytes.toArray(), room), length);
            }
        }
    }

    private void greet(Shard shard, int peer, int length) {
        shard.counters().greeting(length);
        post(shard, peer, GREETING, length);
    }

    private void post(Shard shard, int peer, byte[] bytes, int length) {
        posted[shard.currentLocal()]++;
        shard.network().postAtOnce(peer, bytes, length);
    }
}
