package io.murmur.config;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Finds a setting's valid range, with all others at their defaults. Uses binary search against the validation, so the
 * documented range cannot drift from it.
 */
final class Ranges {
    private static final long MILLI = 1_000_000;
    private static final long YEAR_MILLIS = 365L * 24 * 3_600 * 1_000;
    private static final long MEBI = 1 << 20;

    /**
     * Maps the integers that are searched to values of one type.
     *
     * @param value converts an integer to a value of the setting
     * @param far a bound at or beyond this is treated as no bound
     * @param coarse larger bounds are rounded to multiples of {@code unit}
     */
    private record Scale(LongFunction<Object> value, long far, long coarse, long unit) {
        /** Formats a bound, rounded inwards if it has many digits. */
        String shown(long bound, boolean lower) {
            long round = bound <= coarse ? bound : lower ? Math.ceilDiv(bound, unit) * unit : bound / unit * unit;
            String text = String.valueOf(value.apply(round));
            return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
        }
    }

    private static final Scale INTEGERS = new Scale(Math::toIntExact, Integer.MAX_VALUE, Integer.MAX_VALUE, 1);
    private static final Scale HUNDREDTHS = new Scale(n -> n / 100.0, 1_000_000_000, 1_000_000_000, 1);
    private static final Scale MILLIS = new Scale(n -> new ConfigDuration(n * MILLI), YEAR_MILLIS, 60_000, 1_000);
    private static final Scale AUTO_MILLIS =
            new Scale(n -> new AutoDuration(new ConfigDuration(n * MILLI)), YEAR_MILLIS, 60_000, 1_000);
    private static final Scale BYTES = new Scale(n -> new Size(n), 1L << 38, MEBI, MEBI);

    private Ranges() {}

    /** Describes the range of the setting at a path, given its default. */
    static String of(String path, Object fallback) {
        return switch (fallback) {
            case Integer number -> numbers(path, number, INTEGERS);
            case Double number -> numbers(path, Math.round(number * 100), HUNDREDTHS);
            case ConfigDuration duration -> numbers(path, duration.nanos() / MILLI, MILLIS);
            case AutoDuration _ -> "auto, or " + numbers(path, YEAR_MILLIS, AUTO_MILLIS);
            case Size size -> numbers(path, size.bytes(), BYTES);
            case Boolean _ -> Scalars.expected(boolean.class);
            case List<?> _ -> "a list";
            default -> Scalars.expected(fallback.getClass());
        };
    }

    private static String numbers(String path, long fallback, Scale scale) {
        String min = scale.shown(bound(path, fallback, 0, scale), true);
        long max = bound(path, fallback, scale.far, scale);
        return max == scale.far ? min + " or more" : min + " to " + scale.shown(max, false);
    }

    /** Returns the last valid number on the way from {@code from}, which is valid, to {@code to}. */
    private static long bound(String path, long from, long to, Scale scale) {
        long good = from;
        long bad = to;
        if (isValid(path, scale.value.apply(to))) {
            return to;
        }
        while (Math.abs(bad - good) > 1) {
            long middle = good + (bad - good) / 2;
            if (isValid(path, scale.value.apply(middle))) {
                good = middle;
            } else {
                bad = middle;
            }
        }
        return good;
    }

    private static boolean isValid(String path, Object value) {
        try {
            with(Config.DEFAULT, path, value);
            return true;
        } catch (InvocationTargetException e) {
            return false;
        }
    }

    /** Returns a copy with the value at a path replaced. */
    private static <R extends Record> R with(R record, String path, Object value) throws InvocationTargetException {
        int dot = path.indexOf('.');
        String name = dot < 0 ? path : path.substring(0, dot);
        RecordComponent[] components = record.getClass().getRecordComponents();
        Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            values[i] = Records.get(components[i], record);
            if (components[i].getName().equals(name)) {
                values[i] = dot < 0 ? value : with((Record) values[i], path.substring(dot + 1), value);
            }
        }
        return Records.with(record, values);
    }
}
