package io.murmur.hierarchical.voting.agreement;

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
 * One voter's part in agreeing on the block of one height.
 *
 * <p>The rules are those of Tendermint (Buchman, Kwon and Milosevic 2018, algorithm 1). In each round one voter proposes a
 * block, all prevote, and all that saw a quorum of prevotes precommit. A quorum of precommits in one round decides. A voter
 * that precommitted a block is locked on it: it prevotes another one only if a quorum prevoted that one in a later round. Two
 * quorums share more than a third of the weight, so an honest voter is in both, and no two blocks are decided.
 *
 * <p>It decides once less than a third of the weight lies, and once messages arrive. The host asks for lost ones by
 * {@link Exchange}.
 */
public final class Agreement {
    /** The last round. It takes decades to get there. */
    static final int ROUND_MAX = 0xFFFF;

    private static final long SAVE_AGAIN_NANOS = 50_000_000;

    /** Rounds whose votes are kept, and those that proved a valid block. Longer ago nothing else matters. */
    private static final int ROUNDS_KEPT = 32;

    private final VoterSet voters;
    private final int self;
    private final AgreementSettings settings;
    private final AgreementHost host;
    private final int[] proposers;
    private final TreeMap<Integer, Round> rounds = new TreeMap<>();
    private final int[] latestRounds;
    private VoterState state;
    private boolean heardOfLater;

    /** What this voter signed, but could not keep yet. Until it can, the voter signs nothing else in the round. */
    private @Nullable Unsaved unsaved;

    private boolean isRetryScheduled;
    private @Nullable Decision decision;

    /**
     * A message that waits for the disk.
     *
     * @param next the state of the voter once the message is sent
     */
    private record Unsaved(Signed message, VoterState next) {}

    /**
     * Makes the part of a voter.
     *
     * @param self its number
     * @param seed of the epoch; it says who proposes when
     * @param state what the voter last kept at this height, or {@link VoterState#at}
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

    /** Begins, or goes on where the voter was before a restart. What it signed then is sent again. */
    public void start() {
        ValidBlock valid = state.valid();
        if (valid != null) {
            Round round = rounds.computeIfAbsent(valid.round(), _ -> new Round(voters));
            round.add(valid.proposal());
            valid.prevotes().forEach(round.votes(Phase.PREVOTE)::add);
        }
        for (Signed message : state.signed()) {
            host.send(message);
            count(message);
        }
        if (state.step() == Step.PROPOSE) {
            host.schedule(settings.nanos(Step.PROPOSE, state.round()), Step.PROPOSE, state.round());
        }
        settle();
    }

    /** Takes a message whose signature was checked. */
    public void receive(Signed message) {
        if (decision == null && isPossible(message)) {
            count(message);
            settle();
        }
    }

    /** Looks again at what it could not judge before, since ballots or questions have come. */
    public void reconsider() {
        settle();
    }

    /** Sends again what this voter signed in the present round. */
    public void resend() {
        state.signed().forEach(host::send);
    }

    /** Tries again to keep what this voter signed. */
    public void retry() {
        isRetryScheduled = false;
        settle();
    }

    /** Takes the end of a time that was scheduled. Nothing happens if the voter has gone on meanwhile. */
    public void expire(Step step, int round) {
        if (decision != null || round != state.round()) {
            return;
        }
        if (step == Step.PRECOMMIT) {
            begin(round + 1);
        } else if (step == state.step() && unsaved == null) {
            vote(state, step == Step.PROPOSE ? Phase.PREVOTE : Phase.PRECOMMIT, BlockChoice.NIL);
        }
        settle();
    }

    /** Returns whether this very message is known, so that its signature need not be checked again. */
    public boolean knows(Signed message) {
        Round round = rounds.get(message.round());
        return round != null
                && switch (message) {
                    case Proposal proposal -> round.proposals().contains(proposal);
                    case Vote vote ->
                        round.votes(vote.phase()).votes(vote.choice()).contains(vote);
                };
    }

    /** Returns another message of the same kind that the same voter signed for the same round; null if none is here. */
    public @Nullable Signed contradicted(Signed message) {
        Round round = rounds.get(message.round());
        return round == null
                ? null
                : switch (message) {
                    case Proposal proposal -> round.otherThan(proposal);
                    case Vote vote -> round.votes(vote.phase()).otherThan(vote);
                };
    }

