package io.murmur.protocol.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.HybridClock;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.RecordingHost;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.Tools;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what one agent sends through its host. */
class AgentContextTest {
    private static final Address PEER = new Address(0, 2, 7946);

    private final RecordingHost host = new RecordingHost();
    private final Toolkit tools = Tools.plain(entry -> true);

    private MutableContext local(int datagramsMax, Member... others) {
        return local(new SendBudget(datagramsMax, datagramsMax, 0, 1_000), others);
    }

    private MutableContext local(SendBudget budget, Member... others) {
        List<Member> all = new ArrayList<>(List.of(others));
        all.add(member(1, Status.ALIVE));
        State state = State.empty(Limits.DEFAULT);
        return new MutableContext(
                1, host, tools, new SeededRandom(9), budget, Roster.of(all), state, new HybridClock(0, 1_000));
    }

    private static Member member(long id, Status status) {
        return new Member(id, new Address(0, id, 7946), 0, status, "");
    }

    private Entry entry(int valueBytes) {
        return Entry.put(new Origin(1, 1, Scope.SWARM), new byte[] {1}, new byte[valueBytes], tools.hasher());
    }

    @Test
    void anotherDatagramDoesNotOverwriteAnOpenReply() {
        MutableContext local = local(10);
        Reply reply = tools.reply().reset(local, PEER, Scope.GROUP);

        reply.add(new Message.Ack(1));
        local.send(new Address(0, 3, 7946), new Message.Ack(2));
        reply.add(new Message.Ack(3));
        reply.flush();

        assertEquals(
                List.of(new Message.Ack(1), new Message.Ack(2), new Message.Ack(3)),
                host.takeSent().stream()
                        .flatMap(sent -> sent.messages().stream())
                        .toList());
    }

    @Test
    void sendsNoMoreThanItsBudgetInAnInterval() {
        MutableContext local = local(3);
        local.now(5_000);
        for (int i = 0; i < 10; i++) {
            assertEquals(i < 3, local.send(PEER, new Message.Same(i)));
        }
        assertEquals(3, host.takeSent().size());
        assertEquals(
                7,
                host.takeEvents().stream()
                        .filter(Event.Throttled.class::isInstance)
                        .count());
        local.now(5_999);
        assertFalse(local.send(PEER, new Message.Same(0)));
        local.now(6_000);
        assertTrue(local.send(PEER, new Message.Same(0)));
    }

    /** Part of the budget is reserved for urgent messages, which may also use the rest. */
    @Test
    void urgentMessagesHaveAReservedBudget() {
        MutableContext local = local(new SendBudget(5, 5, 2, 1_000));
        local.now(5_000);
        for (int i = 0; i < 4; i++) {
            assertEquals(i < 3, local.send(PEER, new Message.Same(i)));
        }
        for (int i = 0; i < 4; i++) {
            assertEquals(i < 2, local.sendUrgent(PEER, new Message.Same(i)));
        }
        local.now(6_000);
        for (int i = 0; i < 6; i++) {
            assertEquals(i < 5, local.sendUrgent(PEER, new Message.Same(i)));
        }
        assertEquals(10, host.takeSent().size());
    }

    /** Datagrams without entries are still sent, and the reply reports that it was throttled. */
    @Test
    void sendsNoMoreEntriesThanItsPayloadBudgetInAnInterval() {
        MutableContext local = local(new SendBudget(10, 2, 0, 1_000));
        for (int interval = 5; interval < 8; interval++) {
            local.now(interval * 1_000L);
            Reply reply = new Reply().reset(local, PEER, Scope.GROUP);
            for (int i = 0; i < 4; i++) {
                assertEquals(i < 2, reply.push(0, entry(900), null), "one to a datagram");
                reply.add(new Message.Same(i));
            }
            reply.flush();
            assertFalse(local.send(PEER, new Message.Push(0, entry(1))));
            assertFalse(local.send(PEER, new Message.Fragment(1, 2, 3, 0, Bytes.of(new byte[3]))));
            assertFalse(local.sendUrgent(PEER, new Message.Chunk(Hash.ZERO, 3, 0, Bytes.of(new byte[3]))));
            assertTrue(local.send(PEER, new Message.Same(4)));
            List<Message> messages = host.takeSent().stream()
                    .flatMap(sent -> sent.messages().stream())
                    .toList();
            assertEquals(
                    2, messages.stream().filter(Message.Push.class::isInstance).count());
            assertEquals(
                    5, messages.stream().filter(Message.Same.class::isInstance).count());
            assertEquals(List.of(new Event.Throttled()), host.takeEvents());
        }
    }

