package io.murmur.voting.census;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.census.proof.CensusQuestion;
import io.murmur.voting.chain.DecisionNames;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The entry with which an asker publishes a census and, later, its result.
 *
 * @param id the id of the question
 * @param attempt grows when the asker restarts and counts from the beginning. It voids earlier receipts
 * @param address where the asker receives sums
 * @param receiptKey the public key that signs receipts
 */
record CensusEntry(
        Hash id, CensusQuestion question, long attempt, Address address, Bytes receiptKey, CensusResult result) {
    private static final int FORMAT = 1;
    private static final int KEY_BYTES_MAX = 32;

    /** Returns the id of the census that an entry's key names, or null if it names none. */
    static @Nullable Hash idOf(Entry entry) {
        String hex = DecisionNames.of(entry).substring(Censuses.ENTRY_PREFIX.length());
        return hex.length() == 2 * Hash.BYTES
                        && hex.chars().allMatch(each -> HexFormat.isHexDigit(each) && !Character.isUpperCase(each))
                ? Hash.parse(hex)
                : null;
    }

    static byte[] key(Hash identity, Hash census) {
        return DecisionNames.key(identity, Censuses.ENTRY_PREFIX + census.hex());
    }

    long asker() {
        return question.asker();
    }

    long endMillis() {
        return question.question().endMillis();
    }

    CensusEntry with(CensusResult next) {
        return new CensusEntry(id, question, attempt, address, receiptKey, next);
    }

    Bytes encode() {
        RecordWriter to = question.write(new RecordWriter().u8(FORMAT)).u64(attempt);
        to.u64(address.high()).u64(address.low()).u16(address.port()).sized(receiptKey);
        return result.write(to).toBytes();
    }

    /** Decodes an entry's value; null if it is malformed. */
    static @Nullable CensusEntry read(Bytes value, Hasher hasher) {
        RecordReader from = RecordReader.ofFormat(FORMAT, value);
        CensusQuestion question = CensusQuestion.read(from);
        long attempt = from.u64();
        Address address = from.address();
        Bytes receiptKey = from.sized(KEY_BYTES_MAX);
        CensusResult result = CensusResult.read(from, question);
        return from.isComplete()
                ? new CensusEntry(question.id(hasher), question, attempt, address, receiptKey, result)
                : null;
    }
}
