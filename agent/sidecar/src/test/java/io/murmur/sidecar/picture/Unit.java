package io.murmur.sidecar.picture;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Formats numbers as Grafana does for a unit id. */
final class Unit {
    private static final List<String> SHORT = List.of("", " K", " Mil", " Bil", " Tri");
    private static final List<String> DECIMAL = List.of(" ", " k", " M", " G", " T");
    private static final List<String> BINARY = List.of(" ", " Ki", " Mi", " Gi", " Ti");

    private Unit() {}

    /**
     * Formats a value.
     *
     * @param decimals the number of decimal places; negative for two significant digits
     */
    static String text(double value, String unit, int decimals) {
        return switch (unit) {
            case "percentunit" -> plain(value * 100, decimals) + "%";
            case "percent" -> plain(value, decimals) + "%";
            case "s" -> seconds(value, decimals);
            case "ms" -> seconds(value / 1000, decimals);
            case "bytes" -> scaled(value, 1024, BINARY, decimals) + "B";
            case "decbytes" -> scaled(value, 1000, DECIMAL, decimals) + "B";
            case "binBps" -> scaled(value, 1024, BINARY, decimals) + "B/s";
            case "Bps" -> scaled(value, 1000, DECIMAL, decimals) + "B/s";
            case "pps" -> scaled(value, 1000, DECIMAL, decimals) + "p/s";
            case "ops" -> scaled(value, 1000, SHORT, decimals) + " ops/s";
            case "reqps" -> scaled(value, 1000, SHORT, decimals) + " req/s";
            case "short", "" -> scaled(value, 1000, SHORT, decimals);
            case "bool" -> value == 0 ? "False" : "True";
            case "bool_yes_no" -> value == 0 ? "No" : "Yes";
            case "bool_on_off" -> value == 0 ? "Off" : "On";
            case "none" -> plain(value, decimals);
            default -> special(value, unit, decimals);
        };
    }

    private static String special(double value, String unit, int decimals) {
        if (unit.equals("dateTimeFromNow")) {
            double ago = System.currentTimeMillis() / 1000.0 - value / 1000;
            return seconds(Math.max(0, ago), 0) + " ago";
        }
        if (unit.startsWith("dateTime")) {
            return time(value / 1000, "yyyy-MM-dd HH:mm:ss");
        }
        if (unit.startsWith("prefix:")) {
            return unit.substring("prefix:".length()) + plain(value, decimals);
        }
        if (unit.startsWith("suffix:")) {
            return plain(value, decimals) + unit.substring("suffix:".length());
        }
        // Grafana uses an unknown id as the suffix
        return plain(value, decimals) + " " + unit;
    }

    /** Formats a time in UTC. */
    static String time(double seconds, String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ROOT)
                .withZone(ZoneOffset.UTC)
                .format(Instant.ofEpochMilli(Math.round(seconds * 1000)));
    }

    private static String scaled(double value, double step, List<String> prefixes, int decimals) {
        int power = 0;
        double rest = value;
        while (Math.abs(rest) >= step && power < prefixes.size() - 1) {
            rest /= step;
            power++;
        }
        return plain(rest, decimals) + prefixes.get(power);
    }

    private static String seconds(double value, int decimals) {
        double size = Math.abs(value);
        if (size == 0) {
            return "0 s";
        } else if (size < 1e-3) {
            return plain(value * 1e6, decimals) + " µs";
        } else if (size < 1) {
            return plain(value * 1e3, decimals) + " ms";
        } else if (size < 60) {
            return plain(value, decimals) + " s";
        } else if (size < 3600) {
            return plain(value / 60, decimals) + " mins";
        } else if (size < 86400) {
            return plain(value / 3600, decimals) + " hours";
        }
        return plain(value / 86400, decimals) + " days";
    }

    private static String plain(double value, int decimals) {
        if (decimals >= 0) {
            return String.format(Locale.ROOT, "%." + decimals + "f", value);
        }
        String text = String.format(Locale.ROOT, "%." + significantDecimals(value) + "f", value);
        return text.contains(".") ? text.replaceFirst("\\.?0+$", "") : text;
    }

    /** Returns the decimal places needed for two significant digits. */
    private static int significantDecimals(double value) {
        if (value == Math.rint(value) || Double.isInfinite(value) || Double.isNaN(value)) {
            return 0;
        }
        return (int) Math.clamp(1 - Math.floor(Math.log10(Math.abs(value))), 0, 9);
    }
}
