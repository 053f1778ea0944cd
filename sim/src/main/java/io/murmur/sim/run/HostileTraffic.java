package io.murmur.sim.run;

import static io.murmur.protocol.random.SplitMix64.mix;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Identity;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Host;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.host.Toolkit;
import io.murmur.protocol.host.Transitions;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.EntryDecoder;
import io.murmur.sim.engine.Population;
import io.murmur.sim.engine.Swarm;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/**
 * Generates datagrams from an attacker without keys. Some are random bytes. The rest are mutations of a corpus recorded
 * between two impostors, which speak the protocol but cannot forge seals.
 */
final class HostileTraffic {
    private static final int BYTES_MAX = 1_200;
    private static final int CORPUS_MAX = 256;
    private static final int UPDATES = 20;
    private static final int FLIPS_MAX = 6;
    private static final int MUTATIONS = 4;
    private static final int SEAL_BYTES = 64;

    private final Swarm swarm;
    private final List<byte[]> corpus = new ArrayList<>();

    HostileTraffic(Swarm swarm) {
        this.swarm = swarm;
    }

    /** Returns a datagram that no agent should act on. */
    byte[] datagram(long randomBits) {
        if (corpus.isEmpty()) {
            recordCorpus();
        }
        byte[] sample = corpus.get(SeededChoice.below(mix(randomBits, 1), corpus.size()))
                .clone();
        return switch (SeededChoice.below(mix(randomBits, 2), MUTATIONS)) {
            case 0 -> noise(randomBits, SeededChoice.below(mix(randomBits, 3), BYTES_MAX));
            case 1 -> Arrays.copyOf(sample, SeededChoice.below(mix(randomBits, 3), sample.length));
            case 2 -> spliced(sample, randomBits);
            default -> flipped(sample, randomBits);
        };
    }

    private static byte[] noise(long randomBits, int length) {
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) mix(randomBits, i);
        }
        return bytes;
    }

    private static byte[] flipped(byte[] sample, long randomBits) {
        for (int i = 0; i <= SeededChoice.below(mix(randomBits, 3), FLIPS_MAX); i++) {
            long flip = mix(randomBits, 4, i);
            sample[SeededChoice.below(flip, sample.length)] ^= (byte) (1 << (flip & 7));
        }
        return sample;
    }

    private byte[] spliced(byte[] head, long randomBits) {
        byte[] tail = corpus.get(SeededChoice.below(mix(randomBits, 3), corpus.size()));
        int at = SeededChoice.below(mix(randomBits, 4), Math.min(head.length, tail.length));
        byte[] spliced = tail.clone();
        System.arraycopy(head, 0, spliced, 0, at);
        return spliced;
    }

    /** Runs two impostors against each other and records their datagrams. */
    private void recordCorpus() {
        List<Impostor> impostors = List.of(new Impostor(0), new Impostor(1));
        for (int i = 0; i < UPDATES; i++) {
            byte[] key = ("forged-" + i).getBytes(UTF_8);
            impostors.get(0).agent.put(swarm.nowNanos(), key, new byte[i * i], Scope.SWARM);
        }
        impostors.forEach(impostor -> impostor.agent.start(swarm.nowNanos(), SeedList.of(List.of())));
        for (int turn = 0; turn < CORPUS_MAX && corpus.size() < CORPUS_MAX; turn++) {
            for (Impostor impostor : impostors) {
                impostor.step(impostors.get(1 - impostor.index));
            }
        }
    }

    /** An impostor and its host. */
    private final class Impostor implements Host {
        private final int index;
        private final Agent agent;
        private final Deque<Long> timers = new ArrayDeque<>();
        private final Deque<byte[]> outbox = new ArrayDeque<>();
        private final byte[] buffer = new byte[BYTES_MAX];
        private final DatagramWriter writer = new DatagramWriter();

        Impostor(int index) {
            this.index = index;
            Hasher hasher = new Hasher();
            Roster roster = Roster.of(List.of(member(0), member(1)));
            Limits limits = swarm.plan().settings().limits();
            State empty = State.empty(limits);
            EntryDecoder decoder = (bytes, offset, length) ->
                    Entry.decode(bytes, offset, length, hasher, limits) instanceof Entry.Decoding.Decoded decoded
                            ? decoded.entry()
                            : null;
            Toolkit tools = new Toolkit(hasher, decoder, Transitions.COMPUTED, entry -> true);
            Identity identity = new Identity(
                    member(index),
                    content -> new byte[SEAL_BYTES],
                    mix(swarm.plan().seed(), index),
                    Version.NEVER);
            agent = new Agent(
                    identity, swarm.plan().settings(), this, tools, roster, empty, empty, Extension.Factory.NONE);
        }

        private Member member(int number) {
            long id = swarm.population().id(number);
            return new Member(id, Population.address(number), 0, Status.ALIVE, "");
        }

        void step(Impostor other) {
            while (!outbox.isEmpty()) {
                byte[] bytes = outbox.remove();
                other.agent.receive(swarm.nowNanos(), Population.address(index), bytes, 0, bytes.length);
            }
            Long token = timers.poll();
            if (token != null) {
                agent.fire(swarm.nowNanos(), token);
            }
        }

        @Override
        public DatagramWriter borrowBuffer(Endpoint to) {
            writer.wrap(buffer, 0, BYTES_MAX);
            return writer;
        }

        @Override
        public void send(Endpoint to, DatagramWriter datagram) {
            byte[] bytes =
                    Arrays.copyOfRange(datagram.bytes(), datagram.offset(), datagram.offset() + datagram.length());
            corpus.add(bytes);
            outbox.add(bytes);
        }

        @Override
        public void schedule(long delayNanos, long token) {
            timers.add(token);
        }

        @Override
        public void observe(Event event) {}
    }
}
