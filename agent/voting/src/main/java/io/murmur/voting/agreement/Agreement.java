package io.murmur.voting.agreement;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One voter's consensus state machine for one height.
 *
 * <p>It implements Tendermint (Buchman, Kwon and Milosevic 2018, algorithm 1). In each round one voter proposes a
 * block, all voters prevote, and those that see a quorum of prevotes precommit. A quorum of precommits in one round
 * decides. A voter that precommits a block is locked on it, and prevotes another only after a quorum has prevoted that
 * one in a later round. Any two quorums overlap in more than a third of the weight, and so in an honest voter, which
 * rules out two decisions.
 *
 * <p>Liveness needs Byzantine voters to have less than a third of the weight, and eventual delivery, which the host
 * provides through {@link Retransmission}.
 */
public final class Agreement {
    /** The highest round. With growing timeouts it takes decades to reach. */
    static final int ROUND_MAX = 0xFFFF;

    private static final long SAVE_RETRY_NANOS = 50_000_000;

    /** How many past rounds retain their votes. Older ones are retained only if they prove a valid block. */
    private static final int ROUNDS_KEPT = 32;

    private final VoterSet voters;
    private final int self;
    private final AgreementSettings settings;
    private final AgreementHost host;
    private final int[] proposers;
    private final TreeMap<Integer, Round> rounds = new TreeMap<>();
    private final int[] latestRounds;

    /** Invariant: its round and its lock only advance, and it has every message that this voter has sent in the round. */
    private VoterState state;

    private boolean hasLaterRound;

    /** A message that could not be persisted. Until it is, the voter signs nothing else in this round. */
    private @Nullable Unsaved unsaved;

    private boolean isRetryScheduled;
    private @Nullable Decision decision;

    /** A signed message, and the state to persist before it is sent. */
    private record Unsaved(Signed message, VoterState next) {}

    /**
     * Creates the state machine of one voter.
     *
     * @param self the voter's index
     * @param seed the epoch's seed, which determines the order of proposers
     * @param state the state last persisted at this height, or {@link VoterState#at}
     */
    public Agreement(
            VoterSet voters, int self, Hash seed, VoterState state, AgreementSettings settings, AgreementHost host) {
        this.voters = voters;
        this.self = self;
        this.settings = settings;
        this.host = host;
        this.state = state;
        this.proposers = voters.proposers(seed, state.height());
        this.latestRounds = new int[voters.size()];
        Arrays.fill(latestRounds, -1);
    }

    /** Starts, or resumes after a restart by resending the messages signed in the current round. */
    public void start() {
        ValidBlock valid = state.valid();
        if (valid != null) {
            Round round = rounds.computeIfAbsent(valid.round(), _ -> new Round(voters));
            round.add(valid.proposal());
            valid.prevotes().forEach(round.votes(Phase.PREVOTE)::add);
        }
        for (Signed message : state.signed()) {
            host.broadcast(message);
            count(message);
        }
        if (state.step() == Step.PROPOSE) {
            host.scheduleTimeout(settings.timeoutNanos(Step.PROPOSE, state.round()), Step.PROPOSE, state.round());
        }
        applyRules();
    }

    /** Handles a message. The caller has verified its signature. */
    public void receive(Signed message) {
        if (decision == null && isPossible(message)) {
            count(message);
            applyRules();
        }
    }

    /** Evaluates pending proposals again after ballots or questions have arrived. */
    public void reevaluate() {
        applyRules();
    }

    /** Resends the messages that this voter signed in the current round. */
    public void resend() {
        state.signed().forEach(host::broadcast);
    }

    /** Retries a failed write. */
    public void retry() {
        isRetryScheduled = false;
        applyRules();
    }

    /** Handles a timeout. Ignores it if the voter has left that step or round. */
    public void onTimeout(Step step, int round) {
        if (decision != null || round != state.round()) {
            return;
        }
        if (step == Step.PRECOMMIT) {
            startRound(round + 1);
        } else if (step == state.step() && unsaved == null) {
            vote(state, step == Step.PROPOSE ? Phase.PREVOTE : Phase.PRECOMMIT, BlockChoice.NIL);
        }
        applyRules();
    }

