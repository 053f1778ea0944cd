package io.murmur.voting.agreement;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tallies the votes of one phase of one round. The conflicting votes of an equivocating voter all count: a peer may
 * have acted on any of them, and counting only the first could hide a quorum that the peer saw.
 */
final class VoteCount {
    /** The maximum number of votes retained per voter. An honest voter casts one. */
    static final int OF_ONE_MAX = 4;

    private final VoterSet voters;
    private final Map<BlockChoice, Support> supports = new LinkedHashMap<>();
    private final BitSet heard = new BitSet();
    private long heardWeight;
    private @Nullable BlockChoice quorum;

    VoteCount(VoterSet voters) {
        this.voters = voters;
    }

    /** The votes for one choice, by voter. */
    private static final class Support {
        private final Map<Integer, Vote> votes = new TreeMap<>();
        private long weight;
    }

    /** Adds a vote, unless it is a duplicate or exceeds the voter's limit. */
    void add(Vote vote) {
        int voter = vote.voter();
        if (heard.get(voter) && !makeSpace(vote)) {
            return;
        }
        if (!heard.get(voter)) {
            heard.set(voter);
            heardWeight += voters.weight(voter);
        }
        Support support = supports.computeIfAbsent(vote.choice(), _ -> new Support());
        support.votes.put(voter, vote);
        support.weight += voters.weight(voter);
        if (voters.isQuorum(support.weight)) {
            quorum = vote.choice();
        }
    }

    /**
     * Returns whether another vote of this voter can be stored. At the limit, the vote evicts the voter's least
     * supported one if it has more support. A choice that nears a quorum has honest support, so it is never evicted.
     */
    private boolean makeSpace(Vote vote) {
        List<BlockChoice> others = new ArrayList<>();
        for (Map.Entry<BlockChoice, Support> support : supports.entrySet()) {
            if (support.getValue().votes.containsKey(vote.voter())) {
                if (support.getKey().equals(vote.choice())) {
                    return false;
                }
                others.add(support.getKey());
            }
        }
        if (others.size() < OF_ONE_MAX) {
            return true;
        }
        BlockChoice weakest =
                others.stream().min(Comparator.comparingLong(this::weight)).orElseThrow();
        if (weight(weakest) >= weight(vote.choice())) {
            return false;
        }
        Support support = supports.get(weakest);
        if (support != null) {
            support.votes.remove(vote.voter());
            support.weight -= voters.weight(vote.voter());
            if (support.votes.isEmpty()) {
                supports.remove(weakest);
            }
        }
        return true;
    }

    /** Returns a conflicting vote of the same voter, which proves an equivocation, or null. */
    @Nullable
    Vote conflicting(Vote vote) {
        if (!heard.get(vote.voter())) {
            return null;
        }
        return supports.entrySet().stream()
                .filter(support -> !support.getKey().equals(vote.choice()))
                .map(support -> support.getValue().votes.get(vote.voter()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Returns the weight of the votes for a choice. */
    long weight(BlockChoice choice) {
        Support support = supports.get(choice);
        return support == null ? 0 : support.weight;
    }

    /** Returns whether a quorum has voted, for any choices. */
    boolean isQuorumHeard() {
        return voters.isQuorum(heardWeight);
    }

    /** Returns the voters that have voted, for any choice. */
    BitSet heard() {
        return (BitSet) heard.clone();
    }

    /** Returns one vote per voter: the one whose choice has the most weight. */
    List<Vote> oneOfEach() {
        BitSet found = new BitSet();
        List<Vote> votes = new ArrayList<>();
        for (BlockChoice choice : choices()) {
            for (Vote vote : votes(choice)) {
                if (!found.get(vote.voter())) {
                    found.set(vote.voter());
                    votes.add(vote);
                }
            }
        }
        return votes;
    }

    /** Returns the choice with a quorum, or null. */
    @Nullable
    BlockChoice quorum() {
        return quorum;
    }

    /** Returns the choices that have votes, by descending weight. */
    List<BlockChoice> choices() {
        return supports.keySet().stream()
                .sorted(Comparator.comparingLong(this::weight).reversed())
                .toList();
    }

    /** Returns the votes for a choice, by ascending voter. */
    Collection<Vote> votes(BlockChoice choice) {
        Support support = supports.get(choice);
        return support == null ? List.of() : support.votes.values();
    }
}
