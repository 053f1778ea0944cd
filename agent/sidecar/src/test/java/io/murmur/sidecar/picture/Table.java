package io.murmur.sidecar.picture;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.sidecar.picture.Picture.Anchor;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Draws a {@code table} panel, with a column for each label and each query. Supports the {@code merge},
 * {@code organize} and {@code sortBy} transformations.
 */
final class Table {
    private static final double SIZE = 10;
    private static final double ROW = 17;

    private final Picture picture;
    private final JsonNode panel;
    private final JsonNode order;

    /** A label or, if {@code label} is empty, a number. */
    private record Cell(String label, double value) {}

    private Table(Picture picture, JsonNode panel) {
        this.picture = picture;
        this.panel = panel;
        this.order = transformation("organize");
    }

    static void draw(Picture picture, JsonNode panel, List<Series> all, Rectangle2D bounds) {
        new Table(picture, panel).draw(all, bounds);
    }

    private void draw(List<Series> all, Rectangle2D bounds) {
        List<Map<String, Cell>> rows = rows(all);
        List<String> columns = columns(rows);
        double width = bounds.getWidth() / Math.max(1, columns.size());
        for (int i = 0; i < columns.size(); i++) {
            String title = Picture.fitted(title(columns.get(i)), SIZE, width - 8);
            picture.bold(bounds.getX() + i * width + 4, bounds.getY() + 12, title, SIZE, Palette.TEXT, Anchor.START);
        }
        double y = bounds.getY() + ROW;
        for (int i = 0; i < rows.size(); i++) {
            if (y + ROW > bounds.getMaxY() + 1) {
                String more = "▼ " + (rows.size() - i) + " more";
                picture.text(bounds.getMaxX(), bounds.getMaxY(), more, SIZE, Palette.named("red"), Anchor.END);
                return;
            }
            picture.line(bounds.getX(), y, bounds.getMaxX(), y, Palette.GRID);
            for (int k = 0; k < columns.size(); k++) {
                Cell cell = rows.get(i).get(columns.get(k));
                if (cell != null) {
                    cell(columns.get(k), cell, bounds.getX() + k * width, y, width);
                }
            }
            y += ROW;
        }
    }

    private void cell(String column, Cell cell, double x, double y, double width) {
        SeriesStyle style = SeriesStyle.of(panel, title(column), column);
        boolean number = cell.label().isEmpty();
        String text = Picture.fitted(number ? style.text(cell.value()) : cell.label(), SIZE, width - 8);
        String kind = style.custom("cellOptions").path("type").asText("auto");
        String colour = number && !kind.equals("auto") ? style.colour(cell.value(), 0) : Palette.TEXT;
        if (kind.equals("color-background") && number) {
            picture.box(new Rectangle2D.Double(x, y + 1, width - 2, ROW - 2), colour);
            colour = Palette.PANEL;
        }
        picture.text(x + 4, y + 12, text, SIZE, colour, Anchor.START);
    }

    /** Returns one row per label set, merging the values of all queries. */
    private List<Map<String, Cell>> rows(List<Series> all) {
        Map<Map<String, String>, Map<String, Cell>> rows = new LinkedHashMap<>();
        boolean several = panel.path("targets").size() > 1;
        for (Series series : all) {
            Map<String, Cell> row = rows.computeIfAbsent(series.labels(), labels -> {
                Map<String, Cell> cells = new LinkedHashMap<>();
                new TreeMap<>(labels).forEach((name, text) -> cells.put(name, new Cell(text, 0)));
                return cells;
            });
            row.put(several ? "Value #" + series.query() : "Value", new Cell("", series.last()));
        }
        List<Map<String, Cell>> sorted = new ArrayList<>(rows.values());
        JsonNode sort = transformation("sortBy").at("/sort/0");
        if (sort.isObject()) {
            Comparator<Map<String, Cell>> by = Comparator.comparing(
                    row -> row.getOrDefault(column(sort.path("field").asText()), new Cell("", Double.NaN)),
                    Comparator.comparingDouble(Cell::value).thenComparing(Cell::label));
            sorted.sort(sort.path("desc").asBoolean() ? by.reversed() : by);
        }
        return sorted;
    }

    private JsonNode transformation(String id) {
        for (JsonNode transformation : panel.path("transformations")) {
            if (transformation.path("id").asText().equals(id)) {
                return transformation.path("options");
            }
        }
        return panel.path("none");
    }

    private List<String> columns(List<Map<String, Cell>> rows) {
        Set<String> names = new LinkedHashSet<>();
        names.add("Time");
        rows.forEach(row -> names.addAll(row.keySet()));
        names.removeIf(name -> order.path("excludeByName").path(name).asBoolean());
        List<String> columns = new ArrayList<>(names);
        columns.sort(Comparator.comparingInt(
                name -> order.path("indexByName").path(name).asInt(Integer.MAX_VALUE)));
        return columns;
    }

    private String title(String column) {
        return order.path("renameByName").path(column).asText(column);
    }

    /** Returns the column with the given title. */
    private String column(String title) {
        for (Map.Entry<String, JsonNode> renamed : order.path("renameByName").properties()) {
            if (renamed.getValue().asText().equals(title)) {
                return renamed.getKey();
            }
        }
        return title;
    }
}
