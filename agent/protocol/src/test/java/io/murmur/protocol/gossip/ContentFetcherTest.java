package io.murmur.protocol.gossip;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.RecordingHost;
import io.murmur.protocol.testing.Rig;
import io.murmur.protocol.testing.Seals;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests one agent that fetches a large value from peers that respond correctly, incorrectly or not at all. */
class ContentFetcherTest {
    private static final int PART = Fragments.PART_BYTES;
    private static final int OWNER = 1;

    private final Rig rig = new Rig(20, Settings.lan());

    private Hash hash(Bytes content) {
        return rig.hasher().value(content.toArray(), 0, content.length());
    }

    private Entry reference(Bytes content) {
        Hash hash = hash(content);
        byte[] key = Swarm.bytes(hash.hex());
        return Seals.sealed(
                Entry.reference(rig.origin(OWNER, 0, Scope.SWARM), key, hash, content.length(), rig.hasher()));
    }

    /** A fetch request, and the peer that it was sent to. */
    private record Request(int peer, int offset) {}

    private List<Request> requests(Bytes content) {
        return requests(hash(content));
    }

    private List<Request> requests(Hash hash) {
        List<Request> requests = new ArrayList<>();
        for (RecordingHost.Sent sent : rig.host().takeSent()) {
            for (Message message : sent.messages()) {
                if (message instanceof Message.Fetch(Hash wanted, int offset) && wanted.equals(hash)) {
                    requests.add(new Request(peer(sent.to()), offset));
                }
            }
        }
        return requests;
    }

    private static int peer(Address address) {
        return IntStream.range(0, 20)
                .filter(index -> Swarm.address(index).equals(address))
                .findFirst()
                .orElseThrow();
    }

    private static Message.Chunk chunk(Hash hash, Bytes content, int offset) {
        return new Message.Chunk(
                hash, content.length(), offset, content.part(offset, Math.min(PART, content.length() - offset)));
    }

    private Message.Chunk chunk(Bytes content, int offset) {
        return chunk(hash(content), content, offset);
    }

    private static Message.Chunk nothing(Hash hash) {
        return new Message.Chunk(hash, 0, 0, Bytes.NONE);
    }

    private static Bytes content(int length) {
        return ContentFetcherProperties.content(length, length);
    }

    private List<Event> outcomes() {
        return rig.events(Event.class).stream()
                .filter(event -> event instanceof Event.ContentFetched || event instanceof Event.ContentMissing)
                .toList();
    }

    @Test
    void fetchesEagerlyFromTheOwnerAndCompletesWithTheLastPart() {
        Bytes content = content(2 * PART + 500);
        rig.receive(2, new Message.Push(0, reference(content)));
        assertEquals(List.of(new Request(OWNER, 0)), requests(content));
        rig.receive(OWNER, chunk(content, 0), chunk(content, PART));
        assertEquals(List.of(), outcomes());
        rig.receive(OWNER, chunk(content, 2 * PART));
        assertEquals(List.of(new Event.ContentFetched(hash(content), content)), outcomes());
    }

    /** The id is a prefix of the key's hash, so a peer cannot substitute another key. */
    @Test
    void thePublicKeyOfAnAgentIsFetchedByItsId() {
        Bytes key = content(PublicKeyContent.BYTES);
        Hash name = PublicKeyContent.of(rig.hasher()
                .hash(Domain.IDENTITY, key.toArray(), 0, key.length())
                .prefix());
        assertTrue(rig.agent().fetchKey(rig.nowNanos(), name.prefix()));
        Bytes forged = ContentFetcherProperties.content(PublicKeyContent.BYTES, 7);
        rig.receive(requests(name).getFirst().peer(), chunk(name, forged, 0));
        assertEquals(List.of(), outcomes());
        rig.receive(requests(name).getFirst().peer(), chunk(name, key, 0));
        assertEquals(List.of(new Event.ContentFetched(name, key)), outcomes());
    }

    @Test
    void valuesAboveTheEagerLimitAreFetchedOnDemand() {
        Bytes content = content((1 << 20) + 1);
        Entry reference = reference(content);
        rig.receive(2, new Message.Push(0, reference));
        assertEquals(List.of(), requests(content));
        assertTrue(rig.agent().fetch(rig.nowNanos(), reference));
        assertEquals(List.of(new Request(OWNER, 0)), requests(content));
    }

