package io.murmur.voting.agreement;

import io.murmur.protocol.merkle.Hash;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The proposals and votes that a voter has received for one round. */
final class Round {
    /** The maximum number of proposals retained. An honest proposer makes one. */
    static final int PROPOSALS_MAX = 3;

    private final VoteCount prevotes;
    private final VoteCount precommits;
    private final List<Proposal> proposals = new ArrayList<>();

    /** Whether the phase's timeout has been scheduled. */
    boolean hasPrevoteTimeout;

    boolean hasPrecommitTimeout;

    /** Whether the proposer sent a block that is not well-formed. */
    boolean hasInvalidProposal;

    Round(VoterSet voters) {
        prevotes = new VoteCount(voters);
        precommits = new VoteCount(voters);
    }

    VoteCount votes(Phase phase) {
        return phase == Phase.PREVOTE ? prevotes : precommits;
    }

    List<Proposal> proposals() {
        return proposals;
    }

    /** Adds a proposal. At capacity, one with prevotes evicts those without. */
    void add(Proposal proposal) {
        if (proposals.stream().anyMatch(known -> known.choice().equals(proposal.choice()))) {
            return;
        }
        if (proposals.size() == PROPOSALS_MAX) {
            if (prevotes.weight(proposal.choice()) == 0
                    || !proposals.removeIf(known -> prevotes.weight(known.choice()) == 0)) {
                return;
            }
        }
        proposals.add(proposal);
    }

    /** Returns a conflicting proposal, which proves an equivocation, or null. */
    @Nullable
    Proposal conflicting(Proposal proposal) {
        return proposals.stream()
                .filter(known -> !known.choice().equals(proposal.choice()))
                .findFirst()
                .orElse(null);
    }

    /** Returns whether no message has arrived. */
    boolean isEmpty() {
        return proposals.isEmpty()
                && !hasInvalidProposal
                && prevotes.heard().isEmpty()
                && precommits.heard().isEmpty();
    }

    /** Returns whether any block has a quorum of prevotes. */
    boolean hasValidBlock() {
        BlockChoice quorum = prevotes.quorum();
        return quorum != null && !quorum.isNil();
    }

    /** Returns whether this block has a quorum of prevotes. */
    boolean hasQuorumFor(Hash block) {
        BlockChoice quorum = prevotes.quorum();
        return quorum != null && quorum.block().equals(block);
    }

    /** Returns the blocks with a proposal or a vote, by descending weight. {@link Hash#ZERO} stands for nil. */
    List<Hash> blocks() {
        Map<Hash, Long> weights = new LinkedHashMap<>();
        for (Proposal proposal : proposals) {
            weights.put(proposal.block().hash(), 0L);
        }
        for (VoteCount count : List.of(precommits, prevotes)) {
            count.choices().forEach(choice -> weights.merge(choice.block(), count.weight(choice), Math::max));
        }
        return weights.entrySet().stream()
                .sorted(Map.Entry.<Hash, Long>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns all votes for a block in a phase, regardless of their valid round. */
    List<Vote> votes(Phase phase, Hash block) {
        VoteCount count = votes(phase);
        return count.choices().stream()
                .filter(choice -> choice.block().equals(block))
                .flatMap(choice -> count.votes(choice).stream())
                .toList();
    }

    /** Returns a proposal of a block, or null. */
    @Nullable
    Proposal proposalOf(Hash block) {
        return proposals.stream()
                .filter(proposal -> proposal.block().hash().equals(block))
                .findFirst()
                .orElse(null);
    }
}
