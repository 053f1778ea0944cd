package io.murmur.program.driver;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.event.Audience;
import io.murmur.protocol.event.EventRing;
import io.murmur.protocol.event.SwarmEvent;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.Decider;
import io.murmur.voting.Decisions;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.chain.VoteOutcome;
import io.murmur.voting.proof.Question;
import java.time.Duration;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns a program's writes, events, questions and ballots into commands on its agent, at one point in time. */
record Writes(Agent agent, ProgramHost host, Hasher hasher, long nowNanos) {
    private static final Duration EVENT_TTL_MAX = Duration.ofDays(7);

    /** Encodes a key. The keys that start with a zero byte belong to the agents. */
    static byte[] key(String key) {
        byte[] bytes = key.getBytes(UTF_8);
        if (bytes.length == 0 || Watches.isBinary(bytes)) {
            throw new IllegalArgumentException("a key must not be empty, or start with U+0000");
        }
        return bytes;
    }

    /** Returns the agent's voting component, or null. */
    static @Nullable Decisions decisions(Agent agent) {
        return agent.extension() instanceof Decider decider ? decider.decisions() : null;
    }

    boolean put(Scope scope, byte[] key, byte[] value) {
        return host.mayWrite() && isWritten(agent.put(nowNanos, key, value, scope));
    }

    boolean delete(Scope scope, byte[] key) {
        return host.mayWrite() && isWritten(agent.delete(nowNanos, key, scope));
    }

    /** Throws if the rejection is one that no retry can overcome. */
    private boolean isWritten(Outcome outcome) {
        if (!(outcome instanceof Outcome.Rejected(WriteRejection reason))) {
            return true;
        }
        if (reason == WriteRejection.KEY_SIZE) {
            throw new IllegalArgumentException(
                    "a key has at most " + agent.settings().limits().keyBytesMax() + " bytes");
        }
        if (reason == WriteRejection.VALUE_SIZE) {
            throw new IllegalArgumentException(
                    "a value has at most " + agent.settings().limits().valueBytesMax() + " bytes");
        }
        return false;
    }

    boolean publish(String name, String payload) {
        byte[] value = new SwarmEvent(name, Bytes.utf8(payload), Audience.ALL, null).encode();
        GossipSettings gossip = agent.settings().gossip();
        long holdMillis = EventRing.HOLD_INTERVALS * gossip.intervalNanos() / NANOS_PER_MILLI;
        EventRing.Slot slot =
                EventRing.next(agent.state(), host.writer(), host.wallMillis(nowNanos), holdMillis, hasher);
        long ttlMillis = Math.clamp(
                gossip.tombstoneNanos() / NANOS_PER_MILLI / 2, Lifetime.MILLIS_MIN, EVENT_TTL_MAX.toMillis());
        EntryDraft draft = new EntryDraft(
                slot.key(), new EntryDraft.Value(Bytes.of(value)), Scope.SWARM, new Lifetime(ttlMillis, false));
        return slot.waitMillis() <= 0 && host.mayWrite() && isWritten(agent.write(nowNanos, draft));
    }

    /** Returns the question's id, or null. {@code nonce} distinguishes it from the agent's other questions. */
    @Nullable
    String ask(String text, List<String> choices, Duration timeout, long nonce) {
        if (!timeout.isPositive() || timeout.compareTo(Duration.ofMillis(Question.OPEN_MILLIS_MAX)) > 0) {
            throw new IllegalArgumentException("a question's timeout must be positive, and at most 366 days");
        }
        Question question = new Question(text, List.copyOf(choices), host.wallMillis(nowNanos) + timeout.toMillis());
        Bytes value = question.encode();
        if (!question.equals(Question.read(value)) || new HashSet<>(choices).size() < choices.size()) {
            throw new IllegalArgumentException("a question has a text of up to " + Question.TEXT_BYTES_MAX
                    + " bytes, and 2 to " + QuestionResult.CHOICES_MAX + " different choices of up to "
                    + Question.CHOICE_BYTES_MAX + " bytes");
        }
        Decisions decisions = decisions(agent);
        if (decisions == null) {
            throw new IllegalStateException(
                    "the swarm has no voters: real agents need security.authority, and a simulation --voters");
        }
        if (!decisions.mayAsk()) {
            return null;
        }
        byte[] key = decisions.questionKey(HexFormat.of().toHexDigits(nonce));
        return put(Scope.SWARM, key, value.toArray())
                ? Question.id(key, value, hasher).hex()
                : null;
    }

    boolean vote(io.murmur.program.Question question, String choice) {
        int index = question.choices().indexOf(choice);
        if (index < 0) {
            throw new IllegalArgumentException("\"" + choice + "\" is not one of " + question.choices());
        }
        Decisions decisions = decisions(agent);
        // a silent agent shares its key pair with a duplicate, which may vote differently
        if (decisions == null || agent.lifecycle() == Lifecycle.SILENT) {
            return false;
        }
        VoteOutcome outcome = decisions.vote(nowNanos, Hash.read(HexFormat.of().parseHex(question.id()), 0), index + 1);
        agent.runPending();
        return outcome == VoteOutcome.CAST;
    }
}
