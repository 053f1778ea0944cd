package io.murmur.voting.epoch;

import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.VoterReport;
import io.murmur.voting.factor.Conduct;
import io.murmur.voting.factor.Term;
import java.util.List;
import java.util.stream.IntStream;

/** Derives the voters' next scores from their conduct in an epoch. */
final class Rescoring {
    private final Epoch now;
    private final List<int[]> measured;
    private final long ageMillis;

    /** The time for which the blocks stand. A busy hour at the end of a long epoch must not count for all of it. */
    private final long sampledMillis;

    /** {@code millis} is the start of the next epoch. */
    Rescoring(Epoch now, Conduct conduct, long millis) {
        this.now = now;
        this.measured = now.factors().terms().stream()
                .map(term -> conduct.measure(term.factor()))
                .toList();
        this.ageMillis = Math.max(0, millis - now.millis());
        long oldestMillis =
                conduct.blocks().stream().mapToLong(Block::millis).min().orElse(millis);
        this.sampledMillis = Math.min(ageMillis, Math.max(Reweighting.DAY_MILLIS, millis - oldestMillis));
    }

    /** Returns a voter's next scores, given the report of the block that ends the epoch. */
    List<Integer> scores(int voter, VoterReport report) {
        return IntStream.range(0, measured.size())
                .mapToObj(term -> score(voter, term, report))
                .toList();
    }

    private int score(int voter, int index, VoterReport report) {
        Term term = now.factors().terms().get(index);
        int before = now.voters().get(voter).standing().scores().get(index);
        int value = measured.get(index)[voter];
        boolean hadVote = now.voters().get(voter).weight() > 0;
        boolean isAccused = report.accused().get(voter);
        return switch (term.factor()) {
            case HONESTY -> isAccused ? 0 : term.decayed(before, value, ageMillis);
            case TENURE ->
                isAccused || report.revoked().get(voter) || !hadVote ? 0 : term.decayed(before, value, ageMillis);
            default -> hadVote && value != Conduct.UNKNOWN ? term.decayed(before, value, sampledMillis) : before;
        };
    }
}