    @Test
    void toleratesDuplicateAndReorderedParts() {
        Bytes content = content(3 * PART);
        rig.agent().fetch(rig.nowNanos(), reference(content));
        for (int offset : new int[] {PART, 0, 0, 2 * PART, PART, 0, PART, 2 * PART, 2 * PART}) {
            rig.receive(OWNER, chunk(content, offset));
        }
        assertEquals(List.of(new Event.ContentFetched(hash(content), content)), outcomes());
    }

    @Test
    void ignoresUnsolicitedChunks() {
        Bytes content = content(2 * PART);
        Bytes other = content(3 * PART);
        rig.agent().fetch(rig.nowNanos(), reference(content));
        requests(content);
        rig.receive(2, chunk(content, 0), chunk(content, PART)); // no request went to this peer
        rig.receive(OWNER, chunk(other, 0)); // this value was never requested
        Bytes tooMuch = content(PART + 1);
        rig.receive(OWNER, new Message.Chunk(hash(content), content.length(), 2 * PART, tooMuch.part(0, PART)));
        assertEquals(List.of(), outcomes());
        assertEquals(List.of(), requests(content), "no failover");
        rig.receive(OWNER, chunk(content, 0), chunk(content, PART));
        assertEquals(List.of(new Event.ContentFetched(hash(content), content)), outcomes());
    }

