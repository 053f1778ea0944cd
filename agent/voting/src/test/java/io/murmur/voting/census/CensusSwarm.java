package io.murmur.voting.census;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.identity.IdentitySigner;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import io.murmur.voting.Decider;
import io.murmur.voting.VotingExtension;
import io.murmur.voting.census.proof.AggregateScheme;
import io.murmur.voting.census.proof.CensusCertificate;
import io.murmur.voting.census.proof.Place;
import io.murmur.voting.census.proof.Roll;
import io.murmur.voting.chain.VoteOutcome;
import io.murmur.voting.proof.Question;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A flat swarm in which agent 0 holds a roll, and all others request their places from it. */
final class CensusSwarm {
    static final int ASKER = 0;

    final Swarm swarm;
    final TestRoll roll;
    private final Map<Long, TestHost> hosts = new HashMap<>();
    private long restarts;
    private long nonces;

    /** One agent's keys and disk, which outlast its restarts. */
    final class TestHost implements CensusHost, RecordStore {
        final Map<String, Bytes> disk = new TreeMap<>();
        boolean isFull;

        /** Whether a write times out, although it completes. */
        boolean isSlow;

        private final long id;
        private @Nullable Place place;

        TestHost(long id) {
            this.id = id;
        }

        @Override
        public Bytes authority() {
            return TestRoll.AUTHORITY;
        }

        @Override
        public Hash identity() {
            return Hash.of(id, 0, 0, 0);
        }

        @Override
        public IdentitySigner signer() {
            return new IdentitySigner() {
                @Override
                public Bytes publicKey() {
                    return TestRoll.key(id, 32);
                }

                @Override
                public Bytes sign(Hash subject) {
                    return TestRoll.sign(publicKey(), subject);
                }
            };
        }

        @Override
        public SignatureCheck signatures() {
            return roll;
        }

        @Override
        public AggregateScheme scheme() {
            return roll;
        }

        @Override
        public Bytes sign(Hash subject) {
            return TestRoll.sum(IntStream.of(Objects.requireNonNull(place).index()), subject);
        }

        @Override
        public @Nullable Place place(Hash root) {
            return place;
        }

        @Override
        public void store(Place own) {
            place = own;
        }

        @Override
        public @Nullable Roll roll(Hash root) {
            return root.equals(roll.header().root()) ? roll : null;
        }

        @Override
        public RecordStore store() {
            return this;
        }

        @Override
        public Map<String, Bytes> readAll() {
            return disk;
        }

        @Override
        public boolean persist(Map<String, Bytes> changes) {
            Map<String, Bytes> before = new TreeMap<>(disk);
            if (!isFull) {
                disk.putAll(changes);
                disk.values().removeIf(Bytes.NONE::equals);
            }
            return !isFull && (!isSlow || disk.equals(before));
        }
    }

    CensusSwarm(int agents, long seed) {
        this(agents, TestRoll.ofEqual(agents), seed);
    }

    CensusSwarm(int agents, TestRoll roll, long seed) {
        this.roll = roll;
        swarm = new Swarm(Settings.lan(), seed).extending(local -> {
            VotingExtension flat = new VotingExtension(local, null);
            flat.enableCensuses(hosts.computeIfAbsent(local.id(), TestHost::new));
            return flat;
        });
        Roster all =
                Roster.of(IntStream.range(0, agents).mapToObj(Swarm::member).toList());
        IntStream.range(0, agents).forEach(_ -> swarm.add(all, swarm.emptyState(), List.of()));
    }

    TestHost host(int agent) {
        return Objects.requireNonNull(hosts.get(Swarm.member(agent).id()));
    }

    Censuses censuses(int agent) {
        return Objects.requireNonNull(((Decider) swarm.agent(agent).extension()).censuses());
    }

    <T> T call(int agent, Function<Censuses, T> call) {
        List<T> result = new ArrayList<>();
        swarm.act(agent, _ -> result.add(call.apply(censuses(agent))));
        return result.getFirst();
    }

