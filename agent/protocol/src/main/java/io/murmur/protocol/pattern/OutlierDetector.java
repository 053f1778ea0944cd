package io.murmur.protocol.pattern;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Detects an agent whose numeric values are far from everyone else's. Distance is measured from the median in units of
 * the median absolute deviation (MAD), both of which are robust to outliers. An agent is reported only after three
 * consecutive outliers.
 */
final class OutlierDetector {
    private static final int READINGS_MIN = 10;
    private static final int DIGITS_MAX = 24;
    /** Scales the MAD to a standard deviation for normally distributed values. */
    private static final double MAD_SCALE = 1.4826;

    private static final double DEVIATIONS = 10;
    private static final int REPEATS = 3;

    private final Map<Long, Reading> readings = new LinkedHashMap<>();
    private long farthest;

    /**
     * An agent's latest value.
     *
     * @param evaluated whether it has been evaluated
     * @param streak the number of consecutive outliers so far
     */
    private record Reading(double number, boolean evaluated, int streak) {}

    void update(long agent, byte[] value) {
        double number = number(value);
        if (Double.isNaN(number)) {
            readings.remove(agent);
        } else {
            Reading last = readings.get(agent);
            readings.put(agent, new Reading(number, false, last == null ? 0 : last.streak));
        }
    }

    void remove(long agent) {
        readings.remove(agent);
    }

    /** Parses a plain decimal number, or returns NaN. */
    private static double number(byte[] value) {
        if (value.length == 0 || value.length > DIGITS_MAX) {
            return Double.NaN;
        }
        for (byte each : value) {
            if ((each < '0' || each > '9') && each != '.' && each != '-') {
                return Double.NaN;
            }
        }
        try {
            return Double.parseDouble(new String(value, StandardCharsets.US_ASCII));
        } catch (NumberFormatException e) {
            return Double.NaN; // such as an IP address or a date
        }
    }

    /** Evaluates the values that arrived since the last call against all current values. */
    void evaluate() {
        farthest = 0;
        if (readings.size() < READINGS_MIN) {
            return;
        }
        double median =
                median(readings.values().stream().mapToDouble(Reading::number).toArray());
        double spread = DEVIATIONS
                * MAD_SCALE
                * median(readings.values().stream()
                        .mapToDouble(reading -> Math.abs(reading.number - median))
                        .toArray());
        double distanceMax = 0;
        for (Map.Entry<Long, Reading> each : readings.entrySet()) {
            Reading reading = each.getValue();
            double distance = Math.abs(reading.number - median);
            if (!reading.evaluated) {
                boolean far = spread > 0 && distance > spread; // a MAD of 0 gives no scale
                reading = new Reading(reading.number, true, far ? reading.streak + 1 : 0);
                each.setValue(reading);
            }
            if (reading.streak >= REPEATS && distance > distanceMax) {
                distanceMax = distance;
                farthest = each.getKey();
            }
        }
    }

    private static double median(double[] numbers) {
        Arrays.sort(numbers);
        return numbers[numbers.length / 2];
    }

    /** Returns the id of the most extreme persistent outlier, or 0 if there is none. */
    long farthest() {
        return farthest;
    }
}
