package io.murmur.sidecar.picture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Renders every dashboard in a directory from a running Prometheus, as SVG and PNG.
 *
 * <p>Arguments: the address of Prometheus, the dashboard directory, the output directory and, optionally, the time
 * range (1800) and scrape interval (15) in seconds.
 */
public final class Draw {
    private Draw() {}

    public static void main(String... arguments) throws IOException, InterruptedException {
        long now = System.currentTimeMillis() / 1000;
        int seconds = arguments.length > 3 ? Integer.parseInt(arguments[3]) : 1800;
        int scrape = arguments.length > 4 ? Integer.parseInt(arguments[4]) : 15;
        all(arguments[0], Path.of(arguments[1]), Path.of(arguments[2]), new Span(now - seconds, now, scrape));
    }

    static void all(String prometheus, Path dashboards, Path output, Span span)
            throws IOException, InterruptedException {
        Files.createDirectories(output);
        DataSource source = new DataSource(prometheus, span);
        for (Path file : files(dashboards)) {
            Picture picture = Dashboard.read(file).draw(source, span);
            String name = file.getFileName().toString().replace(".json", "");
            Files.writeString(output.resolve(name + ".svg"), Svg.of(picture));
            Png.write(picture, output.resolve(name + ".png"));
        }
    }

    private static List<Path> files(Path dashboards) throws IOException {
        try (Stream<Path> files = Files.list(dashboards)) {
            return files.filter(file -> file.toString().endsWith(".json"))
                    .sorted()
                    .toList();
        }
    }
}
