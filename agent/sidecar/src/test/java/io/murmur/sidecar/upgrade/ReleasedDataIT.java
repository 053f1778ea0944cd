package io.murmur.sidecar.upgrade;

import static java.net.http.HttpResponse.BodyHandlers.ofByteArray;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.config.ConfigReader.Document;
import io.murmur.config.text.ConfigException;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.KeyFileSource;
import io.murmur.sidecar.testing.PlainHttp;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.security.KeyFile;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts an agent on the files of each release, and expects the answers that were recorded from that release. */
class ReleasedDataIT {
    private static final Path RELEASES = Path.of("src/test/releases");
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Marks an element that ends by design, such as a key with a TTL. */
    private static final String UNTIL = "expectedUntil";

    static List<String> releases() throws IOException {
        try (Stream<Path> folders = Files.list(RELEASES)) {
            return folders.filter(Files::isDirectory)
                    .map(folder -> folder.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void anAgentAnswersAsTheReleaseDid(String release, @TempDir Path folder) throws Exception {
        Path fixture = RELEASES.resolve(release);
        unzip(fixture.resolve("files.zip"), folder);
        Config config = config(fixture, folder);
        KeyFile keys = new KeyFile(Path.of(config.security().keyFile()));
        JsonNode answers = JSON.readTree(fixture.resolve("answers.json").toFile());
        assertTrue(answers.has("/v1/entries?scope=swarm"));
        // The second start reads what the first has converted.
        for (int start = 0; start < 2; start++) {
            try (TestSwarm swarm = new TestSwarm();
                    HttpClient http = HttpClient.newHttpClient()) {
                Sidecar agent = swarm.start(new KeyFileSource(config, keys));
                for (Map.Entry<String, JsonNode> answer : answers.properties()) {
                    HttpRequest.Builder request = PlainHttp.request(agent, answer.getKey());
                    var _ = Eventually.read(() -> difference(http, request, answer.getValue()), String::isEmpty);
                }
            }
        }
    }

    private static void unzip(Path archive, Path folder) throws IOException {
        var directories = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = folder.resolve(entry.getName());
                Files.createDirectories(entry.isDirectory() ? file : file.getParent(), directories);
                if (!entry.isDirectory()) {
                    Files.copy(zip, file);
                    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
                }
            }
        }
    }

    private static Config config(Path fixture, Path folder) throws IOException, ConfigException {
        String settings = Files.readString(fixture.resolve("murmur.yaml")).replace("/FOLDER", folder.toString());
        String ledger = settings.contains("\nledger:") ? "127.0.0.1:" + Ports.free() : "";
        String addresses = "{agent: {bind: '127.0.0.1:%d'}, api: {bind: '127.0.0.1:0'}, ledger: {bind: '%s'}}"
                .formatted(Ports.free(), ledger);
        return ConfigReader.read(
                List.of(new Document("murmur.yaml", settings), new Document("addresses", addresses)),
                Map.of(),
                Map.of());
    }

    /** Returns the empty text if the response has all that was recorded. A large value is recorded by its digest. */
    private static String difference(HttpClient http, HttpRequest.Builder request, JsonNode recorded) throws Exception {
        boolean isRaw = recorded.has("bytes");
        request.setHeader("Accept", isRaw ? "application/octet-stream" : "application/json");
        byte[] body = http.send(request.build(), ofByteArray()).body();
        String digest =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(body));
        JsonNode actual =
                isRaw ? JSON.createObjectNode().put("bytes", body.length).put("sha256", digest) : JSON.readTree(body);
        return contains(actual, recorded) ? "" : "%s: recorded %s, got %s".formatted(request.build(), recorded, actual);
    }

    /** Later releases may add fields, and elements. */
    private static boolean contains(JsonNode actual, JsonNode recorded) {
        if (recorded.isObject()) {
            return recorded.propertyStream()
                    .filter(field -> !field.getKey().equals(UNTIL))
                    .allMatch(field -> contains(actual.path(field.getKey()), field.getValue()));
        }
        if (recorded.isArray()) {
            return recorded.valueStream()
                    .allMatch(one -> hasEnded(one) || actual.valueStream().anyMatch(other -> contains(other, one)));
        }
        return recorded.equals(actual);
    }

    private static boolean hasEnded(JsonNode element) {
        return element.has(UNTIL)
                && LocalDate.now(ZoneOffset.UTC)
                        .isAfter(LocalDate.parse(element.get(UNTIL).asText()));
    }
}
