package io.murmur.sidecar.picture;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.sidecar.picture.Picture.Anchor;
import io.murmur.sidecar.picture.Series.Point;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.List;

/** Draws a {@code timeseries} panel. */
final class Lines {
    private static final double SIZE = 10;
    private static final List<Double> TIMES =
            List.of(5.0, 10.0, 15.0, 30.0, 60.0, 120.0, 300.0, 600.0, 900.0, 1800.0, 3600.0, 7200.0, 14400.0, 43200.0);

    private final Picture picture;
    private final Span span;
    private final JsonNode panel;
    private final List<Series> all;
    private final SeriesStyle style;

    private Lines(Picture picture, Span span, JsonNode panel, List<Series> all) {
        this.picture = picture;
        this.span = span;
        this.panel = panel;
        this.all = all;
        this.style = SeriesStyle.of(panel, "", "");
    }

    static void draw(Picture picture, Span span, JsonNode panel, List<Series> all, Rectangle2D bounds) {
        new Lines(picture, span, panel, all).draw(bounds);
    }

    private void draw(Rectangle2D bounds) {
        Rectangle2D rest = new Legend(picture, panel, all).draw(bounds);
        double bottom = rest.getMaxY() - 14;
        Scale values = values(bottom, rest.getY() + 4);
        List<Double> ticks =
                values.ticks(24, Scale.round(style.config().path("unit").asText()));
        double left = rest.getX() + 8;
        for (double tick : ticks) {
            left = Math.max(left, rest.getX() + 8 + Picture.width(style.number(tick), SIZE));
        }
        for (double tick : ticks) {
            double y = values.at(tick);
            picture.line(left, y, rest.getMaxX(), y, Palette.GRID);
            picture.text(left - 5, y + 3.5, style.number(tick), SIZE, Palette.FAINT, Anchor.END);
        }
        Scale times = new Scale(span.from(), span.to(), left, rest.getMaxX());
        hours(picture, times, values.end(), bottom);
        thresholds(times, values);
        for (int i = 0; i < all.size(); i++) {
            draw(all.get(i), i, times, values);
        }
    }

    private Scale values(double bottom, double top) {
        double low = Double.POSITIVE_INFINITY;
        double high = Double.NEGATIVE_INFINITY;
        for (Series series : all) {
            for (Point point : series.points()) {
                low = Math.min(low, point.value());
                high = Math.max(high, point.value());
            }
        }
        return high < low
                ? new Scale(0, 1, bottom, top)
                : Scale.ofValues(low, Math.min(high, Double.MAX_VALUE / 4), style, bottom, top);
    }

    /** Draws the time axis, in UTC. */
    static void hours(Picture picture, Scale times, double top, double bottom) {
        List<Double> ticks = times.ticks(58, TIMES);
        boolean fine = ticks.stream().anyMatch(tick -> tick % 60 != 0);
        for (double tick : ticks) {
            double x = times.at(tick);
            String text = Unit.time(tick, fine ? "HH:mm:ss" : "HH:mm");
            picture.line(x, top, x, bottom, Palette.GRID);
            double half = Picture.width(text, SIZE) / 2;
            if (x - half >= times.start() - 6 && x + half <= times.end() + 4) {
                picture.text(x, bottom + 12, text, SIZE, Palette.FAINT, Anchor.MIDDLE);
            }
        }
    }

    private void thresholds(Scale times, Scale values) {
        String mode = style.custom("thresholdsStyle").path("mode").asText("off");
        for (JsonNode step : style.thresholds()) {
            double from = step.path("value").asDouble(values.min());
            if (mode.equals("off") || from > values.max()) {
                continue;
            }
            String colour = Palette.named(step.path("color").asText());
            double y = values.at(from);
            if (mode.contains("area")) {
                double width = times.end() - times.start();
                picture.fill(new Rectangle2D.Double(times.start(), values.end(), width, y - values.end()), colour, 0.1);
            }
            if (!mode.equals("area") && step.path("value").isNumber()) {
                picture.dash(times.start(), y, times.end(), y, colour);
            }
        }
    }

    private void draw(Series series, int number, Scale times, Scale values) {
        SeriesStyle its = SeriesStyle.of(panel, series.name(), series.query());
        String colour = its.colour(series.last(), number);
        double gap = its.custom("spanNulls").asBoolean() ? Double.MAX_VALUE : 1.5 * span.step();
        Path2D line = new Path2D.Double();
        List<Point> points = series.points();
        for (int i = 0; i < points.size(); i++) {
            Point point = points.get(i);
            double x = times.at(point.at());
            double y = values.at(point.value());
            boolean begins = i == 0 || point.at() - points.get(i - 1).at() > gap;
            boolean ends = i == points.size() - 1 || points.get(i + 1).at() - point.at() > gap;
            if (begins && ends) {
                picture.fill(new Ellipse2D.Double(x - 2, y - 2, 4, 4), colour, 1);
            } else if (begins) {
                line.moveTo(x, y);
            } else if (ends || !level(points, i)) {
                line.lineTo(x, y);
            }
        }
        if (line.getCurrentPoint() != null) {
            picture.stroke(line, colour, its.custom("lineWidth").asDouble(1) + 0.4);
        }
    }

    /** Returns whether a point equals both neighbours, so that the path can skip it. */
    private static boolean level(List<Point> points, int i) {
        double value = points.get(i).value();
        return points.get(i - 1).value() == value && points.get(i + 1).value() == value;
    }
}
