package io.murmur.sim.engine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.sim.engine.Outbox.InFlight;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class ShardInboxProperties {
    private static final Plan.Layout LAYOUT = new Plan.Layout(700, 256);

    @Property(tries = 100)
    void datagramsArriveUnchangedAndInOneOrderWhicheverThreadsSentThem(
            @ForAll long seed, @ForAll @IntRange(max = 2_000) int count) {
        Random random = new Random(seed);
        ChunkPool pool = new ChunkPool();
        Worker[] workers = new Worker[3];
        Arrays.setAll(workers, _ -> new Worker(pool, LAYOUT, 1));
        List<InFlight> sent = datagrams(random, count);
        Collections.shuffle(sent, random);
        sent.forEach(datagram -> workers[random.nextInt(workers.length)].outbox.restore(datagram));
        sent.sort(Comparator.comparingInt(InFlight::receiver)
                .thenComparingInt(InFlight::timeNanos)
                .thenComparingInt(InFlight::sender)
                .thenComparingInt(InFlight::sequence));

        int received = 0;
        ShardInbox inbox = workers[0].inbox;
        for (int shard = 0; shard < LAYOUT.shards(); shard++) {
            inbox.gather(workers, 0, shard, LAYOUT.count(shard));
            for (int i = 0; i < inbox.size(); ) {
                for (int end = inbox.open(i, inbox.receiver(i)); i < end; i++) {
                    InFlight expected = sent.get(received++);
                    assertEquals(expected.receiver(), LAYOUT.first(shard) + inbox.receiver(i));
                    assertEquals(expected.sender(), inbox.sender(i));
                    assertEquals(expected.timeNanos(), inbox.time(i));
                    int length = inbox.read(i);
                    assertArrayEquals(expected.bytes(), Arrays.copyOf(inbox.datagram(), length));
                }
            }
        }
        assertEquals(count, received);
    }

    /** Returns datagrams of any length whose headers differ in at most one byte, and whose sequence numbers wrap. */
    private static List<InFlight> datagrams(Random random, int count) {
        byte[] common = new byte[Packet.DATAGRAM_BYTES_MAX];
        random.nextBytes(common);
        List<InFlight> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int length = 1 + random.nextInt(random.nextBoolean() ? 2 * DatagramLayout.HEADER_BYTES : common.length);
            byte[] bytes = Arrays.copyOf(common, length);
            bytes[random.nextInt(length)]++;
            int receiver = random.nextInt(random.nextBoolean() ? 3 : LAYOUT.agents());
            all.add(new InFlight(0, receiver, random.nextInt(3), random.nextInt(3), 65_000 + i, bytes));
        }
        return all;
    }
}
