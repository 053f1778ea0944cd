package io.murmur.sidecar.api.http;

import java.util.Locale;

/**
 * An {@code Accept} header: the client's preference for each media type (RFC 9110, section 12.5.1).
 *
 * @param header such as {@code application/octet-stream, application/json;q=0.5}
 */
record Accept(String header) {
    private static final int EXACT = 3;

    /** The most specific media range that matches a type. Specificity is 0 if none does, and quality is 0 to 1. */
    private record Match(int specificity, double quality) {}

    /**
     * Returns whether the client prefers {@code type} to {@code otherwise}. Without a preference it gets the latter.
     */
    boolean prefers(String type, String otherwise) {
        Match match = match(type);
        double other = match(otherwise).quality();
        return match.quality() > other || (match.quality() == other && other > 0 && match.specificity() == EXACT);
    }

    private Match match(String type) {
        Match best = new Match(0, 0);
        for (String range : header.toLowerCase(Locale.ROOT).split(",", -1)) {
            String[] parts = range.split(";", -1);
            int specificity = specificity(parts[0].strip(), type);
            if (specificity > best.specificity()) {
                best = new Match(specificity, quality(parts));
            }
        }
        return best;
    }

    private static int specificity(String range, String type) {
        if (range.equals(type)) {
            return EXACT;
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