    /** No other datagram may use the budget reserved for queued entries, in whatever order they are sent. */
    @Test
    void queuedEntriesAreAllSentInTheIntervalReservedForThem() {
        SeededRandom random = new SeededRandom(3);
        for (int interval = 1; interval < 500; interval++) {
            int all = 2 + random.nextInt(12);
            int kept = random.nextInt(all);
            SendBudget budget = new SendBudget(all, 1 + random.nextInt(all), kept, 1_000);
            MutableContext local = local(budget);
            int waiting = 1 + random.nextInt(Math.min(budget.payloadsMax(), all - kept));
            local.limiter().reserveForEntries(waiting);
            local.now(interval * 1_000L);
            for (int i = 0; i < waiting; i++) {
                for (int others = random.nextInt(2 * all); others > 0; others--) {
                    if (random.nextInt(2) == 0) {
                        local.send(PEER, new Message.Same(i));
                    } else {
                        local.sendUrgent(PEER, new Message.Same(i));
                    }
                }
                assertTrue(local.send(PEER, new Message.Push(0, entry(1))), budget + ", " + waiting + " wait");
            }
            assertTrue(host.takeSent().size() <= all);
        }
    }

    @Test
    void honoursTheReservesForEntriesResponsesAndUrgentMessages() {
        MutableContext local = local(new SendBudget(12, 4, 2, 1_000));
        local.now(5_000);
        assertTrue(local.send(PEER, new Message.Same(0)));
        local.limiter().reserveForEntries(4);
        assertEquals(9, others(local), "from the next interval on");
        local.now(6_000);
        assertEquals(3, others(local), "10, less 4 for queued entries and 3 for responses");
        for (int i = 0; i < 4; i++) {
            assertEquals(i < 2, local.sendUrgent(PEER, new Message.Same(i)));
        }
        for (int i = 0; i < 5; i++) {
            assertEquals(i < 4, local.send(PEER, new Message.Push(0, entry(1))));
        }
        assertEquals(3, others(local), "the response reserve");
        local.limiter().reserveForEntries(0);
        local.now(7_000);
        assertEquals(10, others(local), "nothing is queued");
    }

    private static int others(MutableContext local) {
        int count = 0;
        while (local.send(PEER, new Message.Same(count))) {
            count++;
        }
        return count;
    }

    /** Computing a root is expensive. */
    @Test
    void sendsItsRootOnlyWithMessagesThatNeedIt() {
        MutableContext local = local(100);
        local.state(local.state().apply(List.of(entry(1))));
        long hashes = tools.hasher().count();
        local.send(PEER, new Message.Offer(1, 2, 3));
        local.send(PEER, new Message.Want(1, 0));
        local.send(PEER, new Message.Push(1, entry(1)));
        local.send(PEER, new Message.Nack(1));
        assertTrue(host.takeSent().stream()
                .allMatch(sent -> Datagram.decoded(sent.bytes()).root().isZero()));
        assertEquals(hashes + 3, tools.hasher().count(), "the three of the entry that is pushed");
        local.send(PEER, new Message.Digest(1));
        local.send(PEER, new Message.Ping(1, 2));
        local.send(PEER, new Message.Ack(1));
        assertTrue(host.takeSent().stream()
                .allMatch(sent -> Datagram.decoded(sent.bytes())
                        .root()
                        .equals(local.state().root())));
    }