    /** Returns whether exactly this message is known, so that its signature need not be verified again. */
    public boolean knows(Signed message) {
        Round round = rounds.get(message.round());
        return round != null
                && switch (message) {
                    case Proposal proposal -> round.proposals().contains(proposal);
                    case Vote vote ->
                        round.votes(vote.phase()).votes(vote.choice()).contains(vote);
                };
    }

    /** Returns a known message that proves an equivocation together with this one, or null. */
    public @Nullable Signed conflicting(Signed message) {
        Round round = rounds.get(message.round());
        return round == null
                ? null
                : switch (message) {
                    case Proposal proposal -> round.conflicting(proposal);
                    case Vote vote -> round.votes(vote.phase()).conflicting(vote);
                };
    }

    /**
     * Returns whether there is no lock, no valid block, and no message of the current or a later round. A voter with
     * nothing to propose may then suspend its timeouts until a message arrives.
     */
    public boolean isIdle() {
        Round round = rounds.get(state.round());
        return decision == null
                && unsaved == null
                && state.step() == Step.PROPOSE
                && state.valid() == null
                && !state.isLocked()
                && Arrays.stream(latestRounds).allMatch(latest -> latest <= state.round())
                && (round == null || round.isEmpty());
    }

    /** Restarts the propose timeout after a suspension. */
    public void resume() {
        host.scheduleTimeout(settings.timeoutNanos(Step.PROPOSE, state.round()), Step.PROPOSE, state.round());
    }

    /** Returns the state that must survive a restart. */
    public VoterState state() {
        return state;
    }

    /** Returns the decision; null while undecided. */
    public @Nullable Decision decision() {
        return decision;
    }

    /** Returns the index of a round's proposer. */
    public int proposer(int round) {
        return proposers[round % proposers.length];
    }

    /** Returns the messages of a round; null if there are none. */
    @Nullable
    Round round(int number) {
        return rounds.get(number);
    }

    private boolean isPossible(Signed message) {
        int voter = message.voter();
        if (message.height() != state.height() || voter < 0 || voter >= voters.size()) {
            return false;
        }
        return switch (message) {
            case Proposal proposal -> voter == proposer(proposal.round()) && proposal.validRound() < proposal.round();
            case Vote vote -> {
                int validRound = vote.choice().validRound();
                boolean hasNone =
                        vote.phase() == Phase.PRECOMMIT || vote.choice().isNil();
                yield hasNone ? validRound == -1 : validRound < vote.round();
            }
        };
    }

    private void count(Signed message) {
        int number = message.round();
        if (number > latestRounds[message.voter()]) {
            latestRounds[message.voter()] = number;
            hasLaterRound |= number > state.round();
        }
        if (number > state.round() + 1 || isForgotten(number)) {
            return; // a Byzantine voter could exhaust memory with such rounds; needed messages are requested again
        }
        Round round = rounds.computeIfAbsent(number, _ -> new Round(voters));
        switch (message) {
            case Proposal proposal when host.isWellFormed(proposal.block()) -> round.add(proposal);
            case Proposal _ -> round.hasInvalidProposal = true;
            case Vote vote -> round.votes(vote.phase()).add(vote);
        }
    }

    private boolean isForgotten(int round) {
        return round < state.round() - ROUNDS_KEPT
                && !rounds.containsKey(round)
                && currentRound().proposals().stream().noneMatch(proposal -> proposal.validRound() == round);
    }

    /** Applies the rules until none matches. */
    private void applyRules() {
        boolean changed = true;
        while (decision == null && changed) {
            changed = decide()
                    || skipRound()
                    || (unsaved == null
                            ? propose() || prevote() || lockAndPrecommit() || precommitNil()
                            : save(unsaved));
        }
        if (decision == null) {
            scheduleTimeouts();
        }
    }

    /** On a quorum of precommits for a block in any round: decides the block. */
    private boolean decide() {
        for (Round round : rounds.values()) {
            BlockChoice quorum = round.votes(Phase.PRECOMMIT).quorum();
            Proposal proposal = quorum == null ? null : proposalOf(quorum.block());
            if (quorum != null && proposal != null) {
                decision = new Decision(
                        proposal, List.copyOf(round.votes(Phase.PRECOMMIT).votes(quorum)));
                host.onDecision(decision);
                return true;
            }
        }
        return false;
    }

