package io.murmur.sidecar.picture;

/**
 * The time range to draw, in seconds since the Unix epoch.
 *
 * @param scrape the scrape interval, as configured in Grafana's data source
 */
record Span(long from, long to, int scrape) {
    private static final int POINTS_MAX = 600;

    String text() {
        return Unit.time((double) from, "yyyy-MM-dd HH:mm") + " to " + Unit.time((double) to, "HH:mm") + " UTC";
    }

    /** Grafana's {@code $__interval}. */
    long step() {
        return Math.max(scrape, Math.ceilDiv(to - from, POINTS_MAX));
    }

    /** Grafana's {@code $__rate_interval}. */
    long rate() {
        return Math.max(step() + scrape, 4L * scrape);
    }
}