    @Test
    void aBandwidthBoundsTheBytesOfAnIntervalWhateverTheSizeOfTheDatagrams() {
        SendBudget budget = SendBudget.ofBandwidth(1 << 20, 0, 0, 200_000_000);
        Address to = Swarm.address(1);
        for (int size : new int[] {1, 100, 1_000}) {
            MutableContext local = local(budget);
            Message message = new Message.Extension(Bytes.of(new byte[size]));
            int cost = DatagramLayout.HEADER_BYTES + 3 + size + SendBudget.OVERHEAD_BYTES;
            int sent = 0;
            while (local.limiter().hasBudget()) {
                assertTrue(local.send(to, message));
                sent++;
            }
            assertFalse(local.send(to, message));
            assertTrue(sent * cost > 0.8 * budget.bytesMax(), "small datagrams cost less: " + sent);
            while (local.sendUrgent(to, message)) {
                sent++;
            }
            assertTrue(sent * cost <= budget.bytesMax(), sent + " datagrams of " + cost + " bytes");
            assertTrue(sent * cost > 0.8 * budget.bytesMax() + budget.kept() * cost, "the urgent reserve");
        }
    }

    @Test
    void rejectsAnInvalidSendBudget() {
        assertThrows(IllegalArgumentException.class, () -> new SendBudget(0, 0, 0, 1));
        assertThrows(IllegalArgumentException.class, () -> new SendBudget(1, 1, 0, 0));
        assertThrows(IllegalArgumentException.class, () -> new SendBudget(2, 0, 0, 1));
        assertThrows(IllegalArgumentException.class, () -> new SendBudget(2, 3, 0, 1));
    }

    @Test
    void timeNeverGoesBack() {
        MutableContext local = local(1);
        local.now(7);
        local.now(3);
        assertEquals(7, local.nowNanos());
    }

    @Test
    void drawsOnlyLivePeers() {
        MutableContext local = local(1, member(2, Status.ALIVE), member(3, Status.DEAD), member(4, Status.SUSPECT));
        boolean[] met = new boolean[5];
        for (int i = 0; i < 500; i++) {
            Member peer = local.randomPeer();
            assertNotNull(peer);
            met[(int) peer.id()] = true;
        }
        assertFalse(met[1] || met[3]);
        assertTrue(met[2] && met[4]);
        assertEquals(2, local.peers());
        assertNull(local(1).randomPeer());
        assertEquals(0, local(1).peers());
    }

    /** On the minority side of a partition, the agent must find the few live members among many dead ones. */
    @Test
    void findsTheOnlyLivePeerAmongThousandsOfDead() {
        Member[] others = new Member[3_000];
        for (int i = 0; i < others.length; i++) {
            others[i] = member((i + 2) * 0x9E3779B97F4A7C15L, i == 1_234 ? Status.ALIVE : Status.DEAD);
        }
        MutableContext local = local(1, others);
        for (int i = 0; i < 20; i++) {
            assertEquals(others[1_234], local.randomPeer());
        }
    }

    @Test
    void aReplyPacksMessagesIntoAsFewDatagramsAsPossible() {
        Reply reply = new Reply().reset(local(100), PEER, Scope.GROUP);
        List<Message> messages = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            Message message = new Message.Offer(i, i, i);
            messages.add(message);
            reply.add(message);
        }
        reply.flush();
        reply.flush();
        List<RecordingHost.Sent> sent = host.takeSent();
        assertEquals(12, sent.size());
        assertEquals(
                messages, sent.stream().flatMap(one -> one.messages().stream()).toList());
        assertTrue(sent.stream()
                .allMatch(one -> one.to().equals(PEER) && one.bytes().length() <= 1_200));
        assertFalse(reply.exhausted());
    }

    @Test
    void anEmptyReplySendsNothing() {
        new Reply().reset(local(1), PEER, Scope.GROUP).flush();
        assertTrue(host.takeSent().isEmpty());
    }

    @Test
    void aReplyRejectsAnEntryThatIsLongerThanADatagram() {
        Reply reply = new Reply().reset(local(100), PEER, Scope.GROUP);
        assertFalse(reply.push(0, entry(2_000), null));
        assertTrue(reply.push(0, entry(1_000), null));
        assertTrue(reply.push(0, entry(900), null));
        reply.flush();
        assertEquals(2, host.takeSent().size());
    }

    @Test
    void aReplyReportsAnExhaustedBudget() {
        Reply reply = new Reply().reset(local(2), PEER, Scope.GROUP);
        for (int i = 0; i < 500; i++) {
            reply.add(new Message.Offer(i, i, i));
        }
        assertTrue(reply.exhausted());
        assertEquals(2, host.takeSent().size());
    }
}
