package io.murmur.sim.program;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects the figures of some agents. Beyond the limit it keeps the names that sort first: unlike the names that came
 * first, these do not depend on how the agents are divided among threads.
 */
final class Figures {
    private final TreeMap<String, Totals> byName = new TreeMap<>();
    private boolean truncated;

    record Key(String name, boolean counter) {}

    private static final class Totals {
        boolean counted;
        /** The part of the counter that did not fit into {@link #counter}. */
        BigInteger carried = BigInteger.ZERO;

        long counter;

        @Nullable
        Samples samples;

        void count(long amount) {
            counted = true;
            try {
                counter = Math.addExact(counter, amount);
            } catch (ArithmeticException overflow) {
                carried = carried.add(BigInteger.valueOf(amount));
            }
        }

        Samples samples() {
            samples = samples == null ? new Samples() : samples;
            return samples;
        }
    }

    void count(String name, long amount) {
        totals(name).count(amount);
    }

    void record(String name, double sample) {
        totals(name).samples().add(sample);
    }

    private Totals totals(String name) {
        Totals totals = byName.get(name);
        if (totals == null) {
            totals = new Totals();
            byName.put(name, totals);
            if (byName.size() > ProgramSummary.FIGURES_MAX) {
                byName.pollLastEntry();
                truncated = true;
            }
        }
        return totals;
    }

    void addAll(Figures other) {
        truncated |= other.truncated;
        other.byName.forEach((name, theirs) -> {
            Totals totals = totals(name);
            if (theirs.counted) {
                totals.count(theirs.counter);
                totals.carried = totals.carried.add(theirs.carried);
            }
            if (theirs.samples != null) {
                totals.samples().addAll(theirs.samples);
            }
        });
    }

    boolean truncated() {
        return truncated;
    }

    /** Returns the figures by name. A name that was used for both kinds gives two. */
    List<Figure> list() {
        List<Figure> figures = new ArrayList<>();
        forEach((_, figure) -> figures.add(figure));
        return figures;
    }

    boolean has(String name) {
        return byName.containsKey(name);
    }

    void forEach(BiConsumer<Key, Figure> action) {
        byName.forEach((name, totals) -> {
            if (totals.samples != null) {
                action.accept(new Key(name, false), totals.samples.figure(name));
            }
            if (totals.counted) {
                BigDecimal sum = new BigDecimal(totals.carried.add(BigInteger.valueOf(totals.counter)));
                action.accept(
                        new Key(name, true), Figure.counter(totals.samples == null ? name : name + " (counter)", sum));
            }
        });
    }
}
