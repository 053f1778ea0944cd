package io.murmur.voting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.identity.IdentitySigner;
import io.murmur.protocol.identity.Revocation;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.chain.DecisionEvent;
import io.murmur.voting.chain.DecisionNames;
import io.murmur.voting.chain.DecisionSettings;
import io.murmur.voting.chain.VoteOutcome;
import io.murmur.voting.chain.VoterDirectory;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.Nominee;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.epoch.WeightRule;
import io.murmur.voting.proof.Ballot;
import io.murmur.voting.proof.DecisionCodec;
import io.murmur.voting.proof.Question;
import io.murmur.voting.proof.StartedEpoch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A swarm of voting agents in virtual time. Signatures are hashes, which only a test forges. */
public final class DecidingSwarm {
    static final Bytes AUTHORITY = key(-1);

    private final Hasher hasher = new Hasher();
    private final Map<Long, Disk> disks = new HashMap<>();
    private final Map<Long, Bytes> keys = new HashMap<>();
    private final Map<Long, MutableContext> contexts = new HashMap<>();
    private final Swarm swarm;
    private final BiFunction<MutableContext, Decisions, Extension> extensions;
    private final DecisionSettings settings;
    private final Map<String, Entry> asked = new HashMap<>();
    private Bytes authority = AUTHORITY;
    private List<Bytes> trusted = List.of(AUTHORITY);
    private int restarts;
    private @Nullable Epoch epoch;

    /** Creates a flat swarm whose first agents vote. */
    DecidingSwarm(int agents, int voters, long seed) {
        this(agents, voters, seed, DecisionSettings.LOCAL);
    }

    DecidingSwarm(int agents, int voters, long seed, DecisionSettings settings) {
        this(agents, voters, seed, settings, VotingExtension::new, 3);
    }

    /** Creates a swarm with any extension, and names its first agents as voters once it has had time to form. */
    public DecidingSwarm(
            int agents,
            int voters,
            long seed,
            DecisionSettings settings,
            BiFunction<MutableContext, Decisions, Extension> extensions,
            int formingSeconds) {
        this.settings = settings;
        this.extensions = extensions;
        swarm = new Swarm(Settings.lan(), seed).extending(this::extension);
        List<Member> members = IntStream.range(0, agents).mapToObj(this::member).toList();
        for (Member member : members) {
            swarm.join(member, member.address(), 0);
        }
        run(formingSeconds);
        found(IntStream.range(0, voters));
        run(3);
    }

    /** Has the authority name the first or the next voters. */
    public void found(IntStream voters) {
        foundAfter(epoch, voters);
    }

    /** Has the authority name voters that replace those of the given epoch. */
    void foundAfter(@Nullable Epoch before, IntStream voters) {
        List<Nominee> nominees = voters.mapToObj(voter -> new Nominee(key(voter), 1, "principal " + voter))
                .toList();
        Epoch next =
                Epoch.named(before, swarm.nowNanos() / Swarm.MILLI, Hash.ZERO, WeightRule.BALANCED, nominees, hasher);
        epoch = next;
        SignedEpoch signedEpoch = new SignedEpoch(next, sign(authority, SignedEpoch.subject(next, hasher)));
        int publisher =
                IntStream.range(0, swarm.size()).filter(swarm::runs).findFirst().orElseThrow();
        write(publisher, DecisionNames.epoch(next), signedEpoch.encode());
    }

    /** Restarts all running agents with the key of an authority. */
    void trust(Bytes next) {
        authority = next;
        trusted = List.of(next);
        IntStream.range(0, swarm.size()).filter(swarm::runs).forEach(this::restart);
    }

    /** Changes the authorities of all agents without a restart. The first one signs from now on. */
    void trustAll(Bytes... keys) {
        authority = keys[0];
        trusted = List.of(keys);
        IntStream.range(0, swarm.size())
                .filter(swarm::runs)
                .forEach(index -> swarm.act(index, agent -> decisions(agent).trust(swarm.nowNanos(), trusted)));
    }

