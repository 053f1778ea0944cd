package io.murmur.hierarchical.voting.agreement;

import io.murmur.protocol.merkle.Hash;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How voters make good for lost messages. The agreement assumes that each message arrives in the end, and datagrams do not. So
 * a voter tells another one now and then what it has, and gets what it lacks, in the words of those that signed it.
 */
public final class Exchange {
    /** The most messages of an answer: what fits a datagram. */
    private static final int ANSWERS_MAX = 9;

    /**
     * Blocks of a round that are asked for, those with the most votes. Each liar votes for four blocks at most, so the one that
     * a quorum voted for is among these.
     */
    private static final int BLOCKS_MAX = 5;

    private static final List<Phase> VOTES = List.of(Phase.PRECOMMIT, Phase.PREVOTE);

    private final Agreement agreement;
    private final int self;
    private int questions;
    private int answers;

    /** Makes the exchange of the voter with this number. */
    public Exchange(Agreement agreement, int self) {
        this.agreement = agreement;
        this.self = self;
    }

    /**
     * What can be asked for.
     *
     * @param block null for all votes of the round
     */
    private record Subject(int round, @Nullable Hash block) {}

    /** Returns the next question to another voter. */
    public Missing ask() {
        List<Subject> subjects = subjects();
        Subject subject = subjects.get(questions++ % subjects.size());
        Round round = agreement.round(subject.round());
        Hash block = subject.block();
        return new Missing(
                agreement.state().height(),
                subject.round(),
                self,
                block,
                round != null && block != null && round.proposalOf(block) != null,
                voters(round, Phase.PREVOTE, block),
                voters(round, Phase.PRECOMMIT, block));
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

    private static BitSet voters(@Nullable Round round, Phase phase, @Nullable Hash block) {
        if (round != null && block == null) {
            return round.votes(phase).heard();
        }
        BitSet voters = new BitSet();
        if (round != null) {
            votes(round, phase, block).forEach(vote -> voters.set(vote.voter()));
        }
        return voters;
    }

    private static List<Vote> votes(Round round, Phase phase, @Nullable Hash block) {
        return block == null ? round.votes(phase).oneOfEach() : round.votes(phase, block);
    }

    /** Returns messages that another voter lacks at this height. */
    public List<Signed> answer(Missing asked) {
        Decision decision = agreement.decision();
        if (decision != null) {
            return part(decision, answers++);
        }
        List<Signed> answer = new ArrayList<>();
        if (asked.round() < agreement.state().round()) {
            answer.addAll(agreement.state().signed()); // enough voters that are further on make the other one follow
        }
        Round round = agreement.round(asked.round());
        if (round != null) {
            add(round, asked, answer);
        }
        return answer.stream().distinct().limit(ANSWERS_MAX).toList();
    }

    private static void add(Round round, Missing asked, List<Signed> answer) {
        Hash block = asked.block();
        Proposal proposal = block == null
                ? round.proposals().stream().findFirst().orElse(null)
                : asked.hasProposal() ? null : round.proposalOf(block);
        if (proposal != null) {
            answer.add(proposal);
        }
        for (Phase phase : VOTES) {
            votes(round, phase, block).stream()
                    .filter(vote -> !asked.voters(phase).get(vote.voter()))
                    .forEach(answer::add);
        }
    }

    /**
     * Returns a part of a decision, for a voter that does not know it yet. The parts with the numbers from 0 on bring all of it,
     * again and again.
     */
    public static List<Signed> part(Decision decision, int number) {
        List<Signed> part = new ArrayList<>();
        part.add(decision.proposal());
        List<Vote> precommits = decision.precommits();
        int room = Math.min(ANSWERS_MAX - 1, precommits.size());
        for (int i = 0; i < room; i++) {
            part.add(precommits.get((int) (((long) number * room + i) % precommits.size())));
        }
        return part;
    }
}
