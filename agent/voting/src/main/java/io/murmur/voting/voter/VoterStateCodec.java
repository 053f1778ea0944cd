package io.murmur.voting.voter;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.agreement.Proposal;
import io.murmur.voting.agreement.Signed;
import io.murmur.voting.agreement.Step;
import io.murmur.voting.agreement.ValidBlock;
import io.murmur.voting.agreement.Vote;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.agreement.VoterState;
import io.murmur.voting.proof.DecisionCodec;
import io.murmur.voting.proof.DecisionCodec.Content;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes a voter's persistent consensus state. Messages are stored in their wire format. */
public final class VoterStateCodec {
    private static final int FORMAT = 1;
    private static final int MESSAGE_BYTES_MAX = 2_048;
    private static final Step[] STEPS = {Step.PROPOSE, Step.PREVOTE, Step.PRECOMMIT};

    private VoterStateCodec() {}

    public static Bytes write(VoterState state) {
        RecordWriter to = new RecordWriter().u8(FORMAT).u64(state.height()).u16(state.round());
        to.u8(List.of(STEPS).indexOf(state.step()));
        to.u16(state.lockedRound() + 1).hash(state.locked());
        ValidBlock valid = state.valid();
        message(to, valid == null ? null : valid.proposal());
        List<Vote> prevotes = valid == null ? List.of() : valid.prevotes();
        to.u16(prevotes.size());
        prevotes.forEach(vote -> message(to, vote));
        message(to, state.proposal());
        message(to, state.prevote());
        message(to, state.precommit());
        return to.toBytes();
    }

    private static void message(RecordWriter to, @Nullable Signed message) {
        to.sized(message == null ? Bytes.NONE : DecisionCodec.write(new Content.OfAgreement(0, message)));
    }

    /** Decodes a state; null if the bytes are malformed. */
    public static @Nullable VoterState read(Bytes bytes, Hasher hasher) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        long height = from.u64();
        int round = from.u16();
        Step step = step(from);
        int lockedRound = from.u16() - 1;
        Hash locked = from.hash();
        Proposal validProposal = message(from, hasher, Proposal.class);
        int prevotes = from.u16();
        from.check(prevotes <= VoterSet.MAX && (prevotes > 0) == (validProposal != null));
        List<Vote> quorum = new ArrayList<>();
        for (int i = 0; i < prevotes; i++) {
            Vote vote = message(from, hasher, Vote.class);
            if (vote == null) {
                return null;
            }
            quorum.add(vote);
        }
        ValidBlock valid =
                validProposal == null || quorum.isEmpty() ? null : new ValidBlock(validProposal, List.copyOf(quorum));
        Proposal proposal = message(from, hasher, Proposal.class);
        Vote prevote = message(from, hasher, Vote.class);
        Vote precommit = message(from, hasher, Vote.class);
        return from.isComplete()
                ? new VoterState(height, round, step, lockedRound, locked, valid, proposal, prevote, precommit)
                : null;
    }

    private static Step step(RecordReader from) {
        int step = from.u8();
        from.check(step < STEPS.length);
        return STEPS[Math.min(step, STEPS.length - 1)];
    }

    private static <T extends Signed> @Nullable T message(RecordReader from, Hasher hasher, Class<T> kind) {
        Bytes bytes = from.sized(MESSAGE_BYTES_MAX);
        if (bytes.length() == 0) {
            return null;
        }
        Signed signed =
                DecisionCodec.read(bytes, hasher) instanceof Content.OfAgreement(var _, var found) ? found : null;
        from.check(kind.isInstance(signed));
        return kind.isInstance(signed) ? kind.cast(signed) : null;
    }
}