    /** Has an agent publish its signed epochs with the current authority's signature. */
    void carryEpochs(int index) {
        for (StartedEpoch started : decisions(index).view().epochs().values()) {
            if (started.signedEpoch().isSigned()) {
                Epoch each = started.signedEpoch().epoch();
                Bytes signature = sign(authority, SignedEpoch.subject(each, hasher));
                write(index, DecisionNames.epoch(each), new SignedEpoch(each, signature).encode());
            }
        }
    }

    /** Crashes an agent unless it is down, and restarts it from its disk. */
    void restart(int index) {
        swarm.crash(index);
        swarm.resume(
                index,
                ++restarts,
                IntStream.range(0, swarm.size()).filter(swarm::runs).toArray());
    }

    /** A copy of an agent's data directory. */
    record Backup(int index, State state, Map<String, Bytes> decisions) {}

    Backup backup(int index) {
        return new Backup(index, swarm.agent(index).state(), disk(index).readAll());
    }

    /** Restarts an agent from a backup. */
    void restore(Backup backup) {
        Objects.requireNonNull(contexts.get(id(backup.index()))).state(backup.state());
        disk(backup.index()).records.clear();
        disk(backup.index()).records.putAll(backup.decisions());
        restart(backup.index());
    }

    /** Has an agent publish the authority's revocation of another agent's passport. */
    void revoke(int publisher, int revoked) {
        Revocation unsigned =
                new Revocation(key(revoked), 1, swarm.nowNanos() / Swarm.MILLI, Long.MAX_VALUE, Bytes.NONE);
        Revocation signed = unsigned.signed(sign(authority, unsigned.subject(hasher)));
        write(publisher, DecisionNames.REVOCATION + revoked, signed.encode());
    }

    /** Returns the epoch that the first agent is in. */
    Epoch epoch() {
        return Objects.requireNonNull(decisions(0).view().currentEpoch()).epoch();
    }

    /** Returns the number of the epoch that an agent is in, or -1. */
    int epoch(int index) {
        SignedEpoch signedEpoch = decisions(index).view().currentEpoch();
        return signedEpoch == null ? -1 : signedEpoch.epoch().number();
    }

    /** Returns how many voter sets preceded an agent's current one. */
    int naming(int index) {
        return epoch(index) / Epoch.CHANGES_MAX;
    }

    private Member member(int index) {
        long id = id(index);
        keys.put(id, key(index));
        return new Member(id, Swarm.address(index), 0, Status.ALIVE, "agent-" + index);
    }

    static Bytes key(int index) {
        byte[] key = new byte[SignatureCheck.PUBLIC_KEY_BYTES];
        key[0] = (byte) index;
        key[1] = (byte) (index >> 8);
        return Bytes.of(key);
    }

    private Bytes sign(Bytes key, Hash subject) {
        byte[] both = new byte[SignatureCheck.PUBLIC_KEY_BYTES + Hash.BYTES];
        key.copyTo(both, 0);
        subject.write(both, SignatureCheck.PUBLIC_KEY_BYTES);
        byte[] signature = new byte[64];
        hasher.hash(Domain.VALUE, both, 0, both.length).write(signature, 0);
        return Bytes.of(signature);
    }

    SignatureCheck signatures() {
        return (by, subject, signature) -> sign(by, subject).equals(signature);
    }

    /** Signs with an agent's key, regardless of what it has signed before. */
    Bytes signature(int index, Hash subject) {
        return sign(key(index), subject);
    }

    private Extension extension(MutableContext local) {
        contexts.put(local.id(), local);
        Bytes key = Objects.requireNonNull(keys.get(local.id()));
        IdentitySigner own = new IdentitySigner() {
            @Override
            public Bytes publicKey() {
                return key;
            }

            @Override
            public Bytes sign(Hash subject) {
                return DecidingSwarm.this.sign(key, subject);
            }
        };
        Disk disk = disks.computeIfAbsent(local.id(), _ -> new Disk());
        Decisions decisions = new Decisions(local, settings, own, signatures(), authority, disk).trusting(trusted);
        return extensions.apply(local, decisions);
    }

    /** How a disk responds to writes. */
    enum Speed {
        FAST,
        /** A write fails at first, and succeeds when it is retried unchanged. */
        SLOW,
        FULL
    }

