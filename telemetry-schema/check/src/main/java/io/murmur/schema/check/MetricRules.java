package io.murmur.schema.check;

import io.murmur.schema.Instrument;
import io.murmur.schema.Signal;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/** Validates a metric's instrument and unit. */
final class MetricRules {
    private MetricRules() {}

    /**
     * Checks the instrument's kind and value type. A histogram contains only sums, so its value type cannot be checked.
     */
    static Optional<Finding> instrument(Signal.Metric metric, Sample.Metric emitted, Subject subject) {
        String found = emitted.instrument();
        if (Arrays.stream(Instrument.values()).noneMatch(known -> known.value().equals(found))) {
            String message = "Instrument '%s' is not supported".formatted(found);
            return Optional.of(subject.finding(FindingId.UNEXPECTED_INSTRUMENT, message, Map.of("instrument", found)));
        }
        String expected = metric.instrument().value();
        if (!expected.equals(found)) {
            return Optional.of(unexpected(found, expected, subject));
        }
        if (emitted.points().stream().anyMatch(point -> isOther(point, metric))) {
            String numbers = metric.floating() ? " of doubles" : " of integers";
            String others = metric.floating() ? " of integers" : " of doubles";
            return Optional.of(unexpected(found + others, expected + numbers, subject));
        }
        return Optional.empty();
    }

    private static boolean isOther(Sample.Point point, Signal.Metric metric) {
        Class<? extends Number> expected = metric.floating() ? Double.class : Long.class;
        return point instanceof Sample.NumberPoint one && one.value() != null && !expected.isInstance(one.value());
    }

    private static Finding unexpected(String found, String expected, Subject subject) {
        return subject.finding(
                FindingId.UNEXPECTED_INSTRUMENT,
                "Instrument should be '%s', but found '%s'.".formatted(expected, found),
                Map.of("instrument", found, "expected", expected));
    }

    /**
     * Checks the unit.
     *
     * @param own whether this registry defines the metric; imported metrics are emitted by libraries
     */
    static Optional<Finding> unit(Signal.Metric metric, boolean own, Sample.Metric emitted, Subject subject) {
        if (metric.unit().equals(emitted.unit())) {
            return Optional.empty();
        }
        return Optional.of(subject.finding(
                FindingId.UNIT_MISMATCH,
                own ? FindingId.UNIT_MISMATCH.level() : Level.INFORMATION,
                "Unit should be '%s', but found '%s'.".formatted(metric.unit(), emitted.unit()),
                Map.of("unit", emitted.unit(), "expected", metric.unit())));
    }
}
