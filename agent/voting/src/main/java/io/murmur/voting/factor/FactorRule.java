package io.murmur.voting.factor;

import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The factors that the authority chose for a voter set.
 *
 * @param terms in the order of {@link Factor}, which is also the order of each voter's scores
 */
public record FactorRule(List<Term> terms) {
    /** For the weight rules that have no factors. */
    public static final FactorRule NONE = new FactorRule(List.of());

    /** Leaves out the factors that would penalise a voter for its answers. */
    public static final FactorRule DEFAULT =
            parse(List.of("presence=20", "proposals=10", "tenure=10", "honesty=40:14d"));

    /**
     * Parses terms such as {@code presence=20:7d}.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static FactorRule parse(List<String> texts) {
        FactorRule rule = new FactorRule(texts.stream()
                .map(Term::parse)
                .sorted(Comparator.comparing(Term::factor))
                .toList());
        String error = rule.error();
        if (error != null) {
            throw new IllegalArgumentException(error);
        }
        return rule;
    }

    private @Nullable String error() {
        if (terms.isEmpty()) {
            return "a rule needs a factor";
        }
        for (int i = 0; i < terms.size(); i++) {
            Term term = terms.get(i);
            if (i > 0 && terms.get(i - 1).factor().compareTo(term.factor()) >= 0) {
                return "the factor " + term.factor().word() + " is given twice";
            }
            if (term.percent() < 1 || term.halfLifeHours() < 1 || term.halfLifeHours() > Term.HALF_LIFE_HOURS_MAX) {
                return "the factor " + term.factor().word()
                        + " needs at least 1 percent, and a half-life of 1h to 366d";
            }
        }
        int sum = terms.stream().mapToInt(Term::percent).sum();
        return sum > 100 ? "the factors add up to " + sum + " percent, and the limit is 100" : null;
    }

    /** Returns the scores of a voter that the authority has just named. */
    public List<Integer> initialScores(boolean isNewcomer) {
        return terms.stream()
                .map(term -> isNewcomer && term.factor() == Factor.TENURE ? 0 : Factor.FULL)
                .toList();
    }

    /** Returns the part of its weight that a voter with these scores would lose, of {@link Deductions#WHOLE}. */
    public long penalty(List<Integer> scores) {
        return IntStream.range(0, terms.size())
                .mapToLong(i -> (long) terms.get(i).percent() * (Factor.FULL - scores.get(i)))
                .sum();
    }

    public void write(RecordWriter to) {
        to.u8(terms.size());
        terms.forEach(term -> to.u8(term.factor().number()).u8(term.percent()).u16(term.halfLifeHours()));
    }

    /** Decodes a rule. If it is invalid, fails the reader and returns {@link #NONE}. */
    public static FactorRule read(RecordReader from) {
        FactorRule rule = new FactorRule(from.list(
                from.u8(), each -> new Term(each.known(Factor.of(each.u8()), Factor.PRESENCE), each.u8(), each.u16())));
        return from.known(rule.error() == null ? rule : null, NONE);
    }

    /** Returns the terms as {@link #parse} reads them. */
    @Override
    public String toString() {
        return terms.stream()
                .map(term -> term.factor().word() + "=" + term.percent() + ":" + term.halfLife())
                .collect(Collectors.joining(","));
    }
}
