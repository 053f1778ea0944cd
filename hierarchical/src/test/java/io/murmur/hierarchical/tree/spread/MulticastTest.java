package io.murmur.hierarchical.tree.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Job;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.wire.SpreadMessage;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.RecordingHost;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.Tools;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MulticastTest {
    private static final int MEMBERS = 100;
    private static final int NODES = 7;

    private final MulticastFixture stage = new MulticastFixture(0, MEMBERS);
    private final Descriptor group = MulticastFixture.group(1, 0, 0, NODES);
    private final Descriptor unit = MulticastFixture.group(2, 1, 200, 4);
    private final Multicast multicast = new Multicast(
            stage.local,
            stage.settings,
            () -> new KnownTree(List.of(group, unit, MulticastFixture.group(3, 2, 300, 4)), List.of()),
            stage.budget,
            stage.rate,
            MulticastFixture.TIMER);

    private List<RecordingHost.Sent> run(long millis) {
        stage.run(millis * Swarm.MILLI, multicast::fire);
        return stage.host.takeSent();
    }

    private void hear(int from, SpreadMessage.Carry carry, Entry... entries) {
        receive(
                from,
                carry,
                Stream.of(entries)
                        .map(entry -> new Message.Push(1, stage.hold(entry)))
                        .toList());
    }

    private void receive(int from, SpreadMessage.Carry carry, List<? extends Message> updates) {
        List<Message> messages = new ArrayList<>(List.of(MulticastFixture.wrapped(carry)));
        messages.addAll(updates);
        Bytes bytes = Datagram.from(Swarm.member(from).id(), messages.toArray(Message[]::new))
                .encoded();
        DatagramReader reader = new DatagramReader(Tools.decoder(new Hasher()));
        reader.read(bytes.toArray(), 0, bytes.length());
        Reply reply = new Reply().reset(stage.local, Swarm.address(from), Scope.SWARM);
        multicast.receive(carry, reader, reply);
        reply.flush();
    }

    private static List<Integer> numbers(RecordingHost.Sent sent) {
        return MulticastFixture.decoded(sent)
                .map(message -> ((SpreadMessage.Carry) message).number())
                .toList();
    }

    /** Holds for any number of jobs, with or without acknowledgements. */
    @Test
    void staysWithinTheSendLimitInEveryInterval() {
        int most = 0;
        for (int interval = 0; interval < 20; interval++) {
            for (int i = 0; interval < 10 && i < 40; i++) {
                hear(
                        400 + i,
                        new SpreadMessage.Carry(i, new Job(0, i % NODES, NODES), 0, 0),
                        stage.entry("key-" + interval + "-" + i, interval * 200L));
            }
            List<RecordingHost.Sent> sent = run(200);
            long payloads =
                    sent.stream().filter(MulticastFixture::carriesEntries).count();
            assertTrue(payloads <= stage.settings.payloadsMax(), payloads + " payloads");
            assertTrue(sent.size() <= stage.local.limiter().regularMax(), sent.size() + " datagrams");
            most = Math.max(most, (int) payloads);
        }
        assertEquals(stage.settings.payloadsMax(), most);
    }

    private void hear(Job job, Entry entry) {
        hear(400, new SpreadMessage.Carry(0, job, 0, 0), entry);
    }

    /** Returns the roster indexes that receive an entry, directly or through delegated jobs. */
    private Set<Integer> covered(List<RecordingHost.Sent> sent) {
        Set<Integer> places = new TreeSet<>();
        for (RecordingHost.Sent each : sent) {
            for (int index = 0; index < MEMBERS; index++) {
                if (member(index).address().equals(each.to())) {
                    places.add(index);
                }
            }
            MulticastFixture.decoded(each).forEach(message -> {
                Job share = ((SpreadMessage.Carry) message).job();
                for (int index = share.base(); index < MEMBERS; index += share.step()) {
                    places.add(index);
                }
            });
        }
        return places;
    }

    private Member member(int index) {
        return Objects.requireNonNull(stage.local.roster().at(index));
    }

    private static List<RecordingHost.Sent> carrying(Entry entry, List<RecordingHost.Sent> sent) {
        return sent.stream()
                .filter(each -> each.messages().stream()
                        .anyMatch(message -> message instanceof Message.Push push
                                && push.entry().equals(entry)))
                .toList();
    }

    private Set<Integer> places(int base) {
        Set<Integer> places = new TreeSet<>();
        for (int index = base; index < MEMBERS; index += NODES) {
            if (group.numberOf(member(index).id()) < 0) {
                places.add(index);
            }
        }
        return places;
    }

    /** Otherwise each interval's entries would use a full interval's budget, and a backlog would never drain. */
    @Test
    void anOverloadedNodeDelegatesItsShareToAFewMembers() {
        Entry alone = stage.entry("alone", 0);
        hear(new Job(0, 1, NODES), alone);
        List<RecordingHost.Sent> direct = carrying(alone, run(1_000));
        assertEquals(places(1), covered(direct));
        assertEquals(places(1).size(), direct.size());

        for (int base = 0; base < NODES; base++) {
            hear(new Job(0, base, NODES), stage.entry("flood-" + base, 1_000));
        }
        run(1);
        Entry late = stage.entry("late", 1_200);
        hear(new Job(0, 1, NODES), late);
        List<RecordingHost.Sent> handed = carrying(late, run(200));
        assertTrue(handed.size() <= direct.size() / 2, handed.size() + " datagrams");
        assertTrue(covered(handed).containsAll(places(1)), covered(handed) + " of " + places(1));
    }

    /** In the interval in which it arrived, or in a later one if that was full. */
    @Test
    void acknowledgesEveryJob() {
        List<SpreadMessage> acks = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            hear(400 + i, new SpreadMessage.Carry(i, new Job(0, 99, 100), 0, 0), stage.entry("key", 0));
        }
        for (int interval = 0; interval < 6; interval++) {
            run(200).forEach(sent -> MulticastFixture.decoded(sent)
                    .filter(SpreadMessage.CarryAck.class::isInstance)
                    .forEach(acks::add));
        }
        assertEquals(100, acks.stream().distinct().count());
    }

    @Test
    void defersAtMostOneDatagramOfAcksForAPeer() {
        int regular = stage.local.limiter().regularMax();
        for (int i = 0; i < 1_000; i++) {
            hear(400, new SpreadMessage.Carry(i, new Job(0, MEMBERS, 1), 0, 0));
        }
        assertEquals(
                regular + 100,
                run(2_000).stream().flatMap(MulticastFixture::decoded).count());
    }

    private void stream() {
        for (int i = 0; i < 32; i++) {
            stage.rate.record(stage.entry("stream", 1), 0);
        }
    }

    private static long pushes(List<RecordingHost.Sent> sent) {
        return sent.stream()
                .flatMap(each -> each.messages().stream())
                .filter(Message.Push.class::isInstance)
                .count();
    }

    @Test
    void inAStreamEntriesWaitAQuarterOfAnIntervalToShareADatagram() {
        stream();
        for (int i = 0; i < 4; i++) {
            hear(new Job(0, 1, NODES), stage.entry("key-" + i, 0));
            assertEquals(0, pushes(run(12)));
        }
        List<RecordingHost.Sent> sent = run(3);
        assertEquals(places(1).size(), sent.size());
        assertEquals(4L * sent.size(), pushes(sent));
    }

    @Test
    void aFullBatchDoesNotWait() {
        stream();
        for (int i = 0; i < 30; i++) {
            multicast.postpone(stage.hold(stage.entry("key-" + i, 0)), 1, Swarm.address(1), null);
        }
        long full = pushes(run(1));
        assertTrue(full > 20 && full < 30, full + " entries");
        assertEquals(30 - full, pushes(run(50)));
    }

    @Test
    void pushesEveryEntryWithItsTraceContext() {
        CreationContext context = new CreationContext(1, 2, 3, CreationContext.SAMPLED, 5);
        for (int i = 0; i < 60; i++) {
            Entry entry = stage.hold(stage.entry("key-" + i, i));
            stage.local.rememberContext(entry, context);
            multicast.spread(entry);
        }
        List<Message> messages =
                run(2_000).stream().flatMap(sent -> sent.messages().stream()).toList();
        List<Message.Push> pushed = messages.stream()
                .filter(Message.Push.class::isInstance)
                .map(Message.Push.class::cast)
                .toList();
        assertEquals(
                60, pushed.stream().map(push -> push.entry().key()).distinct().count());
        pushed.forEach(push -> assertEquals(context, push.context()));
        assertTrue(messages.stream().noneMatch(Message.Offer.class::isInstance));
    }

    /** The job goes to the same agent twice, and then to others. */
    @Test
    void sendsAnUnacknowledgedJobFourTimesWithBackoff() {
        assertSentAgain(group.nodes(), NODES - 1, 200, 400, 800);
    }

    /** Other groups depend on such a job, and a silent recipient may be dead. */
    @Test
    void highLevelJobsFailOverSooner() {
        assertSentAgain(unit.nodes(), unit.nodes().size(), 200, 200, 400);
    }

    /**
     * Asserts that {@code jobs} jobs are sent at first and after each pause (in milliseconds), and at no other time.
     */
    private void assertSentAgain(List<Contact> nodes, int jobs, int... pauses) {
        multicast.spread(stage.hold(stage.entry("key", 0)));
        List<List<RecordingHost.Sent>> attempts = new ArrayList<>(List.of(run(1)));
        for (int pause : pauses) {
            assertEquals(0, jobs(run(pause - 2), nodes), "within " + pause + " ms");
            attempts.add(run(2));
        }
        assertEquals(0, jobs(run(10_000), nodes), "after the last");
        for (List<RecordingHost.Sent> attempt : attempts) {
            assertEquals(jobs, jobs(attempt, nodes));
        }
        for (Contact node : nodes) {
            Set<Integer> meant = numbers(attempts.getFirst(), node);
            assertEquals(meant, numbers(attempts.get(1), node), "the same agent twice");
            assertTrue(numbers(attempts.get(2), node).stream().noneMatch(meant::contains), "then another one");
        }
    }

    private static int jobs(List<RecordingHost.Sent> sent, List<Contact> nodes) {
        return nodes.stream().mapToInt(node -> numbers(sent, node).size()).sum();
    }

    private static Set<Integer> numbers(List<RecordingHost.Sent> sent, Contact to) {
        Set<Integer> numbers = new TreeSet<>();
        sent.stream().filter(each -> each.to().equals(to.address())).forEach(each -> numbers.addAll(numbers(each)));
        return numbers;
    }

    /** A busy agent acknowledges late, and must not receive more work as a result. */
    @Test
    void aLateAckStopsRetransmission() {
        multicast.spread(stage.hold(stage.entry("key", 0)));
        List<RecordingHost.Sent> first = run(1);
        run(250);
        first.forEach(sent -> numbers(sent).forEach(number -> acknowledge(number, sent.to())));
        assertEquals(0, run(10_000).size());
    }

    private void acknowledge(int number, Address from) {
        int agent = IntStream.range(0, 500)
                .filter(index -> Swarm.address(index).equals(from))
                .findFirst()
                .orElseThrow();
        multicast.onAck(new SpreadMessage.CarryAck(number), Swarm.member(agent).id());
    }

    @Test
    void onlyItsRecipientCanAcknowledgeAJob() {
        multicast.spread(stage.hold(stage.entry("key", 0)));
        List<Integer> first = numbersOf(run(1));
        first.forEach(number -> acknowledge(number, Swarm.address(400)));
        assertTrue(numbersOf(run(1_000)).containsAll(first));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -60_000})
    void aFloodOfJobsForOneEntryDoesNotFillTheQueue(long millis) {
        Entry replayed = stage.entry("replayed", millis);
        for (int step = 1; step <= 200; step++) {
            hear(401, new SpreadMessage.Carry(step, new Job(0, 0, step), 0, 0), replayed);
        }
        assertTrue(multicast.ready());
        long jobs =
                numbersOf(carrying(replayed, run(10_000))).stream().distinct().count();
        assertTrue(millis < 0 ? jobs == 0 : jobs > 0 && jobs <= 2L * stage.settings.fanout(), jobs + " jobs");
    }

    @Test
    void anAgentThatIsCatchingUpRunsJobsForOldEntries() {
        Entry old = stage.entry("old", -60_000);
        stage.rate.recordArrival(old);
        run(100);
        hear(new Job(0, 1, NODES), old);
        assertEquals(places(1), covered(carrying(old, run(1))));
    }

    @Test
    void aJobForwardsNoEntryThatWasNotApplied() {
        Entry refused = stage.entry("refused", 0);
        receive(400, new SpreadMessage.Carry(0, new Job(0, 1, NODES), 0, 0), List.of(new Message.Push(1, refused)));
        assertEquals(0, pushes(run(1_000)));
    }

    @Test
    void aFloodOfOfferedJobsDoesNotDisplaceAnother() {
        Entry entry = stage.entry("large", 0);
        SpreadMessage.Carry carry = new SpreadMessage.Carry(0, new Job(0, 1, NODES), 0, 0);
        receive(400, carry, List.of(new Message.Offer(entry.key().prefix(), entry.version(), entry.owner())));
        for (int key = 0; key < 1_000; key++) {
            receive(401, carry, List.of(new Message.Offer(key, entry.version(), 1)));
        }
        assertTrue(multicast.arrived(stage.hold(entry), 1));
    }

    /** Otherwise a late acknowledgement of one job would complete another. */
    @Test
    void jobNumbersAreNotReusedAfterAnIdlePeriod() {
        multicast.spread(stage.hold(stage.entry("first", 0)));
        List<RecordingHost.Sent> jobs = run(1);
        List<Integer> first = numbersOf(jobs);
        jobs.forEach(sent -> numbers(sent).forEach(number -> acknowledge(number, sent.to())));
        run(10_000);
        multicast.spread(stage.hold(stage.entry("second", 10_000)));
        List<Integer> second = numbersOf(run(1));
        assertTrue(!first.isEmpty() && !second.isEmpty());
        assertTrue(second.stream().noneMatch(first::contains), first + " and " + second);
    }

    private static List<Integer> numbersOf(List<RecordingHost.Sent> sent) {
        return sent.stream().flatMap(each -> numbers(each).stream()).toList();
    }
}
