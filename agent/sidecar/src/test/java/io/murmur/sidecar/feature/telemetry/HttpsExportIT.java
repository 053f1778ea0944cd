package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.Launched;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.access.SelfSignedCertificate;
import io.murmur.sidecar.trust.security.Keyring;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class HttpsExportIT {
    /** Another agent's API stands in for the receiver: any status from it shows that the handshake has succeeded. */
    @Test
    void anExportTrustsTheSystemsAuthoritiesAndNeverLogsItsPassword(@TempDir Path folder) throws Exception {
        SelfSignedCertificate own = SelfSignedCertificate.of(folder, "own", "EC", "-1d", 90);
        try (TestSwarm swarm = new TestSwarm()) {
            Sidecar receiver =
                    swarm.start("{api: {certificate: '%s', privateKey: '%s'}}".formatted(own.certificate(), own.key()));
            int port = Objects.requireNonNull(receiver.api()).bound().getPort();
            Map<String, String> variables = Map.of(
                    "MURMUR_SECURITY_KEYS",
                    Keyring.generate(new SecureRandom()),
                    "SSL_CERT_FILE",
                    own.certificate().toString(),
                    "OTEL_EXPORTER_OTLP_ENDPOINT",
                    "https://user:secret@127.0.0.1:" + port,
                    "OTEL_METRIC_EXPORT_INTERVAL",
                    "100");
            try (Program agent = Launched.start(folder, "ada", variables, "--bind=127.0.0.1:0", "--api=127.0.0.1:0")) {
                agent.await("a failed export", () -> agent.log().contains("cannot export telemetry"));
                assertTrue(agent.log().contains("HTTP status"), agent.log());
                assertFalse(agent.log().contains("secret"), agent.log());
            }
        }
    }
}