    private @Nullable Proposal proposalOf(Hash block) {
        for (Round round : rounds.values()) {
            Proposal proposal = round.proposalOf(block);
            if (proposal != null) {
                return proposal;
            }
        }
        ValidBlock valid = state.valid();
        return valid != null && valid.block().hash().equals(block) ? valid.proposal() : null;
    }

    /** On messages of a later round from more than a third of the weight, and so an honest voter: skips to it. */
    private boolean skipRound() {
        if (!hasLaterRound) {
            return false;
        }
        hasLaterRound = false;
        List<Integer> later = IntStream.range(0, voters.size())
                .filter(voter -> latestRounds[voter] > state.round())
                .boxed()
                .sorted(Comparator.comparingInt((Integer voter) -> latestRounds[voter])
                        .reversed())
                .toList();
        long weight = 0;
        for (int voter : later) {
            weight += voters.weight(voter);
            if (voters.hasHonest(weight)) {
                startRound(latestRounds[voter]);
                return true;
            }
        }
        return false;
    }

    private void startRound(int round) {
        assert round > state.round() : "the round fell";
        if (round > ROUND_MAX) {
            return;
        }
        state = state.in(round, Step.PROPOSE);
        unsaved = null;
        rounds.headMap(round - ROUNDS_KEPT).values().removeIf(old -> !old.hasValidBlock());
        host.scheduleTimeout(settings.timeoutNanos(Step.PROPOSE, round), Step.PROPOSE, round);
    }

    /** As the round's proposer: proposes the valid block, or else a new one. */
    private boolean propose() {
        Proposal last = state.proposal();
        boolean done = last != null && last.round() >= state.round();
        if (state.step() != Step.PROPOSE || proposer(state.round()) != self || done) {
            return false;
        }
        ValidBlock valid = state.valid();
        Block block = valid != null ? valid.block() : host.propose();
        if (block == null) {
            return false;
        }
        return signAndSend(
                state, new Proposal(state.height(), state.round(), self, state.validRound(), block, Bytes.NONE));
    }

    /** On the round's proposal: prevotes for it, or nil. */
    private boolean prevote() {
        if (state.step() != Step.PROPOSE) {
            return false;
        }
        if (currentRound().hasInvalidProposal && currentRound().proposals().isEmpty()) {
            return vote(state, Phase.PREVOTE, BlockChoice.NIL);
        }
        for (Proposal proposal : currentRound().proposals()) {
            Judgement judgement = evaluate(proposal);
            if (judgement != Judgement.PENDING) {
                return vote(
                        state, Phase.PREVOTE, judgement == Judgement.ACCEPTED ? proposal.choice() : BlockChoice.NIL);
            }
        }
        return false;
    }

    private Judgement evaluate(Proposal proposal) {
        boolean isLockedOnIt =
                state.isLocked() && state.locked().equals(proposal.block().hash());
        if (proposal.validRound() >= 0) {
            Round valid = rounds.get(proposal.validRound());
            if (valid == null || !valid.hasQuorumFor(proposal.block().hash())) {
                return Judgement.PENDING;
            }
            return isLockedOnIt || state.lockedRound() <= proposal.validRound()
                    ? Judgement.ACCEPTED
                    : Judgement.REJECTED;
        }
        if (state.isLocked()) {
            return isLockedOnIt ? Judgement.ACCEPTED : Judgement.REJECTED;
        }
        return proposal.voter() == self ? Judgement.ACCEPTED : host.evaluate(proposal.block());
    }

    /** On a quorum of prevotes for a block: makes it the valid block, and in the prevote step locks and precommits. */
    private boolean lockAndPrecommit() {
        BlockChoice quorum = currentRound().votes(Phase.PREVOTE).quorum();
        if (state.step() == Step.PROPOSE || quorum == null || quorum.isNil() || state.validRound() >= state.round()) {
            return false;
        }
        Proposal proposal = proposalOf(quorum.block());
        if (proposal == null) {
            return false;
        }
        boolean locks = state.step() == Step.PREVOTE;
        VoterState next = state.withValid(
                new ValidBlock(
                        proposal,
                        List.copyOf(currentRound().votes(Phase.PREVOTE).votes(quorum))),
                locks);
        if (locks) {
            return vote(next, Phase.PRECOMMIT, new BlockChoice(quorum.block(), -1));
        }
        state = next;
        return true;
    }

