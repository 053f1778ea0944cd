package io.murmur.voting.census.proof;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.proof.Question;
import java.util.List;

/**
 * A question to every agent of a roll.
 *
 * @param asker the id of the agent that asks and counts
 * @param nonce distinguishes questions that are otherwise equal
 */
public record CensusQuestion(RollHeader roll, long asker, long nonce, Question question) {
    private static final int ENCODED_BYTES_MAX = 0xFFFF;

    /** Returns the id of the census, which covers every field. */
    public Hash id(Hasher hasher) {
        return write(new RecordWriter()).digest(Domain.CENSUS, hasher);
    }

    /** Returns the hash that a voter signs for a choice. It is the same for all voters, so their signatures add up. */
    public static Hash subject(Hash id, int choice, Hasher hasher) {
        return new RecordWriter().hash(id).u8(choice).digest(Domain.CENSUS_BALLOT, hasher);
    }

    /** Returns whether the question has this choice. Choices are numbered from 1. */
    public boolean hasChoice(int choice) {
        return choice >= 1 && choice <= question.choices().size();
    }

    public RecordWriter write(RecordWriter to) {
        return roll.write(to).u64(asker).u64(nonce).sized(question.encode());
    }

    /** Reads a question. The reader records whether it is malformed. */
    public static CensusQuestion read(RecordReader from) {
        RollHeader roll = RollHeader.read(from);
        long asker = from.u64();
        long nonce = from.u64();
        Question question = from.known(Question.read(from.sized(ENCODED_BYTES_MAX)), new Question("", List.of(), 0));
        return new CensusQuestion(roll, asker, nonce, question);
    }
}
