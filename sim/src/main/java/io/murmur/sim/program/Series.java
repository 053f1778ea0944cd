package io.murmur.sim.program;

import java.util.ArrayList;
import java.util.List;

/** One figure over time. Adjacent rounds are merged when there are too many for a chart. */
final class Series {
    static final int POINTS_MAX = 512;

    private List<ProgramSummary.Point> points = new ArrayList<>();
    private long width = 1;

    /** Adds what all agents recorded in a round. Rounds must not decrease. */
    void add(long round, Figure figure) {
        append(new ProgramSummary.Point(round, figure.count(), figure.sum().doubleValue(), figure.min(), figure.max()));
        while (points.size() > POINTS_MAX) {
            List<ProgramSummary.Point> narrow = points;
            points = new ArrayList<>();
            width *= 2;
            narrow.forEach(this::append);
        }
    }

    private void append(ProgramSummary.Point point) {
        boolean merges = !points.isEmpty() && points.getLast().round() / width == point.round() / width;
        points.add(merges ? points.removeLast().plus(point) : point);
    }

    List<ProgramSummary.Point> points() {
        return List.copyOf(points);
    }
}
