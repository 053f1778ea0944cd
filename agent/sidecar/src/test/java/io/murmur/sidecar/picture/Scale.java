package io.murmur.sidecar.picture;

import java.util.ArrayList;
import java.util.List;

/** Maps a range of values to a range of pixels. */
record Scale(double min, double max, double start, double end) {

    /** Returns a value axis with Grafana's headroom above the maximum. An all-zero series gets an axis up to 100. */
    static Scale ofValues(double low, double high, SeriesStyle style, double bottom, double top) {
        double min = style.config().path("min").asDouble(Math.min(low, softLimit(style, "axisSoftMin", low)));
        double max = Math.max(high, softLimit(style, "axisSoftMax", high));
        if (style.config().path("max").isNumber()) {
            return new Scale(min, style.config().path("max").asDouble(), bottom, top);
        }
        double range = max - min;
        if (range < 1e-9) {
            max = max == 0 ? 100 : max + Math.abs(max);
        } else {
            double digit = Math.pow(10, Math.floor(Math.log10(range))) / 10;
            max = Math.ceil((max + range / 10) / digit) * digit;
        }
        return new Scale(min, max, bottom, top);
    }

    private static double softLimit(SeriesStyle style, String name, double otherwise) {
        return style.custom(name).asDouble(otherwise);
    }

    /** Returns the position of a value, clamped to the axis. */
    double at(double value) {
        double share = Math.clamp((value - min) / (max - min), 0, 1);
        return start + share * (end - start);
    }

    /** Returns round tick values, at least {@code apart} pixels apart. */
    List<Double> ticks(double apart, List<Double> steps) {
        double ticksMax = Math.max(1, Math.abs(end - start) / apart);
        double step = steps.stream()
                .filter(candidate -> (max - min) / candidate <= ticksMax)
                .findFirst()
                .orElse(steps.getLast());
        List<Double> ticks = new ArrayList<>();
        for (double tick = Math.ceil(min / step); tick * step <= max; tick++) {
            ticks.add(tick * step);
        }
        return ticks;
    }

    /** Returns the candidate tick steps for a unit. Bytes use powers of two. */
    static List<Double> round(String unit) {
        List<Double> steps = new ArrayList<>();
        if (unit.equals("bytes") || unit.equals("binBps")) {
            for (int power = 0; power < 60; power++) {
                steps.add((double) (1L << power));
            }
            return steps;
        }
        for (int power = -9; power < 16; power++) {
            for (double digit : new double[] {1, 2, 2.5, 5}) {
                steps.add(digit * Math.pow(10, power));
            }
        }
        return steps;
    }
}