    Question question(long seconds) {
        return new Question("Deploy?", Question.YES_OR_NO, swarm.nowNanos() / Swarm.MILLI + 1_000 * seconds);
    }

    AskOutcome ask(Question question) {
        return call(
                ASKER, censuses -> censuses.ask(swarm.nowNanos(), roll.header().root(), question, ++nonces));
    }

    /** Opens a census, and waits until every agent of the roll may vote. */
    Hash open(long seconds) {
        Hash id = assertInstanceOf(AskOutcome.Opened.class, ask(question(seconds)))
                .census();
        await(
                30,
                () -> IntStream.range(0, roll.header().size())
                        .allMatch(agent -> shows(agent, id, CensusView::hasPlace)));
        return id;
    }

    VoteOutcome vote(int agent, Hash id, int choice) {
        return call(agent, censuses -> censuses.vote(swarm.nowNanos(), id, choice));
    }

    void vote(IntStream agents, Hash id, int choice) {
        agents.forEach(agent -> assertEquals(VoteOutcome.CAST, vote(agent, id, choice)));
    }

    boolean shows(int agent, Hash id, Predicate<CensusView> condition) {
        return censuses(agent).view().stream().anyMatch(view -> view.id().equals(id) && condition.test(view));
    }

    CensusView view(int agent, Hash id) {
        return censuses(agent).view().stream()
                .filter(view -> view.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    /** Waits until the asker has closed a census, and returns its result. */
    CensusResult awaitResult(Hash id, int seconds) {
        await(seconds, () -> !view(ASKER, id).result().isOpen());
        return view(ASKER, id).result();
    }

    CensusCertificate awaitCertificate(Hash id, int seconds) {
        assertEquals(CensusResult.Stage.CERTIFIED, awaitResult(id, seconds).stage());
        CensusCertificate certificate = Objects.requireNonNull(censuses(ASKER).certificate(id));
        assertEquals(
                CensusCertificate.Validity.VALID, certificate.verify(roll, TestRoll.AUTHORITY, roll, new Hasher()));
        return certificate;
    }

    void await(int seconds, BooleanSupplier condition) {
        for (int step = 0; step < 10 * seconds && !condition.getAsBoolean(); step++) {
            swarm.run(Swarm.SECOND / 10);
        }
        assertTrue(condition.getAsBoolean(), "not within " + seconds + " s");
    }

    void restart(int agent) {
        swarm.crash(agent);
        swarm.resume(agent, ++restarts, (agent + 1) % swarm.size());
    }

    /** Delivers a message under its sender's id, without that agent's kernel. */
    void inject(int from, int to, CensusMessage message) {
        swarm.deliver(
                Swarm.address(from),
                to,
                Datagram.from(Swarm.member(from).id(), message.wrap()).encoded(),
                0);
    }

    /** Replaces each census message that a liar sends; with null, drops it. */
    void lie(IntPredicate liars, Function<CensusMessage, @Nullable CensusMessage> lie) {
        swarm.rewriting((from, _, bytes) -> {
            if (!liars.test(from)) {
                return bytes;
            }
            Datagram sent = Datagram.decoded(bytes);
            List<Message> altered = new ArrayList<>();
            for (Message message : sent.messages()) {
                CensusMessage own = message instanceof Message.Extension(Bytes body) ? CensusMessage.read(body) : null;
                CensusMessage replaced = own == null ? null : lie.apply(own);
                if (own == null || replaced != null) {
                    altered.add(replaced == null ? message : replaced.wrap());
                }
            }
            return new Datagram(
                            sent.sender(),
                            sent.group(),
                            sent.reach(),
                            sent.roster(),
                            sent.watermark(),
                            sent.root(),
                            altered)
                    .encoded();
        });
    }

    /** Returns the census messages sent since the history was cleared. */
    List<CensusMessage> sent() {
        return swarm.history().sendings().stream()
                .flatMap(sending -> sending.sent().messages().stream())
                .flatMap(message -> Stream.ofNullable(
                        message instanceof Message.Extension(Bytes body) ? CensusMessage.read(body) : null))
                .toList();
    }
}