    @Test
    void restartsWithAnotherPeerOnAHashMismatch() {
        Bytes content = content(2 * PART);
        Bytes forged = ContentFetcherProperties.content(2 * PART, 77);
        rig.agent().fetch(rig.nowNanos(), reference(content));
        requests(content);
        rig.receive(OWNER, chunk(hash(content), forged, 0), chunk(hash(content), forged, PART));
        assertEquals(List.of(), outcomes());
        Request next = requests(content).getFirst();
        assertEquals(0, next.offset());
        rig.receive(next.peer(), chunk(content, 0), chunk(content, PART));
        assertEquals(List.of(new Event.ContentFetched(hash(content), content)), outcomes());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2 * PART - 1, 5 * PART})
    void failsOverIfAPeerLacksTheValueOrReportsAnotherLength(int total) {
        Bytes content = content(2 * PART);
        rig.agent().fetch(rig.nowNanos(), reference(content));
        requests(content);
        rig.receive(OWNER, new Message.Chunk(hash(content), total, 0, content.part(0, Math.min(total, PART))));
        assertEquals(List.of(), outcomes());
        Request next = requests(content).getFirst();
        assertEquals(0, next.offset());
        assertNotEquals(OWNER, next.peer());
    }

    @Test
    void resumesFromTheSameOffsetAfterATimeout() {
        Bytes content = content(3 * PART);
        rig.agent().fetch(rig.nowNanos(), reference(content));
        rig.receive(OWNER, chunk(content, 0));
        requests(content);
        rig.run(SECOND);
        Request next = requests(content).getFirst();
        assertEquals(PART, next.offset());
    }

    /** The agent sends thirteen requests in all, alternating between the owner and random peers. */
    @Test
    void reportsAValueThatNoPeerHasAsMissing() {
        Bytes content = content(2 * PART);
        rig.agent().fetch(rig.nowNanos(), reference(content));
        int attempts = 0;
        List<Event> outcomes = outcomes();
        while (outcomes.isEmpty()) {
            Request request = requests(content).getFirst();
            assertTrue(attempts++ < 13, "too many requests");
            rig.receive(request.peer(), nothing(hash(content)));
            outcomes = outcomes();
        }
        assertEquals(List.of(new Event.ContentMissing(hash(content))), outcomes);
        assertEquals(13, attempts);
        rig.run(10 * SECOND);
        assertEquals(List.of(), requests(content), "no further requests");
        assertTrue(rig.agent().fetch(rig.nowNanos(), reference(content)), "a new fetch can start");
        assertEquals(1, requests(content).size());
    }

    @Test
    void corruptResponsesCannotProlongAFetchForever() {
        Bytes content = content(PART);
        Bytes forged = ContentFetcherProperties.content(PART, 77);
        rig.agent().fetch(rig.nowNanos(), reference(content));
        int attempts = 0;
        for (List<Request> requests = requests(content); !requests.isEmpty(); requests = requests(content)) {
            assertTrue(attempts++ < 14, "too many requests");
            rig.receive(requests.getFirst().peer(), chunk(hash(content), forged, 0));
        }
        assertEquals(List.of(new Event.ContentMissing(hash(content))), outcomes());
    }

    /** A repeated part is not progress, so the agent fails over. */
    @Test
    void repeatedPartsDoNotStallAFetch() {
        Bytes content = content(3 * PART);
        rig.agent().fetch(rig.nowNanos(), reference(content));
        requests(content);
        for (int i = 0; i < 50; i++) {
            rig.receive(OWNER, chunk(content, PART)).run(20 * MILLI);
        }
        assertFalse(requests(content).isEmpty());
    }

    @Test
    void reportsAValueAsMissingIfNoPeerResponds() {
        Bytes content = content(2 * PART);
        rig.agent().fetch(rig.nowNanos(), reference(content));
        List<Event> outcomes = new ArrayList<>();
        for (int i = 0; i < 100 && outcomes.isEmpty(); i++) {
            rig.run(SECOND);
            outcomes.addAll(outcomes());
        }
        assertEquals(List.of(new Event.ContentMissing(hash(content))), outcomes);
    }

    @Test
    void runsAtMostSixteenFetchesAtATime() {
        List<Bytes> contents =
                IntStream.range(0, 17).mapToObj(i -> content(PART + i)).toList();
        for (Bytes content : contents.subList(0, 16)) {
            assertTrue(rig.agent().fetch(rig.nowNanos(), reference(content)));
        }
        assertTrue(rig.agent().fetch(rig.nowNanos(), reference(contents.get(3))), "already in flight");
        assertFalse(rig.agent().fetch(rig.nowNanos(), reference(contents.get(16))));
        assertEquals(List.of(), requests(contents.get(16)));
        Bytes first = contents.getFirst();
        rig.receive(OWNER, new Message.Chunk(hash(first), first.length(), 0, first));
        assertEquals(1, outcomes().size());
        assertTrue(rig.agent().fetch(rig.nowNanos(), reference(contents.get(16))));
    }

    @Test
    void doesNotFetchAStoredValue() {
        Bytes content = content(2 * PART);
        rig.host().store(hash(content), content);
        assertTrue(rig.agent().fetch(rig.nowNanos(), reference(content)));
        rig.run(SECOND);
        assertEquals(List.of(), requests(content));
    }

    @Test
    void doesNotFetchAValueAboveTheMaximumLength() {
        Entry absurd = Seals.sealed(Entry.reference(
                rig.origin(OWNER, 0, Scope.SWARM), Swarm.bytes("k"), hash(content(1)), Long.MAX_VALUE, rig.hasher()));
        assertFalse(rig.agent().fetch(rig.nowNanos(), absurd));
        rig.receive(2, new Message.Push(0, absurd));
        assertEquals(absurd, rig.agent().state().get(absurd.key()));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, PART, 3 * PART - 1, 3 * PART, 1 << 26})
    void servesAWindowFromTheRequestedOffsetAndNothingBeyondTheEnd(int offset) {
        Bytes content = content(3 * PART);
        rig.host().store(hash(content), content);
        rig.run(50 * MILLI).sent();
        rig.receive(2, new Message.Fetch(hash(content), offset));
        List<Message> chunks = rig.sentTo(Swarm.address(2)).stream()
                .filter(Message.Chunk.class::isInstance)
                .toList();
        List<Message> expected = new ArrayList<>();
        for (int at = offset; at >= 0 && at < content.length(); at += PART) {
            expected.add(chunk(content, at));
        }
        assertEquals(expected.isEmpty() ? List.of(nothing(hash(content))) : expected, chunks);
    }

    @Test
    void respondsWithAtMostEightPartsPerRequest() {
        Bytes content = content(100 * PART);
        rig.host().store(hash(content), content);
        rig.run(50 * MILLI).sent();
        rig.receive(2, new Message.Fetch(hash(content), 7));
        long chunks = rig.sentTo(Swarm.address(2)).stream()
                .filter(Message.Chunk.class::isInstance)
                .count();
        assertEquals(8, chunks);
    }
}
