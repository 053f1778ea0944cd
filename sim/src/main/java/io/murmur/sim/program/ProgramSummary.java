package io.murmur.sim.program;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.murmur.protocol.random.SplitMix64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the programs of a run did.
 *
 * @param type the name of their class
 * @param seconds the simulated time for which they ran
 * @param figures their own figures, by name
 * @param series the same figures over time
 * @param truncated whether there were more than {@value #FIGURES_MAX} names, of which only the first are included
 * @param overflows the events and results that were dropped because a program's queue was full
 */
public record ProgramSummary(
        @JsonProperty("class") String type,
        int voters,
        double seconds,
        End end,
        @JsonIgnore List<Figure> figures,
        @JsonIgnore Map<String, List<Point>> series,
        boolean truncated,
        long overflows) {
    public static final int FIGURES_MAX = 64;

    /** What all agents added to a figure after the previous point, up to a round. A counter has only a sum. */
    public record Point(long round, long count, double sum, double min, double max) {
        Point plus(Point later) {
            return new Point(
                    later.round,
                    count + later.count,
                    sum + later.sum,
                    Math.min(min, later.min),
                    Math.max(max, later.max));
        }
    }

    /** Why the programs ended. */
    public enum End {
        /** None was waiting for anything, and all their writes had spread. */
        IDLE,
        /** The requested duration had passed. */
        DURATION,
        /** No duration was requested, and they were still active at the default limit. */
        LIMIT,
        /** One of them threw. */
        FAILED
    }

    /** Returns each counter under its name, and each distribution as {@code NAME.mean} and so on. */
    public SortedMap<String, Double> numbers() {
        SortedMap<String, Double> numbers = new TreeMap<>();
        for (Figure figure : figures) {
            if (figure.isCounter()) {
                numbers.put(figure.name(), figure.sum().doubleValue());
            } else {
                numbers.put(figure.name() + ".count", (double) figure.count());
                numbers.put(figure.name() + ".mean", figure.mean());
                numbers.put(figure.name() + ".min", figure.min());
                numbers.put(figure.name() + ".p50", figure.p50());
                numbers.put(figure.name() + ".p99", figure.p99());
                numbers.put(figure.name() + ".max", figure.max());
            }
        }
        return numbers;
    }

    /** Mixes the figures into a run hash, which then also reveals a program that is not deterministic. */
    public long mixedInto(long hash) {
        long mixed = hash;
        for (var number : numbers().entrySet()) {
            mixed = SplitMix64.mix(mixed, number.getKey().hashCode(), Double.doubleToLongBits(number.getValue()));
        }
        return mixed;
    }
}