    /** What survives a crash of an agent. */
    static final class Disk implements RecordStore {
        private final Map<String, Bytes> records = new HashMap<>();
        private Map<String, Bytes> asked = Map.of();
        private int failures;
        Speed speed = Speed.FAST;

        /** Returns the number of failed writes. */
        int failures() {
            return failures;
        }

        @Override
        public Map<String, Bytes> readAll() {
            return Map.copyOf(records);
        }

        @Override
        public boolean persist(Map<String, Bytes> changes) {
            boolean isDurable = speed == Speed.FAST || (speed == Speed.SLOW && changes.equals(asked));
            asked = changes;
            if (!isDurable) {
                failures++;
                return false;
            }
            changes.forEach((name, bytes) -> {
                if (bytes.length() == 0) {
                    records.remove(name);
                } else {
                    records.put(name, bytes);
                }
            });
            return true;
        }
    }

    Swarm swarm() {
        return swarm;
    }

    private long id(int index) {
        return VoterDirectory.identity(key(index), hasher).prefix();
    }

    Disk disk(int index) {
        return Objects.requireNonNull(disks.get(id(index)));
    }

    /** Returns whether an agent's state contains a certificate entry. */
    boolean hasCertificate(int index) {
        List<Entry> found = new ArrayList<>();
        swarm.agent(index).state().forEach(Scope.SWARM, found::add);
        return found.stream()
                .anyMatch(entry -> OwnedKey.isOwned(entry.keyBytes())
                        && DecisionNames.of(entry).startsWith(DecisionNames.CERTIFICATE));
    }

    /** Sends an arbitrary message from one agent to another. */
    void send(int from, int to, DecisionCodec.Content content) {
        MutableContext sender = Objects.requireNonNull(contexts.get(id(from)));
        swarm.act(from, _ -> {
            DatagramWriter datagram = sender.open(Swarm.address(to), Scope.SWARM);
            assertTrue(datagram.write(new Message.Extension(DecisionCodec.write(content))));
            sender.send(Swarm.address(to), datagram);
        });
    }

    /** Returns a validly signed ballot, regardless of what the voter has signed before. */
    Ballot ballot(int voter, Hash question, int choice) {
        Epoch now = epoch();
        Bytes signature = sign(key(voter), Ballot.subject(now, question, choice, hasher));
        return new Ballot(now.number(), voter(voter), question, choice, signature);
    }

    /** Returns one agent of each group. */
    public int[] oneOfEachGroup() {
        Map<Long, Integer> found = new TreeMap<>();
        for (int agent = 0; agent < swarm.size(); agent++) {
            found.putIfAbsent(swarm.group(agent), agent);
        }
        return found.values().stream().mapToInt(Integer::intValue).toArray();
    }

    public void run(double seconds) {
        swarm.run((long) (seconds * Swarm.SECOND));
    }

    static Decisions decisions(Agent agent) {
        return Objects.requireNonNull(((Decider) agent.extension()).decisions());
    }

    Decisions decisions(int index) {
        return decisions(swarm.agent(index));
    }

    /** Has an agent write an arbitrary value under a protocol name. */
    Entry write(int index, String name, Bytes value) {
        return write(index, DecisionNames.key(VoterDirectory.identity(key(index), hasher), name), value);
    }

    private Entry write(int index, byte[] key, Bytes value) {
        List<Outcome> outcomes = new ArrayList<>();
        swarm.act(index, agent -> outcomes.add(agent.put(swarm.nowNanos(), key, value.toArray(), Scope.SWARM)));
        return assertInstanceOf(Outcome.Written.class, outcomes.getFirst()).entry();
    }

    /** Has an agent ask a question; returns its id. */
    public Hash ask(int index, String text, double seconds) {
        return ask(index, decisions(index).questionKey(text), text, seconds);
    }

    /** Has an agent ask as release 0.2 does, under a key without an origin. */
    Hash askWithoutOrigin(int index, String text, double seconds) {
        Hash identity = VoterDirectory.identity(key(index), hasher);
        return ask(index, DecisionNames.key(identity, DecisionNames.QUESTION + text), text, seconds);
    }

