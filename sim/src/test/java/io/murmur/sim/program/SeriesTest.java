package io.murmur.sim.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sim.program.ProgramSummary.Point;
import java.util.List;
import org.junit.jupiter.api.Test;

class SeriesTest {
    @Test
    void aLongRunKeepsEverySampleAndExtremeInABoundedNumberOfPoints() {
        Series series = new Series();
        for (int round = 1; round <= 10_000; round++) {
            Samples samples = new Samples();
            samples.add(round == 777 ? -1 : 2);
            series.add(round, samples.figure("f"));
        }

        List<Point> points = series.points();
        assertTrue(points.size() > Series.POINTS_MAX / 2 && points.size() <= Series.POINTS_MAX);
        assertEquals(10_000, points.stream().mapToLong(Point::count).sum());
        assertEquals(19_997, points.stream().mapToDouble(Point::sum).sum());
        assertEquals(
                List.of(799L),
                points.stream()
                        .filter(point -> point.min() < 0)
                        .map(Point::round)
                        .toList());
    }
}
