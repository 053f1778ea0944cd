package io.murmur.sidecar.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.manual.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LoggerNamesTest {
    private static final Pattern LOGGER = Pattern.compile("getLogger\\(\\s*(?:\"([\\w.]+)\"|(\\w+)\\.class)");

    @Test
    void everyLoggerOfAReleaseKeepsItsName() throws IOException {
        Set<String> missing = new TreeSet<>(Files.readAllLines(Path.of("src/test/resources/released-loggers.txt")));
        try (Stream<Path> agent = Files.list(Page.root().resolve("agent"))) {
            for (Path module :
                    Stream.concat(agent, Stream.of(Page.root().resolve("sim"))).toList()) {
                Path root = module.resolve("src/main/java");
                for (Path file : sources(root)) {
                    String prefix = root.relativize(file)
                            .toString()
                            .replaceFirst("[^/]*$", "")
                            .replace('/', '.');
                    LOGGER.matcher(Files.readString(file))
                            .results()
                            .map(found -> found.group(1) != null ? found.group(1) : prefix + found.group(2))
                            .forEach(missing::remove);
                }
            }
        }
        assertEquals(Set.of(), missing);
    }

    private static List<Path> sources(Path root) throws IOException {
        try (Stream<Path> files = Files.isDirectory(root) ? Files.walk(root) : Stream.empty()) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }
}
