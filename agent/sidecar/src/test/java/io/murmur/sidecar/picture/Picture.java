package io.murmur.sidecar.picture;

import java.awt.Shape;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;

/** A list of shapes in painting order. Lengths are in pixels, and colours are hex codes. */
final class Picture {
    static final int WIDTH = 1000;

    private final List<Mark> marks = new ArrayList<>();
    private double height;

    /** One shape. */
    sealed interface Mark {
        String colour();
    }

    /** A filled shape. */
    record Fill(Shape shape, String colour, double opacity) implements Mark {}

    /** An outline. */
    record Stroke(Shape shape, String colour, double width, boolean dashed) implements Mark {}

    /** A single line of text. */
    record Text(double x, double y, String text, double size, String colour, boolean bold, Anchor anchor)
            implements Mark {}

    /** The part of a text that is aligned with its position. */
    enum Anchor {
        START,
        MIDDLE,
        END
    }

    List<Mark> marks() {
        return marks;
    }

    double height() {
        return height;
    }

    /** Extends the picture down to at least {@code bottom}. */
    void reach(double bottom) {
        height = Math.max(height, bottom);
    }

    void fill(Shape shape, String colour, double opacity) {
        marks.add(new Fill(shape, colour, opacity));
    }

    void box(Rectangle2D box, String colour) {
        fill(box, colour, 1);
    }

    void stroke(Shape shape, String colour, double width) {
        marks.add(new Stroke(shape, colour, width, false));
    }

    void dash(double x1, double y1, double x2, double y2, String colour) {
        marks.add(new Stroke(new Line2D.Double(x1, y1, x2, y2), colour, 1, true));
    }

    void line(double x1, double y1, double x2, double y2, String colour) {
        stroke(new Line2D.Double(x1, y1, x2, y2), colour, 1);
    }

    void text(double x, double y, String text, double size, String colour, Anchor anchor) {
        marks.add(new Text(x, y, text, size, colour, false, anchor));
    }

    void bold(double x, double y, String text, double size, String colour, Anchor anchor) {
        marks.add(new Text(x, y, text, size, colour, true, anchor));
    }

    /** Estimates the width of a text. Viewers use their own fonts, and this machine may have none. */
    static double width(String text, double size) {
        double ems = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if ("ijl.,:;|'!()[] ft/".indexOf(c) >= 0) {
                ems += 0.31;
            } else if ("mwMW%@".indexOf(c) >= 0) {
                ems += 0.86;
            } else {
                ems += Character.isUpperCase(c) ? 0.68 : 0.56;
            }
        }
        return ems * size;
    }

    /** Truncates a text with an ellipsis to fit the width. */
    static String fitted(String text, double size, double maxWidth) {
        if (width(text, size) <= maxWidth) {
            return text;
        }
        String shorter = text;
        while (!shorter.isEmpty() && width(shorter + "…", size) > maxWidth) {
            shorter = shorter.substring(0, shorter.length() - 1);
        }
        return shorter + "…";
    }
}
