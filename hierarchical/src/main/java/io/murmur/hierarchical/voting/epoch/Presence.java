package io.murmur.hierarchical.voting.epoch;

import io.murmur.hierarchical.voting.agreement.Block;
import io.murmur.hierarchical.voting.agreement.VoterSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Computes each voter's presence from the proposers' reports. Proposers may be Byzantine, so it uses the weighted
 * median of their reports.
 */
final class Presence {
    private final VoterSet voters;
    private final Map<Integer, List<Block>> reports = new TreeMap<>();

    private Presence(VoterSet voters) {
        this.voters = voters;
    }

    /** One proposer's view of one voter's presence, in thousandths. */
    private record Opinion(int share, int weight) {}

    /**
     * Returns each voter's presence, in thousandths.
     *
     * @param blocks blocks of one epoch
     * @return null if the reporting proposers are not a quorum
     */
    static int @Nullable [] of(VoterSet voters, List<Block> blocks) {
        Presence presence = new Presence(voters);
        blocks.stream()
                .filter(block -> !block.report().heard().isEmpty())
                .forEach(block -> presence.reports
                        .computeIfAbsent(block.report().proposer(), _ -> new ArrayList<>())
                        .add(block));
        long weight =
                presence.reports.keySet().stream().mapToLong(voters::weight).sum();
        return voters.isQuorum(weight)
                ? IntStream.range(0, voters.size()).map(presence::median).toArray()
                : null;
    }

    private int median(int voter) {
        List<Opinion> opinions = new ArrayList<>();
        reports.forEach((proposer, blocks) -> opinions.add(new Opinion(share(voter, blocks), voters.weight(proposer))));
        opinions.sort(Comparator.comparingInt(Opinion::share));
        long all = opinions.stream().mapToLong(Opinion::weight).sum();
        long sum = 0;
        for (Opinion opinion : opinions) {
            sum += opinion.weight();
            if (2 * sum > all) {
                return opinion.share();
            }
        }
        return 0;
    }

    private static int share(int voter, List<Block> blocks) {
        long heard = blocks.stream()
                .filter(block -> block.report().heard().get(voter))
                .count();
        return (int) (heard * Standing.FULL / blocks.size());
    }
}
