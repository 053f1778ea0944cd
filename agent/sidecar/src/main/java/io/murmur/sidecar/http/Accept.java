package io.murmur.sidecar.http;

import java.util.Locale;

/**
 * Reads an Accept header: how much a client wants each type of answer (RFC 9110, section 12.5.1).
 *
 * @param header such as {@code application/octet-stream, application/json;q=0.5}
 */
record Accept(String header) {
    private static final int BY_NAME = 3;

    /** What the header says of a type: how closely it names the type, 0 for not at all, and its quality, 0 to 1. */
    private record Wish(int closeness, double quality) {}

    /**
     * Returns whether to answer with {@code type} instead of {@code otherwise}. A client without a preference gets the latter.
     */
    boolean prefers(String type, String otherwise) {
        Wish wish = wish(type);
        double other = wish(otherwise).quality();
        return wish.quality() > other || (wish.quality() == other && other > 0 && wish.closeness() == BY_NAME);
    }

    private Wish wish(String type) {
        Wish closest = new Wish(0, 0);
        for (String range : header.toLowerCase(Locale.ROOT).split(",", -1)) {
            String[] parts = range.split(";", -1);
            int closeness = closeness(parts[0].strip(), type);
            if (closeness > closest.closeness()) {
                closest = new Wish(closeness, quality(parts));
            }
        }
        return closest;
    }

    private static int closeness(String range, String type) {
        if (range.equals(type)) {
            return BY_NAME;
        }
        if (range.equals(type.substring(0, type.indexOf('/')) + "/*")) {
            return 2;
        }
        return range.equals("*/*") ? 1 : 0;
    }

    private static double quality(String[] parts) {
        for (int i = 1; i < parts.length; i++) {
            String part = parts[i].strip();
            if (part.matches("q=[01](\\.\\d{0,3})?")) {
                return Double.parseDouble(part.substring(2));
            }
        }
        return 1;
    }
}
