package io.murmur.config.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.config.ServiceSpec;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TextFileTest {
    private static final String TEXT = "agent:\n  name: café\n";

    @TempDir
    private Path directory = Path.of("");

    private Path file(String text, Charset charset) throws IOException {
        return Files.write(directory.resolve("murmur.yaml"), text.getBytes(charset));
    }

    private String error(Path file) {
        return String.valueOf(assertThrows(ConfigException.class, () -> ConfigReader.read(file, Map.of()))
                .getMessage());
    }

    @Test
    void aByteOrderMarkSelectsTheEncoding() throws Exception {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            Config config = ConfigReader.read(file("\uFEFF" + TEXT, charset), Map.of());
            assertEquals("café", config.agent().name(), charset.name());
        }
    }

    @Test
    void reportsTheLineAndLikelyEncodingOfInvalidUtf8() throws IOException {
        String codePage = error(file(TEXT, Charset.forName("windows-1252")));
        assertTrue(codePage.contains("murmur.yaml:2:1: is not UTF-8, perhaps a code page"), codePage);
        String unmarked = error(file(TEXT, StandardCharsets.UTF_16LE));
        assertTrue(unmarked.contains("UTF-16 without a byte-order mark"), unmarked);
    }

    @Test
    void aNoBreakSpaceIsNamedWhereItBreaksTheFile() throws Exception {
        for (String text : List.of("swarm:\n  id:\u00A0shop\n", "\nagent:\u00A0\n")) {
            String message = error(file(text, StandardCharsets.UTF_8));
            assertTrue(message.matches("[^\n]*murmur.yaml:2:\\d+: U\\+00A0 NO-BREAK SPACE [^\n]*"), message);
        }
        assertTrue(error(file("agent:\n  name:\u00A0ada\n  zone: eu\n", StandardCharsets.UTF_8))
                .contains(":2:8: U+00A0"));
        ConfigException body =
                assertThrows(ConfigException.class, () -> ServiceSpec.read("web", "{\"port\":\u00A080}"));
        assertTrue(String.valueOf(body.getMessage()).contains("U+00A0"), body.getMessage());
        Path within = file("agent:\n  name: Main\u00A0Office\n", StandardCharsets.UTF_8);
        assertEquals(
                "Main\u00A0Office", ConfigReader.read(within, Map.of()).agent().name());
    }

    @Test
    void aLongLineOfYamlIsRefusedButOneOfJsonIsNot() throws ConfigException {
        String word = "x".repeat(200_000);
        YamlReader reader = new YamlReader("file");
        assertTrue(assertThrows(ConfigException.class, () -> reader.readJson(word))
                .toString()
                .contains("a line has over"));
        assertTrue(reader.readJson('"' + word + '"') instanceof Yaml.Scalar);
    }

    @Test
    void reportsAMissingFileOrADirectory() {
        assertTrue(error(directory.resolve("no.yaml")).endsWith("no.yaml: there is no such file"));
        assertTrue(error(directory).endsWith("is a directory"));
    }
}
