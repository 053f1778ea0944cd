package io.murmur.hierarchical.voting.agreement;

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
 * Counts the votes of one phase of one round. Two votes of a liar count for both of its choices, since another voter may have
 * acted on either: a voter that counts only the first may never see the quorum that others saw.
 */
final class VoteCount {
    /** The votes of one voter that are kept. An honest voter has one. */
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

    /** Takes a vote, unless it is known or the voter has said too much already. */
    void add(Vote vote) {
        int voter = vote.voter();
        if (heard.get(voter) && !makeRoom(vote)) {
            return;
        }
        if (!heard.get(voter)) {
            heard.set(voter);
            heardWeight += voters.weight(voter);
        }
        Support support = supports.computeIfAbsent(vote.choice(), _ -> new Support());
        support.votes.put(voter, vote);
        support.weight += voters.weight(voter);
        if (voters.decides(support.weight)) {
            quorum = vote.choice();
        }
    }

    /**
     * Returns whether there is room for a further vote of a voter. If it has the most already, its vote for the choice with
     * the least support gives way to one with more: a choice on its way to a quorum has honest support, and is never lost.
     */
    private boolean makeRoom(Vote vote) {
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

    /** Returns a vote of the same voter for another choice, which only a liar has; null if there is none. */
    @Nullable
    Vote otherThan(Vote vote) {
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

    /** Returns whether voters that make a quorum have voted, for whatever. */
    boolean isQuorumHeard() {
        return voters.decides(heardWeight);
    }

    /** Returns the voters that have voted, for whatever. */
    BitSet heard() {
        return (BitSet) heard.clone();
    }

    /** Returns one vote of each voter that has voted, the one whose choice has the most weight. */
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

    /** Returns the choice that a quorum voted for; null if there is none. */
    @Nullable
    BlockChoice quorum() {
        return quorum;
    }

    /** Returns the choices that anybody voted for, the one with the most weight first. */
    List<BlockChoice> choices() {
        return supports.keySet().stream()
                .sorted(Comparator.comparingLong(this::weight).reversed())
                .toList();
    }

    /** Returns the votes for a choice, in the order of the voters. */
    Collection<Vote> votes(BlockChoice choice) {
        Support support = supports.get(choice);
        return support == null ? List.of() : support.votes.values();
    }
}
