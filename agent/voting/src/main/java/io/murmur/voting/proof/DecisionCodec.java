package io.murmur.voting.proof;

import static io.murmur.protocol.identity.SignatureCheck.SIGNATURE_BYTES;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.BlockChoice;
import io.murmur.voting.agreement.Missing;
import io.murmur.voting.agreement.Phase;
import io.murmur.voting.agreement.Proposal;
import io.murmur.voting.agreement.Signed;
import io.murmur.voting.agreement.Vote;
import io.murmur.voting.agreement.VoterSet;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes the messages between voters. Each message has exactly one encoding. */
public final class DecisionCodec {
    private static final int BALLOT = 1;
    private static final int PROPOSAL = 2;
    private static final int PREVOTE = 3;
    private static final int PRECOMMIT = 4;
    private static final int MISSING = 5;
    private static final int MISSING_BALLOTS = 6;

    private static final int BLOCK_BYTES_MAX = 1_200;

    private DecisionCodec() {}

    /** A message: a {@link Ballot}, a {@link Signed}, a {@link Missing} or a {@link MissingBallots}. */
    public sealed interface Content {
        /** Returns the number of the epoch that the message belongs to. */
        int epoch();

        record OfBallot(Ballot ballot) implements Content {
            @Override
            public int epoch() {
                return ballot.epoch();
            }
        }

        record OfAgreement(int epoch, Signed signed) implements Content {}

        record OfMissing(int epoch, Missing missing) implements Content {}

        record OfMissingBallots(MissingBallots missing) implements Content {
            @Override
            public int epoch() {
                return missing.epoch();
            }
        }
    }

    public static Bytes write(Content content) {
        RecordWriter to = new RecordWriter().u8(Family.DECISION);
        switch (content) {
            case Content.OfBallot(var ballot) -> ballot(to, ballot);
            case Content.OfAgreement(var epoch, var signed) -> signed(to, epoch, signed);
            case Content.OfMissing(var epoch, var missing) -> missing(to, epoch, missing);
            case Content.OfMissingBallots(var missing) ->
                to.u8(MISSING_BALLOTS)
                        .u32(missing.epoch())
                        .hash(missing.question())
                        .set(missing.voters());
        }
        return to.toBytes();
    }

    private static void ballot(RecordWriter to, Ballot ballot) {
        to.u8(BALLOT).u32(ballot.epoch()).u16(ballot.voter()).hash(ballot.question());
        to.u8(ballot.choice()).bytes(ballot.signature());
    }

    private static void signed(RecordWriter to, int epoch, Signed signed) {
        int kind = switch (signed) {
            case Proposal _ -> PROPOSAL;
            case Vote vote -> vote.phase() == Phase.PREVOTE ? PREVOTE : PRECOMMIT;
        };
        to.u8(kind).u32(epoch).u64(signed.height()).u16(signed.round()).u16(signed.voter());
        switch (signed) {
            case Proposal proposal ->
                to.u16(proposal.validRound() + 1)
                        .sized(Bytes.of(proposal.block().encode()));
            case Vote vote ->
                to.u16(vote.choice().validRound() + 1).hash(vote.choice().block());
        }
        to.bytes(signed.signature());
    }

    private static void missing(RecordWriter to, int epoch, Missing missing) {
        Hash block = missing.block();
        to.u8(MISSING).u32(epoch).u64(missing.height()).u16(missing.round()).u16(missing.voter());
        to.u8((block == null ? 0 : 1) + (missing.hasProposal() ? 2 : 0));
        if (block != null) {
            to.hash(block);
        }
        to.set(missing.prevoters()).set(missing.precommitters());
    }

    /** Decodes a message; null if the bytes are malformed. Does not verify the signature. */
    public static @Nullable Content read(Bytes bytes, Hasher hasher) {
        RecordReader from = new RecordReader(bytes);
        from.check(from.u8() == Family.DECISION);
        int kind = from.u8();
        int epoch = from.u32();
        from.check(epoch >= 0);
        Content content = switch (kind) {
            case BALLOT -> {
                int voter = from.u16();
                Hash question = from.hash();
                int choice = from.u8();
                yield new Content.OfBallot(new Ballot(epoch, voter, question, choice, from.bytes(SIGNATURE_BYTES)));
            }
            case PROPOSAL -> agreement(epoch, proposal(from, hasher));
            case PREVOTE -> agreement(epoch, vote(from, Phase.PREVOTE));
            case PRECOMMIT -> agreement(epoch, vote(from, Phase.PRECOMMIT));
            case MISSING -> new Content.OfMissing(epoch, missing(from));
            case MISSING_BALLOTS -> new Content.OfMissingBallots(new MissingBallots(epoch, from.hash(), voters(from)));
            default -> null;
        };
        return from.ifComplete(content);
    }

    private static @Nullable Content agreement(int epoch, @Nullable Signed signed) {
        return signed == null ? null : new Content.OfAgreement(epoch, signed);
    }

    private static @Nullable Proposal proposal(RecordReader from, Hasher hasher) {
        long height = from.u64();
        int round = from.u16();
        int voter = from.u16();
        int validRound = from.u16() - 1;
        Block block = Block.read(from.sized(BLOCK_BYTES_MAX), hasher);
        Bytes signature = from.bytes(SIGNATURE_BYTES);
        return block == null ? null : new Proposal(height, round, voter, validRound, block, signature);
    }

    private static Vote vote(RecordReader from, Phase phase) {
        long height = from.u64();
        int round = from.u16();
        int voter = from.u16();
        int validRound = from.u16() - 1;
        BlockChoice choice = new BlockChoice(from.hash(), validRound);
        return new Vote(height, round, voter, phase, choice, from.bytes(SIGNATURE_BYTES));
    }

    private static Missing missing(RecordReader from) {
        long height = from.u64();
        int round = from.u16();
        int voter = from.u16();
        int flags = from.u8();
        from.check(flags <= 3 && flags != 2);
        Hash block = (flags & 1) == 0 ? null : from.hash();
        return new Missing(height, round, voter, block, (flags & 2) != 0, voters(from), voters(from));
    }

    private static BitSet voters(RecordReader from) {
        return from.set(VoterSet.MAX);
    }
}
