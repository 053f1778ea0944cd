package io.murmur.voting.census;

import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.census.proof.CensusQuestion;
import io.murmur.voting.census.proof.RollHeader;
import java.util.Collections;
import java.util.List;

/**
 * What the asker has counted. Other agents have only its word for it: the proof is the certificate.
 *
 * @param voters the number of places counted
 * @param weights the weight counted for each choice, in the order of the question
 */
public record CensusResult(Stage stage, int voters, List<Long> weights) {
    /** Whether a census is open, or why it closed. The position of a constant is its code in an entry. */
    public enum Stage {
        OPEN,
        /** One choice has a quorum. */
        CERTIFIED,
        /** No choice can reach a quorum, whatever the remaining agents choose. */
        SPLIT,
        /** The deadline passed without a quorum. */
        EXPIRED,
        /** The asker withdrew the question. */
        CANCELLED
    }

    public CensusResult {
        weights = List.copyOf(weights);
    }

    /** Returns the result of an open census before any ballot is counted. */
    static CensusResult none(CensusQuestion question) {
        return new CensusResult(
                Stage.OPEN, 0, Collections.nCopies(question.question().choices().size(), 0L));
    }

    CensusResult at(Stage next) {
        return new CensusResult(next, voters, weights);
    }

    public boolean isOpen() {
        return stage == Stage.OPEN;
    }

    /** Returns the choice with the most weight, from 1; the first of them if several are level. */
    public int leading() {
        return weights.indexOf(leadingWeight()) + 1;
    }

    public long leadingWeight() {
        return Collections.max(weights);
    }

    /** Returns the weight of the places that were not counted. */
    public long missing(RollHeader roll) {
        return roll.weight() - weights.stream().mapToLong(Long::longValue).sum();
    }

    RecordWriter write(RecordWriter to) {
        to.u8(List.of(Stage.values()).indexOf(stage)).u32(voters);
        weights.forEach(to::u64);
        return to;
    }

    static CensusResult read(RecordReader from, CensusQuestion question) {
        Stage[] stages = Stage.values();
        int code = from.u8();
        int voters = from.u32();
        List<Long> weights = from.list(question.question().choices().size(), RecordReader::u64);
        CensusResult result =
                new CensusResult(from.known(code < stages.length ? stages[code] : null, Stage.OPEN), voters, weights);
        RollHeader roll = question.roll();
        from.check(voters >= 0 && voters <= roll.size());
        from.check(weights.stream().allMatch(weight -> weight >= 0 && weight <= roll.weight())
                && result.missing(roll) >= 0);
        return result;
    }
}
