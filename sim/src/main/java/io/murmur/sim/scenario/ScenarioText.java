package io.murmur.sim.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.config.text.EncodingException;
import io.murmur.config.text.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The source text of a scenario.
 *
 * @param name the name of a ready scenario, or the file's path as given
 */
record ScenarioText(String name, String text) {
    /**
     * Loads the ready scenario of that name, with or without {@code .yaml}, or else the file at that path.
     *
     * @param directory the resource directory of the ready scenarios
     * @param ready their names, for the error message
     */
    static ScenarioText find(String directory, String nameOrFile, List<String> ready) {
        Path file = Path.of(nameOrFile);
        boolean isFile = Files.isRegularFile(file);
        String name = isFile ? nameOrFile : nameOrFile.replaceFirst("\\.yaml$", "");
        try (InputStream resource = ScenarioText.class.getResourceAsStream(directory + name + ".yaml")) {
            if (resource != null) {
                return new ScenarioText(name, new String(resource.readAllBytes(), UTF_8));
            }
            if (isFile) {
                return new ScenarioText(nameOrFile, TextFile.decode(TextFile.bytes(file)));
            }
        } catch (EncodingException e) {
            throw new ScenarioException(e.about(file), e);
        } catch (IOException e) {
            throw new ScenarioException(nameOrFile + ": cannot be read", e);
        }
        throw new ScenarioException(
                nameOrFile + ": expected a file, or one of the ready scenarios " + String.join(", ", ready));
    }
}