    /** On a quorum of nil prevotes: precommits nil. */
    private boolean precommitNil() {
        BlockChoice quorum = currentRound().votes(Phase.PREVOTE).quorum();
        if (state.step() != Step.PREVOTE || quorum == null || !quorum.isNil()) {
            return false;
        }
        return vote(state, Phase.PRECOMMIT, BlockChoice.NIL);
    }

    /** On a quorum of votes for anything: starts that step's timeout, once per round. */
    private void scheduleTimeouts() {
        Round currentRound = currentRound();
        if (state.step() == Step.PREVOTE
                && !currentRound.hasPrevoteTimeout
                && isQuorumPast(currentRound.votes(Phase.PREVOTE))) {
            currentRound.hasPrevoteTimeout = true;
            host.scheduleTimeout(settings.timeoutNanos(Step.PREVOTE, state.round()), Step.PREVOTE, state.round());
        }
        if (!currentRound.hasPrecommitTimeout && isQuorumPast(currentRound.votes(Phase.PRECOMMIT))) {
            currentRound.hasPrecommitTimeout = true;
            host.scheduleTimeout(settings.timeoutNanos(Step.PRECOMMIT, state.round()), Step.PRECOMMIT, state.round());
        }
    }

    /**
     * Returns whether a quorum has voted or is in a later round. A voter that restarted in a later round has lost its
     * votes of this one, so waiting for them could block for ever.
     */
    private boolean isQuorumPast(VoteCount votes) {
        if (votes.isQuorumHeard()) {
            return true;
        }
        BitSet heard = votes.heard();
        long weight = 0;
        for (int voter = 0; voter < voters.size(); voter++) {
            if (heard.get(voter) || latestRounds[voter] > state.round()) {
                weight += voters.weight(voter);
            }
        }
        return voters.isQuorum(weight);
    }

    private Round currentRound() {
        return rounds.computeIfAbsent(state.round(), _ -> new Round(voters));
    }

    /**
     * Votes in a phase and enters its step.
     *
     * @param from the state that justifies the vote; it is persisted with the vote
     * @return whether the voter advanced
     */
    private boolean vote(VoterState from, Phase phase, BlockChoice choice) {
        VoterState next = from.in(from.round(), phase == Phase.PREVOTE ? Step.PREVOTE : Step.PRECOMMIT);
        Vote last = next.vote(phase);
        if (last != null && last.round() >= next.round()) {
            state = next;
            return true;
        }
        return signAndSend(next, new Vote(next.height(), next.round(), self, phase, choice, Bytes.NONE));
    }

    /**
     * Signs a message and persists it before sending, so that a restart cannot cause an equivocation.
     *
     * @return whether the message was sent
     */
    private boolean signAndSend(VoterState from, Signed draft) {
        assert unsaved == null && decision == null : "signs with a write pending, or after the decision";
        Bytes signature = host.sign(draft);
        Signed message = switch (draft) {
            case Proposal proposal -> proposal.signed(signature);
            case Vote vote -> vote.signed(signature);
        };
        return save(new Unsaved(message, from.with(message)));
    }

    /**
     * Persists a message, then sends it. On failure the voter stays in its step and retries the same write: others may
     * be waiting for its vote, and a slow disk will have completed the write by then.
     */
    private boolean save(Unsaved signed) {
        assert signed.next().round() == state.round() : "a message of another round";
        assert signed.next().lockedRound() >= state.lockedRound() : "the lock fell";
        if (!host.persist(signed.next())) {
            unsaved = signed;
            if (!isRetryScheduled) {
                isRetryScheduled = true;
                host.scheduleRetry(SAVE_RETRY_NANOS);
            }
            return false;
        }
        unsaved = null;
        state = signed.next();
        host.broadcast(signed.message());
        count(signed.message());
        return true;
    }
}
