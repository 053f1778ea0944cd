package io.murmur.sidecar.picture;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.sidecar.picture.Picture.Anchor;
import io.murmur.sidecar.picture.Series.Point;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;

/** Draws a panel's legend: a list below it, or a table of statistics below or beside it. */
final class Legend {
    private static final double SIZE = 10;
    private static final double ROW = 14;
    private static final double COLUMN = 52;

    /** The maximum fraction of the panel's height. Grafana scrolls the rest. */
    private static final double SHARE = 0.35;

    private final Picture picture;
    private final JsonNode panel;
    private final List<Series> all;
    private final JsonNode options;
    private final List<String> figures = new ArrayList<>();

    /** A positioned list item. */
    private record Item(String text, double x, int row) {}

    Legend(Picture picture, JsonNode panel, List<Series> all) {
        this.picture = picture;
        this.panel = panel;
        this.all = all;
        this.options = panel.at("/options/legend");
        options.path("calcs").forEach(figure -> figures.add(figure.asText()));
    }

    /** Draws the legend and returns the remaining area. */
    Rectangle2D draw(Rectangle2D bounds) {
        boolean hidden = !options.path("showLegend").asBoolean(true)
                || options.path("displayMode").asText().equals("hidden");
        if (hidden || all.isEmpty()) {
            return bounds;
        }
        boolean table = options.path("displayMode").asText().equals("table");
        if (options.path("placement").asText().equals("right")) {
            double width = Math.min(bounds.getWidth() * 0.45, widest() + 24 + figures.size() * COLUMN);
            double x = bounds.getMaxX() - width;
            table(new Rectangle2D.Double(x, bounds.getY(), width, bounds.getHeight()), table);
            return new Rectangle2D.Double(
                    bounds.getX(), bounds.getY(), bounds.getWidth() - width - 8, bounds.getHeight());
        }
        List<Item> items = items(bounds);
        int rows = 1 + (table ? all.size() : items.getLast().row());
        double height = Math.min(Math.floor(bounds.getHeight() * SHARE / ROW), rows) * ROW;
        Rectangle2D place = new Rectangle2D.Double(bounds.getX(), bounds.getMaxY() - height, bounds.getWidth(), height);
        if (table) {
            table(place, true);
        } else {
            list(place, items);
        }
        return new Rectangle2D.Double(bounds.getX(), bounds.getY(), bounds.getWidth(), bounds.getHeight() - height - 4);
    }

    private double widest() {
        return all.stream()
                .mapToDouble(series -> Picture.width(name(series), SIZE))
                .max()
                .orElse(0);
    }

    private String name(Series series) {
        return SeriesStyle.of(panel, series.name(), series.query()).name().orElse(series.name());
    }

    private String colour(int number) {
        Series series = all.get(number);
        return SeriesStyle.of(panel, series.name(), series.query()).colour(series.last(), number);
    }

    /** Lays out the list items from left to right, wrapping into rows. */
    private List<Item> items(Rectangle2D bounds) {
        List<Item> items = new ArrayList<>();
        double x = 0;
        int row = 0;
        for (Series series : all) {
            String text = Picture.fitted(entry(series), SIZE, bounds.getWidth() - 20);
            double width = Picture.width(text, SIZE) + 28;
            if (x > 0 && x + width - 10 > bounds.getWidth()) {
                x = 0;
                row++;
            }
            items.add(new Item(text, x, row));
            x += width;
        }
        return items;
    }

    private void list(Rectangle2D bounds, List<Item> items) {
        int drawn = 0;
        for (Item place : items) {
            if ((place.row() + 1) * ROW > bounds.getHeight() + 1) {
                more(bounds, items.size() - drawn);
                return;
            }
            entry(bounds.getX() + place.x(), bounds.getY() + place.row() * ROW, colour(drawn), place.text());
            drawn++;
        }
    }

    /** Returns a list item's text: the name followed by its statistics. */
    private String entry(Series series) {
        StringBuilder text = new StringBuilder(name(series));
        figures.forEach(
                figure -> text.append("  ").append(title(figure)).append(": ").append(figure(series, figure)));
        return text.toString();
    }

    private void entry(double x, double y, String colour, String name) {
        picture.box(new Rectangle2D.Double(x, y + 6, 12, 3), colour);
        picture.text(x + 16, y + 11, name, SIZE, Palette.TEXT, Anchor.START);
    }

    /** Overlays the last row with the number of omitted series. */
    private void more(Rectangle2D bounds, int count) {
        String text = "▼ " + count + " more";
        double width = Picture.width(text, SIZE) + 10;
        picture.box(
                new Rectangle2D.Double(bounds.getMaxX() - width, bounds.getMaxY() - ROW, width, ROW), Palette.PANEL);
        picture.text(bounds.getMaxX(), bounds.getMaxY() - 3, text, SIZE, Palette.named("red"), Anchor.END);
    }

    private void table(Rectangle2D bounds, boolean titles) {
        double y = bounds.getY();
        double names = bounds.getMaxX() - figures.size() * COLUMN;
        if (titles) {
            for (int i = 0; i < figures.size(); i++) {
                double x = names + (i + 1) * COLUMN;
                picture.text(x, y + 11, title(figures.get(i)), SIZE, Palette.named("blue"), Anchor.END);
            }
            y += ROW;
        }
        for (int i = 0; i < all.size(); i++) {
            if (y + ROW > bounds.getMaxY() + 1) {
                more(bounds, all.size() - i);
                return;
            }
            Series series = all.get(i);
            entry(bounds.getX(), y, colour(i), Picture.fitted(name(series), SIZE, names - bounds.getX() - 20));
            for (int k = 0; k < figures.size(); k++) {
                double x = names + (k + 1) * COLUMN;
                picture.text(x, y + 11, figure(series, figures.get(k)), SIZE, Palette.TEXT, Anchor.END);
            }
            y += ROW;
        }
    }

    private static String title(String figure) {
        return switch (figure) {
            case "lastNotNull" -> "Last *";
            default -> Character.toUpperCase(figure.charAt(0)) + figure.substring(1);
        };
    }

    private String figure(Series series, String figure) {
        return SeriesStyle.of(panel, series.name(), series.query()).text(reduced(series, figure));
    }

    /** Reduces a series to one statistic. */
    static double reduced(Series series, String figure) {
        DoubleStream values = series.points().stream().mapToDouble(Point::value);
        return switch (figure) {
            case "max" -> values.max().orElse(Double.NaN);
            case "min" -> values.min().orElse(Double.NaN);
            case "mean" -> values.average().orElse(Double.NaN);
            case "sum" -> values.sum();
            case "count" -> values.count();
            default -> series.last();
        };
    }
}
