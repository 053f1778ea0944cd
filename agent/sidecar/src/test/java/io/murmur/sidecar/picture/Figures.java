package io.murmur.sidecar.picture;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.sidecar.picture.Picture.Anchor;
import io.murmur.sidecar.picture.Series.Point;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.List;

/** Draws a {@code stat} panel: large numbers, each over its sparkline. */
final class Figures {
    private static final double SIZE_MAX = 30;
    private static final double SIZE_MIN = 11;

    private final Picture picture;
    private final Span span;
    private final JsonNode panel;

    private Figures(Picture picture, Span span, JsonNode panel) {
        this.picture = picture;
        this.span = span;
        this.panel = panel;
    }

    static void draw(Picture picture, Span span, JsonNode panel, List<Series> all, Rectangle2D bounds) {
        Figures figures = new Figures(picture, span, panel);
        // side by side in a wide panel, stacked in a tall one
        boolean wide = bounds.getWidth() > bounds.getHeight();
        for (int i = 0; i < all.size(); i++) {
            double width = wide ? bounds.getWidth() / all.size() : bounds.getWidth();
            double height = wide ? bounds.getHeight() : bounds.getHeight() / all.size();
            double x = wide ? bounds.getX() + i * width : bounds.getX();
            double y = wide ? bounds.getY() : bounds.getY() + i * height;
            figures.draw(all.get(i), i, all.size() > 1, new Rectangle2D.Double(x, y, width, height));
        }
    }

    private void draw(Series series, int number, boolean named, Rectangle2D bounds) {
        SeriesStyle style = SeriesStyle.of(panel, series.name(), series.query());
        double value = Legend.reduced(
                series, panel.at("/options/reduceOptions/calcs/0").asText("lastNotNull"));
        String colour = style.colour(value, number);
        String mode = panel.at("/options/colorMode").asText("value");
        boolean filled = mode.startsWith("background");
        if (filled) {
            picture.box(bounds, colour);
        } else if (panel.at("/options/graphMode").asText("area").equals("area")) {
            sparkline(series, style, colour, bounds);
        }
        String shown = panel.at("/options/textMode").asText("auto");
        String name = style.name().orElse(series.name());
        boolean onlyName = shown.equals("name");
        boolean withName = shown.equals("value_and_name") || (shown.equals("auto") && named);
        String text = onlyName ? name : style.text(value);
        double size = Math.clamp(bounds.getHeight() * (withName ? 0.4 : 0.55), SIZE_MIN, SIZE_MAX);
        size = Math.max(SIZE_MIN, Math.min(size, size * (bounds.getWidth() - 12) / Picture.width(text, size)));
        String ink = filled ? Palette.PANEL : mode.equals("none") ? Palette.TEXT : colour;
        double middle = bounds.getCenterY() + size * 0.36 + (withName ? 7 : 0);
        String fitted = Picture.fitted(text, size, bounds.getWidth() - 4);
        picture.bold(bounds.getCenterX(), middle, fitted, size, ink, Anchor.MIDDLE);
        if (withName) {
            String label = Picture.fitted(name, SIZE_MIN, bounds.getWidth() - 4);
            String faint = filled ? Palette.PANEL : Palette.TEXT;
            picture.text(bounds.getCenterX(), middle - size, label, SIZE_MIN, faint, Anchor.MIDDLE);
        }
    }

    private void sparkline(Series series, SeriesStyle style, String colour, Rectangle2D bounds) {
        List<Point> points = series.points();
        if (points.size() < 2) {
            return;
        }
        double low = points.stream().mapToDouble(Point::value).min().orElse(0);
        double high = points.stream().mapToDouble(Point::value).max().orElse(1);
        Scale values = Scale.ofValues(low, high, style, bounds.getMaxY(), bounds.getY() + bounds.getHeight() * 0.6);
        Scale times = new Scale(span.from(), span.to(), bounds.getX(), bounds.getMaxX());
        Path2D area = new Path2D.Double();
        area.moveTo(times.at(points.getFirst().at()), values.start());
        points.forEach(point -> area.lineTo(times.at(point.at()), values.at(point.value())));
        area.lineTo(times.at(points.getLast().at()), values.start());
        area.closePath();
        picture.fill(area, colour, 0.2);
    }
}
