package io.murmur.sidecar.picture;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The colours of Grafana's light theme. */
final class Palette {
    static final String BACKGROUND = "#f4f5f5";
    static final String PANEL = "#ffffff";
    static final String EDGE = "#dcdde0";
    static final String GRID = "#ebecee";
    static final String TEXT = "#24292e";
    static final String FAINT = "#6b7280";

    /** The default series colours, in order. */
    private static final List<String> CLASSIC = List.of(
            "#7eb26d", "#eab839", "#6ed0e0", "#ef843c", "#e24d42", "#1f78c1", "#ba43a9", "#705da0", "#508642",
            "#cca300", "#447ebc", "#c15c17", "#890f02", "#0a437c", "#6d1f62", "#584477", "#b7dbab", "#f4d598",
            "#70dbed", "#f9ba8f");

    private static final Map<String, String> HUES = Map.of(
            "red", "#e02f44",
            "orange", "#ff780a",
            "yellow", "#f2cc0c",
            "green", "#56a64b",
            "blue", "#3274d9",
            "purple", "#a352cc",
            "text", TEXT,
            "transparent", PANEL,
            "gray", "#8e8e8e",
            "white", "#ffffff");

    private Palette() {}

    static String ofSeries(int number) {
        return CLASSIC.get(number % CLASSIC.size());
    }

    /** Resolves a colour name or hex code. Shades such as {@code dark-red} map to their base colour. */
    static String named(String name) {
        if (name.startsWith("#")) {
            return name;
        }
        String hue = name.toLowerCase(Locale.ROOT).replaceFirst(".*-", "");
        return HUES.getOrDefault(hue, FAINT);
    }
}
