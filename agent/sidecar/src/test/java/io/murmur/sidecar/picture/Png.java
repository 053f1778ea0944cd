package io.murmur.sidecar.picture;

import io.murmur.sidecar.picture.Picture.Fill;
import io.murmur.sidecar.picture.Picture.Mark;
import io.murmur.sidecar.picture.Picture.Stroke;
import io.murmur.sidecar.picture.Picture.Text;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import javax.imageio.ImageIO;

/** Writes a picture as PNG at double resolution. Requires an installed font. */
final class Png {
    private static final int SCALE = 2;
    private static final String FONT = "DejaVu Sans Condensed";

    private final Graphics2D graphics;

    private Png(Graphics2D graphics) {
        this.graphics = graphics;
    }

    static void write(Picture picture, Path file) throws IOException {
        int height = (int) Math.ceil(picture.height());
        BufferedImage image = new BufferedImage(SCALE * Picture.WIDTH, SCALE * height, BufferedImage.TYPE_INT_RGB);
        Graphics2D graphics = image.createGraphics();
        graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        graphics.setRenderingHint(RenderingHints.KEY_TEXT_ANTIALIASING, RenderingHints.VALUE_TEXT_ANTIALIAS_ON);
        graphics.setRenderingHint(RenderingHints.KEY_FRACTIONALMETRICS, RenderingHints.VALUE_FRACTIONALMETRICS_ON);
        graphics.setRenderingHint(RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);
        graphics.scale(SCALE, SCALE);
        graphics.setColor(Color.decode(Palette.BACKGROUND));
        graphics.fillRect(0, 0, Picture.WIDTH, height);
        picture.marks().forEach(new Png(graphics)::paint);
        graphics.dispose();
        ImageIO.write(image, "png", file.toFile());
    }

    private void paint(Mark mark) {
        Color colour = Color.decode(mark.colour());
        graphics.setColor(colour);
        switch (mark) {
            case Fill fill -> {
                int alpha = (int) Math.round(255 * fill.opacity());
                graphics.setColor(new Color(colour.getRed(), colour.getGreen(), colour.getBlue(), alpha));
                graphics.fill(fill.shape());
            }
            case Stroke stroke -> {
                float[] dashes = stroke.dashed() ? new float[] {4, 3} : null;
                graphics.setStroke(new BasicStroke(
                        (float) stroke.width(), BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 1, dashes, 0));
                graphics.draw(stroke.shape());
            }
            case Text text -> paint(text);
        }
    }

    private void paint(Text text) {
        Font font = new Font(FONT, text.bold() ? Font.BOLD : Font.PLAIN, 1).deriveFont((float) text.size());
        graphics.setFont(font);
        double width = font.getStringBounds(text.text(), graphics.getFontRenderContext())
                .getWidth();
        double before = switch (text.anchor()) {
            case START -> 0;
            case MIDDLE -> width / 2;
            case END -> width;
        };
        graphics.drawString(text.text(), (float) (text.x() - before), (float) text.y());
    }
}
