package io.murmur.config;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.function.LongFunction;

/**
 * What a knob may be while all others have their defaults. It is found by trying values, so that it cannot differ from the
 * checks.
 */
final class Ranges {
    private static final long MILLI = 1_000_000;
    private static final long YEAR_MILLIS = 365L * 24 * 3_600 * 1_000;
    private static final long MEBI = 1 << 20;

    /**
     * A kind of number.
     *
     * @param value makes the knob's value of a number
     * @param far no knob is bounded beyond it
     * @param coarse numbers above it are shown in whole units
     * @param unit how many of the number make one
     */
    private record Scale(LongFunction<Object> value, long far, long coarse, long unit) {
        /** The bound as people read it: a little within the true one where that has many digits. */
        String shown(long bound, boolean lower) {
            long round = bound <= coarse ? bound : lower ? Math.ceilDiv(bound, unit) * unit : bound / unit * unit;
            String text = String.valueOf(value.apply(round));
            return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
        }
    }

    private static final Scale INTEGERS = new Scale(Math::toIntExact, Integer.MAX_VALUE, Integer.MAX_VALUE, 1);
    private static final Scale HUNDREDTHS = new Scale(n -> n / 100.0, 1_000_000_000, 1_000_000_000, 1);
    private static final Scale MILLIS = new Scale(n -> new ConfigDuration(n * MILLI), YEAR_MILLIS, 60_000, 1_000);
    private static final Scale BYTES = new Scale(n -> new Size(n), 1L << 38, MEBI, MEBI);

    private Ranges() {}

    /** @param standard the knob's default */
    static String of(String path, Object standard) {
        return switch (standard) {
            case Integer number -> numbers(path, number, INTEGERS);
            case Double number -> numbers(path, Math.round(number * 100), HUNDREDTHS);
            case ConfigDuration span -> numbers(path, span.nanos() / MILLI, MILLIS);
            case Size size -> numbers(path, size.bytes(), BYTES);
            case Boolean _ -> Scalars.expected(boolean.class);
            case List<?> _ -> "a list";
            default -> Scalars.expected(standard.getClass());
        };
    }

    private static String numbers(String path, long standard, Scale scale) {
        String least = scale.shown(bound(path, standard, 0, scale), true);
        long most = bound(path, standard, scale.far, scale);
        return most == scale.far ? least + " or more" : least + " to " + scale.shown(most, false);
    }

    /** The last number that is taken on the way from one that is to one that may not be. */
    private static long bound(String path, long from, long to, Scale scale) {
        long good = from;
        long bad = to;
        if (isTaken(path, scale.value.apply(to))) {
            return to;
        }
        while (Math.abs(bad - good) > 1) {
            long middle = good + (bad - good) / 2;
            if (isTaken(path, scale.value.apply(middle))) {
                good = middle;
            } else {
                bad = middle;
            }
        }
        return good;
    }

    private static boolean isTaken(String path, Object value) {
        try {
            with(Config.DEFAULT, path, value);
            return true;
        } catch (InvocationTargetException e) {
            return false;
        }
    }

    /** A record with one value in place of another. */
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
