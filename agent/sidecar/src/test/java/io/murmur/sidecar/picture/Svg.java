package io.murmur.sidecar.picture;

import io.murmur.sidecar.picture.Picture.Anchor;
import io.murmur.sidecar.picture.Picture.Fill;
import io.murmur.sidecar.picture.Picture.Mark;
import io.murmur.sidecar.picture.Picture.Stroke;
import io.murmur.sidecar.picture.Picture.Text;
import java.awt.Shape;
import java.awt.geom.PathIterator;
import java.util.Locale;

/** Writes a picture as compact SVG with searchable text. */
final class Svg {
    private static final String FONTS = "Inter, Helvetica, Arial, 'DejaVu Sans Condensed', sans-serif";

    private final StringBuilder out = new StringBuilder();

    private Svg() {}

    static String of(Picture picture) {
        Svg svg = new Svg();
        long height = Math.round(picture.height());
        svg.out
                .append("<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 " + Picture.WIDTH + " " + height)
                .append("\" width=\"" + Picture.WIDTH + "\" height=\"" + height)
                .append("\" font-family=\"" + FONTS + "\" fill=\"none\" stroke-linejoin=\"round\">\n")
                .append("<path fill=\"" + Palette.BACKGROUND + "\" d=\"M0,0H" + Picture.WIDTH + "V" + height
                        + "H0z\"/>\n");
        picture.marks().forEach(svg::write);
        return svg.out.append("</svg>\n").toString();
    }

    private void write(Mark mark) {
        switch (mark) {
            case Fill fill -> {
                open("path").attribute("fill", fill.colour());
                if (fill.opacity() < 1) {
                    attribute("fill-opacity", number(fill.opacity()));
                }
                attribute("d", path(fill.shape())).close();
            }
            case Stroke stroke -> {
                open("path").attribute("stroke", stroke.colour());
                if (stroke.width() != 1) {
                    attribute("stroke-width", number(stroke.width()));
                }
                if (stroke.dashed()) {
                    attribute("stroke-dasharray", "4 3");
                }
                attribute("d", path(stroke.shape())).close();
            }
            case Text text -> write(text);
        }
    }

    private void write(Text text) {
        open("text").attribute("x", number(text.x())).attribute("y", number(text.y()));
        attribute("font-size", number(text.size())).attribute("fill", text.colour());
        if (text.bold()) {
            attribute("font-weight", "600");
        }
        if (text.anchor() != Anchor.START) {
            attribute("text-anchor", text.anchor() == Anchor.END ? "end" : "middle");
        }
        out.append('>').append(escaped(text.text())).append("</text>\n");
    }

    private Svg open(String element) {
        out.append('<').append(element);
        return this;
    }

    private Svg attribute(String name, String value) {
        out.append(' ').append(name).append("=\"").append(value).append('"');
        return this;
    }

    private void close() {
        out.append("/>\n");
    }

    /** Encodes a shape in relative coordinates, which are shorter, rounded to a tenth of a pixel. */
    private static String path(Shape shape) {
        StringBuilder path = new StringBuilder();
        double[] at = new double[6];
        long x = 0;
        long y = 0;
        for (PathIterator steps = shape.getPathIterator(null, 0.2); !steps.isDone(); steps.next()) {
            int kind = steps.currentSegment(at);
            if (kind == PathIterator.SEG_CLOSE) {
                path.append('z');
                continue;
            }
            long nextX = Math.round(at[0] * 10);
            long nextY = Math.round(at[1] * 10);
            if (kind == PathIterator.SEG_MOVETO) {
                path.append('M').append(tenths(nextX)).append(',').append(tenths(nextY));
            } else if (nextY == y) {
                path.append('h').append(tenths(nextX - x));
            } else if (nextX == x) {
                path.append('v').append(tenths(nextY - y));
            } else {
                path.append('l').append(tenths(nextX - x)).append(',').append(tenths(nextY - y));
            }
            x = nextX;
            y = nextY;
        }
        return path.toString();
    }

    private static String tenths(long value) {
        return number(value / 10.0);
    }

    static String number(double value) {
        String text = String.format(Locale.ROOT, "%.1f", value);
        return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
