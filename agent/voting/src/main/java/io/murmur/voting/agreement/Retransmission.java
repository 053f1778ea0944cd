package io.murmur.voting.agreement;

import io.murmur.protocol.merkle.Hash;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Recovers lost consensus messages. Tendermint assumes eventual delivery, which datagrams lack. So a voter periodically
 * sends a peer a summary of its messages, and receives the missing ones with their original signatures.
 */
public final class Retransmission {
    /** The maximum number of messages in a response, chosen to fit a datagram. */
    private static final int RESPONSE_MAX = 9;

    /**
     * How many blocks of a round are requested, most votes first. At most four votes of a Byzantine voter count, so a
     * block with a quorum is among these.
     */
    private static final int BLOCKS_MAX = 5;

    private static final List<Phase> VOTES = List.of(Phase.PRECOMMIT, Phase.PREVOTE);

    private final Agreement agreement;
    private final int self;
    private int requests;
    private int responses;

    /** Creates an instance for the voter with index {@code self}. */
    public Retransmission(Agreement agreement, int self) {
        this.agreement = agreement;
        this.self = self;
    }

    /**
     * The subject of a request.
     *
     * @param block null for all votes of the round
     */
    private record Subject(int round, @Nullable Hash block) {}

    /** Returns the next request. Successive calls rotate through the subjects. */
    public Missing nextRequest() {
        List<Subject> subjects = subjects();
        int pass = requests / subjects.size();
        Subject subject = subjects.get(requests++ % subjects.size());
        Round round = agreement.round(subject.round());
        Hash block = subject.block();
        return new Missing(
                agreement.state().height(),
                subject.round(),
                self,
                block,
                round != null && block != null && round.proposalOf(block) != null,
                voters(round, Phase.PREVOTE, block, pass),
                voters(round, Phase.PRECOMMIT, block, pass));
    }

    private List<Subject> subjects() {
        int now = agreement.state().round();
        List<Subject> subjects = new ArrayList<>();
        subjects.add(new Subject(now, null));
        Round round = agreement.round(now);
        if (round != null) {
            round.blocks().stream().limit(BLOCKS_MAX).forEach(block -> subjects.add(new Subject(now, block)));
            for (Proposal proposal : round.proposals()) {
                if (proposal.validRound() >= 0) {
                    subjects.add(
                            new Subject(proposal.validRound(), proposal.block().hash()));
                }
            }
        }
        return subjects;
    }

    /**
     * Returns the voters whose votes need not be resent. Prevotes for one block count separately for each valid round,
     * and a Byzantine voter's prevote for one must not hide its prevote for another. So each pass lists only one of
     * them.
     */
    private static BitSet voters(@Nullable Round round, Phase phase, @Nullable Hash block, int pass) {
        BitSet voters = new BitSet();
        if (round == null) {
            return voters;
        }
        VoteCount count = round.votes(phase);
        if (block == null) {
            return count.heard();
        }
        List<BlockChoice> choices = count.choices().stream()
                .filter(choice -> choice.block().equals(block))
                .toList();
        if (!choices.isEmpty()) {
            count.votes(choices.get(pass % choices.size())).forEach(vote -> voters.set(vote.voter()));
        }
        return voters;
    }

    private static List<Vote> votes(Round round, Phase phase, @Nullable Hash block) {
        return block == null ? round.votes(phase).oneOfEach() : round.votes(phase, block);
    }

    /** Returns messages of this height that the requester lacks. */
    public List<Signed> respond(Missing request) {
        Decision decision = agreement.decision();
        if (decision != null) {
            return part(decision, responses++);
        }
        List<Signed> response = new ArrayList<>();
        if (request.round() < agreement.state().round()) {
            response.addAll(
                    agreement.state().signed()); // enough messages from later rounds make the requester skip ahead
        }
        Round round = agreement.round(request.round());
        if (round != null) {
            add(round, request, response);
        }
        return response.stream().distinct().limit(RESPONSE_MAX).toList();
    }

    private static void add(Round round, Missing request, List<Signed> response) {
        Hash block = request.block();
        Proposal proposal = block == null
                ? round.proposals().stream().findFirst().orElse(null)
                : request.hasProposal() ? null : round.proposalOf(block);
        if (proposal != null) {
            response.add(proposal);
        }
        for (Phase phase : VOTES) {
            votes(round, phase, block).stream()
                    .filter(vote -> !request.voters(phase).get(vote.voter()))
                    .forEach(response::add);
        }
    }

    /** Returns the proposal and some precommits of a decision. Consecutive numbers cycle through all precommits. */
    private static List<Signed> part(Decision decision, int number) {
        List<Signed> part = new ArrayList<>();
        part.add(decision.proposal());
        List<Vote> precommits = decision.precommits();
        int count = Math.min(RESPONSE_MAX - 1, precommits.size());
        for (int i = 0; i < count; i++) {
            part.add(precommits.get((int) (((long) number * count + i) % precommits.size())));
        }
        return part;
    }
}