    /**
     * Returns whether nothing speaks for a block at this height: the last round chose none, and nobody has said anything in the
     * present one. A voter that has nothing to propose may then wait for a message, and let no time pass in this round.
     */
    public boolean isQuiet() {
        Round round = rounds.get(state.round());
        return decision == null
                && unsaved == null
                && state.step() == Step.PROPOSE
                && state.valid() == null
                && !state.isLocked()
                && Arrays.stream(latestRounds).allMatch(latest -> latest <= state.round())
                && (round == null || round.isSilent());
    }

    /** Goes on after a rest, in which the timer of the round did not count. */
    public void wake() {
        host.schedule(settings.nanos(Step.PROPOSE, state.round()), Step.PROPOSE, state.round());
    }

    /** Returns what the voter must remember. */
    public VoterState state() {
        return state;
    }

    /** Returns the decision; null as long as there is none. */
    public @Nullable Decision decision() {
        return decision;
    }

    /** Returns the number of the voter that proposes in a round. */
    public int proposer(int round) {
        return proposers[round % proposers.length];
    }

    /** Returns what is known of a round; null if nothing is. */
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
            heardOfLater |= number > state.round();
        }
        if (number > state.round() + 1 || isForgotten(number)) {
            return; // a liar could fill the memory with such rounds; what matters of them is asked for again
        }
        Round round = rounds.computeIfAbsent(number, _ -> new Round(voters));
        switch (message) {
            case Proposal proposal when host.isSound(proposal.block()) -> round.add(proposal);
            case Proposal _ -> round.isSpoilt = true;
            case Vote vote -> round.votes(vote.phase()).add(vote);
        }
    }

    private boolean isForgotten(int round) {
        return round < state.round() - ROUNDS_KEPT
                && !rounds.containsKey(round)
                && now().proposals().stream().noneMatch(proposal -> proposal.validRound() == round);
    }

    /** Applies the rules until none of them applies. */
    private void settle() {
        boolean changed = true;
        while (decision == null && changed) {
            changed = decide()
                    || follow()
                    || (unsaved == null ? propose() || answer() || lock() || pass() : save(unsaved));
        }
        if (decision == null) {
            time();
        }
    }

    /** A quorum precommitted a block in one round, whichever: it is decided. */
    private boolean decide() {
        for (Round round : rounds.values()) {
            BlockChoice quorum = round.votes(Phase.PRECOMMIT).quorum();
            Proposal proposal = quorum == null ? null : proposalOf(quorum.block());
            if (quorum != null && proposal != null) {
                decision = new Decision(
                        proposal, List.copyOf(round.votes(Phase.PRECOMMIT).votes(quorum)));
                host.decided(decision);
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

    /** More than a third of the weight is in a later round, so an honest voter is: this one goes there. */
    private boolean follow() {
        if (!heardOfLater) {
            return false;
        }
        heardOfLater = false;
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
                begin(latestRounds[voter]);
                return true;
            }
        }
        return false;
    }

    private void begin(int round) {
        if (round > ROUND_MAX) {
            return;
        }
        state = state.in(round, Step.PROPOSE);
        unsaved = null;
        rounds.headMap(round - ROUNDS_KEPT).values().removeIf(old -> !old.hasValidBlock());
        host.schedule(settings.nanos(Step.PROPOSE, round), Step.PROPOSE, round);
    }

    /** It is this voter's turn: it proposes the block that was nearly decided before, or else a new one. */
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
        return tell(state, new Proposal(state.height(), state.round(), self, state.validRound(), block, Bytes.NONE));
    }

    /** The proposal is here: this voter prevotes it, or nothing. */
    private boolean answer() {
        if (state.step() != Step.PROPOSE) {
            return false;
        }
        if (now().isSpoilt && now().proposals().isEmpty()) {
            return vote(state, Phase.PREVOTE, BlockChoice.NIL);
        }
        for (Proposal proposal : now().proposals()) {
            Judgement judgement = judge(proposal);
            if (judgement != Judgement.UNDECIDED) {
                return vote(
                        state, Phase.PREVOTE, judgement == Judgement.ACCEPTED ? proposal.choice() : BlockChoice.NIL);
            }
        }
        return false;
    }

    private Judgement judge(Proposal proposal) {
        boolean isLockedOnIt =
                state.isLocked() && state.locked().equals(proposal.block().hash());
        if (proposal.validRound() >= 0) {
            Round valid = rounds.get(proposal.validRound());
            if (valid == null || !valid.hasQuorumFor(proposal.block().hash())) {
                return Judgement.UNDECIDED;
            }
            return isLockedOnIt || state.lockedRound() <= proposal.validRound()
                    ? Judgement.ACCEPTED
                    : Judgement.REFUSED;
        }
        if (state.isLocked()) {
            return isLockedOnIt ? Judgement.ACCEPTED : Judgement.REFUSED;
        }
        return proposal.voter() == self ? Judgement.ACCEPTED : host.judge(proposal.block());
    }

    /** A quorum prevoted a block in this round: the block is valid, and this voter locks on it and precommits it. */
    private boolean lock() {
        BlockChoice quorum = now().votes(Phase.PREVOTE).quorum();
        if (state.step() == Step.PROPOSE || quorum == null || quorum.isNil() || state.validRound() >= state.round()) {
            return false;
        }
        Proposal proposal = proposalOf(quorum.block());
        if (proposal == null) {
            return false;
        }
        boolean locks = state.step() == Step.PREVOTE;
        VoterState next = state.withValid(
                new ValidBlock(proposal, List.copyOf(now().votes(Phase.PREVOTE).votes(quorum))), locks);
        if (locks) {
            return vote(next, Phase.PRECOMMIT, new BlockChoice(quorum.block(), -1));
        }
        state = next;
        return true;
    }

    /** A quorum prevoted nothing in this round: this voter precommits nothing. */
    private boolean pass() {
        BlockChoice quorum = now().votes(Phase.PREVOTE).quorum();
        if (state.step() != Step.PREVOTE || quorum == null || !quorum.isNil()) {
            return false;
        }
        return vote(state, Phase.PRECOMMIT, BlockChoice.NIL);
    }

    /** A quorum has voted, but not yet for the same: the others get some more time. */
    private void time() {
        Round now = now();
        if (state.step() == Step.PREVOTE && !now.prevotesTimed && isQuorumPast(now.votes(Phase.PREVOTE))) {
            now.prevotesTimed = true;
            host.schedule(settings.nanos(Step.PREVOTE, state.round()), Step.PREVOTE, state.round());
        }
        if (!now.precommitsTimed && isQuorumPast(now.votes(Phase.PRECOMMIT))) {
            now.precommitsTimed = true;
            host.schedule(settings.nanos(Step.PRECOMMIT, state.round()), Step.PRECOMMIT, state.round());
        }
    }

    /**
     * Returns whether a quorum has voted or is in a later round. A voter that restarted in a later round no longer has its votes
     * of this one, so waiting for them could take for ever.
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
        return voters.decides(weight);
    }

    private Round now() {
        return rounds.computeIfAbsent(state.round(), _ -> new Round(voters));
    }

    /**
     * Votes in a phase, and goes to its step.
     *
     * @param from the state that the vote follows from; it is kept together with the vote
     * @return whether the voter went on
     */
    private boolean vote(VoterState from, Phase phase, BlockChoice choice) {
        VoterState next = from.in(from.round(), phase == Phase.PREVOTE ? Step.PREVOTE : Step.PRECOMMIT);
        Vote last = next.vote(phase);
        if (last != null && last.round() >= next.round()) {
            state = next;
            return true;
        }
        return tell(next, new Vote(next.height(), next.round(), self, phase, choice, Bytes.NONE));
    }

    /**
     * Signs a message, keeps it, and only then sends it: after a restart the voter signs no other one in its place.
     *
     * @return whether the message was sent
     */
    private boolean tell(VoterState from, Signed draft) {
        Bytes signature = host.sign(draft);
        Signed message = switch (draft) {
            case Proposal proposal -> proposal.signed(signature);
            case Vote vote -> vote.signed(signature);
        };
        return save(new Unsaved(message, from.with(message)));
    }

    /**
     * Keeps a message, and sends it. If that fails, the voter stays where it is and tries the same again later: others may wait
     * for its vote, and a slow disk has saved it by then.
     */
    private boolean save(Unsaved signed) {
        if (!host.keep(signed.next())) {
            unsaved = signed;
            if (!isRetryScheduled) {
                isRetryScheduled = true;
                host.scheduleRetry(SAVE_AGAIN_NANOS);
            }
            return false;
        }
        unsaved = null;
        state = signed.next();
        host.send(signed.message());
        count(signed.message());
        return true;
    }
}
