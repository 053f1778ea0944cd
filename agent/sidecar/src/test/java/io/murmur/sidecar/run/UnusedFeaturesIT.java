package io.murmur.sidecar.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.Launched;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.trust.security.Keyring;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class UnusedFeaturesIT {
    private static final Pattern LEDGER_CLASS = Pattern.compile(
            "^(io\\.murmur\\.(ledger|sidecar\\.feature\\.ledger\\.Ledger(Host|Members|Gossip|Roots)|telemetry\\.(\\w+\\.)?Ledger)|org\\.apache\\.ratis|org\\.slf4j)");

    /** The libraries for a census, distinct counts, post-quantum signatures and telemetry. */
    private static final Pattern LIBRARY_CLASS = Pattern.compile(
            "^(supranational|com\\.dynatrace|sun\\.security\\.provider\\.ML_DSA|io\\.opentelemetry\\.(sdk\\.(?!testing)|exporter)|okhttp3|kotlin)");

    @Test
    void aPlainAgentLoadsNeitherTheLedgerNorTheLibrariesOfOtherFeatures(@TempDir Path folder) throws Exception {
        String api = "127.0.0.1:" + Ports.free();
        Map<String, String> settings = Map.of(
                "MURMUR_SECURITY_KEYS",
                Keyring.generate(new SecureRandom()),
                "OTEL_SERVICE_NAME",
                "exports-nothing",
                "JDK_JAVA_OPTIONS",
                "-Xlog:class+load:file=classes:none");
        try (Program agent = Launched.start(folder, "ada", settings, "--bind=127.0.0.1:0", "--api=" + api)) {
            agent.awaitOk(URI.create("http://" + api + "/v1/health"));
            assertTrue(
                    CommandRun.of("ledger", "get", "key", "--api=" + api).err().contains("set ledger.bind"));
            agent.stop();
        }

        List<String> loaded = Files.readAllLines(folder.resolve("classes"));
        assertTrue(loaded.stream().anyMatch(line -> line.startsWith(Sidecar.class.getName())));
        assertEquals(
                List.of(),
                loaded.stream()
                        .filter(LEDGER_CLASS.asPredicate().or(LIBRARY_CLASS.asPredicate()))
                        .toList());
    }
}
