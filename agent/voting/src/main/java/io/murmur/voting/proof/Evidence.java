package io.murmur.voting.proof;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.agreement.Proposal;
import io.murmur.voting.agreement.Signed;
import io.murmur.voting.agreement.Vote;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.proof.DecisionCodec.Content;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Evidence of equivocation: two conflicting messages signed by one voter. An honest voter persists a message before
 * sending it, so this voter is Byzantine or its key was copied. Any third party can verify it.
 *
 * @param kind the type of the two messages
 * @param epoch the number of the epoch that the voter's index refers to
 * @param one the message whose bytes sort first
 */
public record Evidence(Kind kind, int epoch, int voter, Bytes one, Bytes other) {
    private static final int FORMAT = 1;
    private static final int MESSAGE_BYTES_MAX = 2_048;

    /** The type of the conflicting messages. */
    public enum Kind {
        /** Two ballots for one question. */
        ANSWERS,
        /** Two proposals in one round. */
        PROPOSALS,
        /** Two prevotes or two precommits in one round. */
        VOTES
    }

    /** Returns the evidence that two messages form; null if they do not conflict. */
    public static @Nullable Evidence of(Content one, Content other) {
        Kind type = kind(one, other);
        Bytes first = DecisionCodec.write(one);
        Bytes second = DecisionCodec.write(other);
        boolean isFirst = Arrays.compareUnsigned(first.toArray(), second.toArray()) < 0;
        return type == null
                ? null
                : new Evidence(type, one.epoch(), voter(one), isFirst ? first : second, isFirst ? second : first);
    }

    private static int voter(Content content) {
        return switch (content) {
            case Content.OfBallot(var ballot) -> ballot.voter();
            case Content.OfAgreement(var _, var signed) -> signed.voter();
            default -> -1;
        };
    }

    private static @Nullable Kind kind(Content one, Content other) {
        if (one.epoch() != other.epoch() || voter(one) != voter(other)) {
            return null;
        }
        if (one instanceof Content.OfBallot(var first) && other instanceof Content.OfBallot(var second)) {
            boolean conflicts = first.question().equals(second.question()) && first.choice() != second.choice();
            return conflicts ? Kind.ANSWERS : null;
        }
        return one instanceof Content.OfAgreement(var _, var first)
                        && other instanceof Content.OfAgreement(var _, var second)
                        && first.height() == second.height()
                        && first.round() == second.round()
                ? kind(first, second)
                : null;
    }

    private static @Nullable Kind kind(Signed one, Signed other) {
        if (one instanceof Proposal first && other instanceof Proposal second) {
            return first.choice().equals(second.choice()) ? null : Kind.PROPOSALS;
        }
        return one instanceof Vote first
                        && other instanceof Vote second
                        && first.phase() == second.phase()
                        && !first.choice().equals(second.choice())
                ? Kind.VOTES
                : null;
    }

    /** Returns whether the accused voter of this epoch signed both messages. */
    public boolean proves(Epoch of, SignatureCheck signatures, Hasher hasher) {
        return of.number() == epoch
                && voter < of.voters().size()
                && isSigned(one, of, signatures, hasher)
                && isSigned(other, of, signatures, hasher);
    }

    private boolean isSigned(Bytes message, Epoch of, SignatureCheck signatures, Hasher hasher) {
        Content content = DecisionCodec.read(message, hasher);
        Bytes key = of.voters().get(voter).key();
        return switch (content) {
            case Content.OfBallot(var ballot) -> {
                Hash subject = Ballot.subject(of, ballot.question(), ballot.choice(), hasher);
                yield signatures.verify(key, subject, ballot.signature());
            }
            case Content.OfAgreement(var _, var signed) ->
                signatures.verify(key, signed.subject(of.hash(), hasher), signed.signature());
            case null, default -> false;
        };
    }

    /** Returns the canonical encoding. */
    public Bytes encode() {
        return new RecordWriter().u8(FORMAT).sized(one).sized(other).toBytes();
    }

    /** Decodes evidence; null if the bytes are malformed. Does not verify the signatures. */
    public static @Nullable Evidence read(Bytes bytes, Hasher hasher) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        Bytes first = from.sized(MESSAGE_BYTES_MAX);
        Bytes second = from.sized(MESSAGE_BYTES_MAX);
        Content one = from.isComplete() ? DecisionCodec.read(first, hasher) : null;
        Content other = one == null ? null : DecisionCodec.read(second, hasher);
        Evidence evidence = one == null || other == null ? null : of(one, other);
        return evidence != null && evidence.one.equals(first) ? evidence : null;
    }
}
