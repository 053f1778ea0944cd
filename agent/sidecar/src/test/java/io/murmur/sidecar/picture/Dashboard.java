package io.murmur.sidecar.picture;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.sidecar.picture.Picture.Anchor;
import java.awt.geom.Rectangle2D;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Renders a Grafana dashboard from a data source. */
final class Dashboard {
    private static final double MARGIN = 8;
    private static final double HEAD = 34;
    private static final double COLUMN = (Picture.WIDTH - 2 * MARGIN) / 24;

    /** The height of one grid row. */
    private static final double ROW = 25;

    private final JsonNode json;

    private Dashboard(JsonNode json) {
        this.json = json;
    }

    static Dashboard read(Path file) throws IOException {
        return new Dashboard(new ObjectMapper().readTree(file.toFile()));
    }

    Picture draw(DataSource source, Span span) throws InterruptedException {
        Picture picture = new Picture();
        Variables variables = new Variables(json, span);
        picture.bold(MARGIN + 2, 22, json.path("title").asText(), 15, Palette.TEXT, Anchor.START);
        String time = span.text();
        String head = String.join("     ", variables.labels()) + "     " + time;
        picture.text(Picture.WIDTH - MARGIN - 2, 22, head, 11, Palette.FAINT, Anchor.END);
        for (JsonNode panel : panels()) {
            draw(picture, panel, source, variables, span);
        }
        return picture;
    }

    /** Returns all panels, including those nested in collapsed rows. */
    private List<JsonNode> panels() {
        List<JsonNode> panels = new ArrayList<>();
        for (JsonNode panel : json.path("panels")) {
            panels.add(panel);
            panel.path("panels").forEach(panels::add);
        }
        return panels;
    }

    private static void draw(Picture picture, JsonNode panel, DataSource source, Variables variables, Span span)
            throws InterruptedException {
        JsonNode position = panel.path("gridPos");
        double x = MARGIN + position.path("x").asDouble() * COLUMN;
        double y = HEAD + position.path("y").asDouble() * ROW;
        double width = position.path("w").asDouble() * COLUMN;
        double height = position.path("h").asDouble() * ROW;
        String title = variables.in(panel.path("title").asText());
        picture.reach(y + height + MARGIN);
        if (panel.path("type").asText().equals("row")) {
            picture.bold(x + 2, y + 17, title, 12, Palette.TEXT, Anchor.START);
            return;
        }
        Rectangle2D frame = new Rectangle2D.Double(x + 2, y + 2, width - 4, height - 4);
        picture.fill(frame, Palette.PANEL, 1);
        picture.stroke(frame, Palette.EDGE, 1);
        picture.bold(x + 9, y + 17, Picture.fitted(title, 12.5, width - 18), 11.5, Palette.TEXT, Anchor.START);
        Rectangle2D bounds = new Rectangle2D.Double(x + 9, y + 24, width - 18, height - 32);
        try {
            draw(picture, span, panel, source.query(panel, variables), bounds);
        } catch (IOException e) {
            note(picture, bounds, "Error: " + e.getMessage(), Palette.named("red"));
        }
    }

    private static void draw(Picture picture, Span span, JsonNode panel, List<Series> all, Rectangle2D bounds) {
        String kind = panel.path("type").asText();
        if (all.isEmpty() && !kind.equals("text")) {
            String none = panel.at("/fieldConfig/defaults/noValue").asText("No data");
            note(picture, bounds, none, Palette.FAINT);
            return;
        }
        switch (kind) {
            case "timeseries" -> Lines.draw(picture, span, panel, all, bounds);
            case "stat" -> Figures.draw(picture, span, panel, all, bounds);
            case "state-timeline" -> States.draw(picture, span, panel, all, bounds);
            case "table" -> Table.draw(picture, panel, all, bounds);
            case "text" -> note(picture, bounds, panel.at("/options/content").asText(), Palette.TEXT);
            default -> note(picture, bounds, "A panel of the kind " + kind + " is not drawn", Palette.named("red"));
        }
    }

    private static void note(Picture picture, Rectangle2D bounds, String text, String colour) {
        String fitted = Picture.fitted(text, 12, bounds.getWidth());
        picture.text(bounds.getCenterX(), bounds.getCenterY() + 4, fitted, 12, colour, Anchor.MIDDLE);
    }
}
