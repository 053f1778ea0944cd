package io.murmur.voting.voter;

import static io.murmur.protocol.identity.SignatureCheck.SIGNATURE_BYTES;

import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.proof.Ballot;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The durable record of this agent's ballots, which prevents it from signing two choices for one question. */
public final class OwnBallots {
    private static final String BALLOT = "ballot/";

    /** More than can be open at once. Any excess is for questions whose results this agent missed. */
    private static final int BALLOTS_MAX = 10_000;

    private final RecordStore store;
    private final Map<Hash, Answer> answers = new HashMap<>();

    /** A ballot without the voter's index, which follows from the epoch. */
    private record Answer(int epoch, int choice, Bytes signature) {}

    public OwnBallots(RecordStore store) {
        this.store = store;
    }

    /** Restores the ballots persisted before a restart. */
    public void restore(Map<String, Bytes> records) {
        records.forEach((name, bytes) -> {
            if (name.startsWith(BALLOT)) {
                Hash question = Hash.parse(name.substring(BALLOT.length()));
                RecordReader from = new RecordReader(bytes);
                answers.put(question, new Answer(from.u32(), from.u8(), from.bytes(SIGNATURE_BYTES)));
            }
        });
    }

    /**
     * Returns the ballot for a question in an epoch, or null.
     *
     * @param self this agent's index in that epoch
     */
    @Nullable
    Ballot of(Hash question, int epoch, int self) {
        Answer answer = answers.get(question);
        return answer != null && answer.epoch == epoch
                ? new Ballot(epoch, self, question, answer.choice, answer.signature)
                : null;
    }

    /** Returns this agent's choice for a question, from any epoch; 0 for none. */
    int choice(Hash question) {
        Answer answer = answers.get(question);
        return answer == null ? 0 : answer.choice;
    }

    /** Persists ballots atomically. Returns whether they are durable; if not, none may be sent. */
    boolean persist(List<Ballot> ballots) {
        Map<String, Bytes> changes = new TreeMap<>();
        for (Ballot ballot : ballots) {
            Bytes bytes = new RecordWriter()
                    .u32(ballot.epoch())
                    .u8(ballot.choice())
                    .bytes(ballot.signature())
                    .toBytes();
            changes.put(BALLOT + ballot.question().hex(), bytes);
        }
        if (!store.persist(changes)) {
            return false;
        }
        ballots.forEach(ballot ->
                answers.put(ballot.question(), new Answer(ballot.epoch(), ballot.choice(), ballot.signature())));
        return true;
    }

    /** Removes the ballot for a closed question. Returns the records to persist. */
    public Map<String, Bytes> forget(Hash question) {
        answers.remove(question);
        return Collections.singletonMap(BALLOT + question.hex(), Bytes.NONE);
    }

    /** Removes the ballots for questions that are not open, when over capacity. Returns the records to persist. */
    public Map<String, Bytes> trim(Predicate<Hash> isOpen) {
        Map<String, Bytes> changes = new TreeMap<>();
        if (answers.size() > BALLOTS_MAX) {
            answers.keySet().stream().filter(isOpen.negate()).toList().forEach(id -> changes.putAll(forget(id)));
        }
        return changes;
    }
}
