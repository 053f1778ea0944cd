package io.murmur.voting.proof;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.epoch.Epoch;

/**
 * One voter's answer to one question.
 *
 * @param epoch the number of the epoch that the voter's index refers to
 * @param choice numbered from 1
 * @param signature the voter's signature of {@link #subject}
 */
public record Ballot(int epoch, int voter, Hash question, int choice, Bytes signature) {
    /** Returns the hash that the voter signs. */
    public static Hash subject(Epoch epoch, Hash question, int choice, Hasher hasher) {
        return new RecordWriter().hash(epoch.hash()).hash(question).u8(choice).digest(Domain.VOTE, hasher);
    }
}