    private Hash ask(int index, byte[] key, String text, double seconds) {
        long end = (swarm.nowNanos() + (long) (seconds * Swarm.SECOND)) / Swarm.MILLI;
        Bytes question = new Question(text, Question.YES_OR_NO, end).encode();
        asked.put(text, write(index, key, question));
        return Question.id(key, question, hasher);
    }

    /** Has an agent rewrite the entry of its question, unchanged. */
    void askAgain(int index, String text) {
        Entry entry = Objects.requireNonNull(asked.get(text));
        write(index, entry.keyBytes(), Bytes.of(entry.value()));
    }

    /** Has an agent cancel its question. */
    void cancel(int index, String text) {
        Entry entry = Objects.requireNonNull(asked.get(text));
        Hash id = Question.id(entry.keyBytes(), Bytes.of(entry.value()), hasher);
        write(index, entry.keyBytes(), Objects.requireNonNull(decisions(index).cancellation(id)));
    }

    /** Adds blocks, each with {@code each} questions that expire immediately. */
    public void fill(int index, int blocks, int each) {
        for (int block = 0; block < blocks; block++) {
            List<Hash> fillers = IntStream.range(0, each)
                    .mapToObj(_ -> ask(index, "filler " + asked.size(), 0.02))
                    .toList();
            for (int step = 0; !fillers.stream().allMatch(filler -> knows(index, filler)); step++) {
                assertTrue(step < 1_000, "no block");
                run(0.05);
            }
        }
    }

    boolean isOpen(int index, Hash question) {
        return decisions(index).view().open().stream()
                .anyMatch(poll -> poll.asked().id().equals(question));
    }

    /** Has voters answer a question, and asserts that they could. */
    public void answer(Hash question, int choice, int... voters) {
        for (int voter : voters) {
            assertEquals(VoteOutcome.CAST, vote(voter, question, choice), "voter " + voter);
        }
    }

    /** Returns the heights of all blocks in which any agent has ever seen a result of a question. */
    List<Long> heights(Hash question) {
        return swarm.history()
                .events(DecisionEvent.Decided.class)
                .filter(decided -> decided.result().question().equals(question))
                .map(DecisionEvent.Decided::height)
                .distinct()
                .toList();
    }

    /** Has an agent delete its entry of a protocol name. */
    void delete(int index, String name) {
        byte[] key = DecisionNames.key(VoterDirectory.identity(key(index), hasher), name);
        swarm.act(index, agent -> agent.delete(swarm.nowNanos(), key, Scope.SWARM));
    }

    /** Starts one more agent. */
    public void join() {
        join(0);
    }

    /** Starts one more agent, which joins through a running one. */
    void join(int seed) {
        Member member = member(swarm.size());
        swarm.join(member, member.address(), seed);
    }

    /** Returns an agent's index in the voter set. */
    int voter(int index) {
        return epoch().voter(key(index));
    }

    public VoteOutcome vote(int index, Hash question, int choice) {
        List<VoteOutcome> outcomes = new ArrayList<>();
        swarm.act(index, agent -> outcomes.add(decisions(agent).vote(swarm.nowNanos(), question, choice)));
        return outcomes.getFirst();
    }

    /** Returns whether an agent knows the result of a question. */
    boolean knows(int index, Hash question) {
        return found(index, question) != null;
    }

    /** Returns the result of a question, which the agent must know. */
    QuestionResult result(int index, Hash question) {
        return Objects.requireNonNull(found(index, question));
    }

    private @Nullable QuestionResult found(int index, Hash question) {
        return decisions(index).view().certificates().values().stream()
                .flatMap(certificate -> certificate.block().results().stream())
                .filter(result -> result.question().equals(question))
                .findFirst()
                .orElse(null);
    }

    /** Runs until all running agents know a question's result. Returns false on timeout. */
    public boolean decide(Hash question, double seconds) {
        return swarm.until(
                () -> IntStream.range(0, swarm.size()).filter(swarm::runs).allMatch(index -> knows(index, question)),
                (long) (seconds * Swarm.SECOND));
    }
}
