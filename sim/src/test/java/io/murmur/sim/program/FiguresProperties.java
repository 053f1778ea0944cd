package io.murmur.sim.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class FiguresProperties {
    @Provide
    Arbitrary<List<Double>> samples() {
        Arbitrary<Double> any =
                Arbitraries.longs().map(Double::longBitsToDouble).filter(Double::isFinite);
        Arbitrary<Double> close = Arbitraries.integers().between(-500, 500).map(n -> n / 7.0);
        return Arbitraries.oneOf(any, close).list().ofMinSize(1).ofMaxSize(120);
    }

    @Property(tries = 100)
    void aDistributionIsExactExceptForItsQuantiles(@ForAll("samples") List<Double> samples) {
        Figures figures = new Figures();
        samples.forEach(sample -> figures.record("f", sample));
        Figure figure = figures.list().getFirst();

        List<Double> sorted = samples.stream().sorted().toList();
        BigDecimal sum = samples.stream().map(BigDecimal::new).reduce(BigDecimal.ZERO, BigDecimal::add);
        double median = sorted.get((samples.size() - 1) / 2);
        assertEquals(0, sum.round(MathContext.DECIMAL64).compareTo(figure.sum()));
        assertEquals(sorted.getFirst(), figure.min());
        assertEquals(sorted.getLast(), figure.max());
        assertEquals(median, figure.p50(), Math.abs(median) / 100 + Double.MIN_NORMAL);
    }

    @Property(tries = 100)
    void figuresDoNotDependOnOrderOrShardsEvenBeyondTheirLimit(@ForAll("samples") List<Double> samples) {
        Figures whole = new Figures();
        samples.forEach(sample -> add(whole, sample));
        List<Figures> shards = List.of(new Figures(), new Figures(), new Figures());
        for (int i = samples.size() - 1; i >= 0; i--) {
            add(shards.get(i % 3), samples.get(i));
        }
        Figures merged = new Figures();
        shards.forEach(merged::addAll);

        assertEquals(whole.list(), merged.list());
        assertEquals(whole.truncated(), merged.truncated());
        assertTrue(whole.list().size() <= ProgramSummary.FIGURES_MAX);
    }

    private static void add(Figures figures, double sample) {
        figures.record("a", sample);
        figures.count("b", Double.doubleToLongBits(sample));
        figures.count("c" + sample, 1);
        figures.count("d" + sample, 1);
    }
}
