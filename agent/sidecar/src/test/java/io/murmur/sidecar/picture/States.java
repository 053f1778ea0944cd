package io.murmur.sidecar.picture;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.sidecar.picture.Picture.Anchor;
import io.murmur.sidecar.picture.Series.Point;
import java.awt.geom.Rectangle2D;
import java.util.List;

/** Draws a {@code state-timeline} panel: one bar per series, coloured by its value over time. */
final class States {
    private static final double SIZE = 10;

    private final Picture picture;
    private final Span span;
    private final JsonNode panel;

    private States(Picture picture, Span span, JsonNode panel) {
        this.picture = picture;
        this.span = span;
        this.panel = panel;
    }

    static void draw(Picture picture, Span span, JsonNode panel, List<Series> all, Rectangle2D bounds) {
        States states = new States(picture, span, panel);
        double left = bounds.getX() + 8;
        for (Series series : all) {
            left = Math.max(left, bounds.getX() + 8 + Picture.width(series.name(), SIZE));
        }
        left = Math.min(left, bounds.getX() + bounds.getWidth() * 0.4);
        double bottom = bounds.getMaxY() - 14;
        Scale times = new Scale(span.from(), span.to(), left, bounds.getMaxX());
        Lines.hours(picture, times, bounds.getY(), bottom);
        double row = (bottom - bounds.getY()) / all.size();
        for (int i = 0; i < all.size(); i++) {
            states.draw(all.get(i), i, times, bounds.getY() + i * row, row);
        }
    }

    private void draw(Series series, int number, Scale times, double top, double row) {
        // with too many series the names overlap, as they do in Grafana
        double middle = top + row / 2 + 3.5;
        String name = Picture.fitted(series.name(), SIZE, times.start() - 8);
        picture.text(times.start() - 5, middle, name, SIZE, Palette.TEXT, Anchor.END);
        SeriesStyle style = SeriesStyle.of(panel, series.name(), series.query());
        double height = row * panel.at("/options/rowHeight").asDouble(0.9);
        List<Point> points = series.points();
        for (int start = 0; start < points.size(); ) {
            int end = start + 1;
            while (end < points.size() && continues(points, end)) {
                end++;
            }
            double value = points.get(start).value();
            double x = times.at(points.get(start).at());
            double until = points.get(end - 1).at() + span.step();
            double width = Math.max(0.5, times.at(until) - x);
            Rectangle2D bar = new Rectangle2D.Double(x, top + (row - height) / 2, width, height);
            picture.fill(bar, style.colour(value, number), 0.85);
            String text = style.text(value);
            boolean labelled = !panel.at("/options/showValue").asText("auto").equals("never");
            if (labelled && row > SIZE && Picture.width(text, SIZE) + 6 < width) {
                picture.text(x + width / 2, middle, text, SIZE, Palette.PANEL, Anchor.MIDDLE);
            }
            start = end;
        }
    }

    private boolean continues(List<Point> points, int i) {
        Point before = points.get(i - 1);
        return points.get(i).value() == before.value() && points.get(i).at() - before.at() <= 1.5 * span.step();
    }
}
