package io.murmur.hierarchical.voting.agreement;

import io.murmur.protocol.merkle.Hash;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a voter has heard of one round. */
final class Round {
    /** The proposals that are kept. An honest proposer makes one. */
    static final int PROPOSALS_MAX = 3;

    private final VoteCount prevotes;
    private final VoteCount precommits;
    private final List<Proposal> proposals = new ArrayList<>();

    /** Whether the timer of a phase has begun. */
    boolean prevotesTimed;

    boolean precommitsTimed;

    /** Whether the proposer sent a block that does not follow from the chain. */
    boolean isSpoilt;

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

    /** Takes a proposal. Behind the most, one that others vote for takes the place of one that nobody votes for. */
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

    /** Returns another proposal than this one, which only a liar makes; null if there is none. */
    @Nullable
    Proposal otherThan(Proposal proposal) {
        return proposals.stream()
                .filter(known -> !known.choice().equals(proposal.choice()))
                .findFirst()
                .orElse(null);
    }

    /** Returns whether nobody has said anything. */
    boolean isSilent() {
        return proposals.isEmpty()
                && !isSpoilt
                && prevotes.heard().isEmpty()
                && precommits.heard().isEmpty();
    }

    /** Returns whether a quorum prevoted for any block. */
    boolean hasValidBlock() {
        BlockChoice quorum = prevotes.quorum();
        return quorum != null && !quorum.isNil();
    }

    /** Returns whether a quorum prevoted for this block. */
    boolean hasQuorumFor(Hash block) {
        BlockChoice quorum = prevotes.quorum();
        return quorum != null && quorum.block().equals(block);
    }

    /** Returns the blocks that anybody proposes or votes for, with {@link Hash#ZERO} for none; the one with most votes first. */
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

    /** Returns all votes for a block in a phase, whatever their valid round. */
    List<Vote> votes(Phase phase, Hash block) {
        VoteCount count = votes(phase);
        return count.choices().stream()
                .filter(choice -> choice.block().equals(block))
                .flatMap(choice -> count.votes(choice).stream())
                .toList();
    }

    /** Returns a proposal of a block; null if there is none. */
    @Nullable
    Proposal proposalOf(Hash block) {
        return proposals.stream()
                .filter(proposal -> proposal.block().hash().equals(block))
                .findFirst()
                .orElse(null);
    }
}
