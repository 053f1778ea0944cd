package io.murmur.sidecar.feature.ledger;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.ledger.api.Ledger;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A running ledger switches to passports, and then shuts out a revoked agent. */
@Timeout(240)
@Tag("slow")
class LedgerAdmissionIT {
    private static final List<String> NAMES = List.of("ada", "ben", "cleo");

    private final Path folder;
    private final TestAuthority authority;

    LedgerAdmissionIT(@TempDir Path folder) {
        this.folder = folder;
        this.authority = TestAuthority.create(folder);
    }

    private Map<String, String> settings(String agent, boolean admission) {
        return Map.of(
                "security.authority",
                authority.publicFile().toString(),
                "security.passport",
                authority.file(agent, "passport").toString(),
                "security.envelopeMin",
                admission ? "3" : "1",
                "security.admission",
                admission ? "passport" : "key");
    }

    private static void awaitWrite(LocalLedger ledger, String agent) {
        Eventually.until(() -> ledger.at(agent, "ledger put last " + agent).code() == 0);
    }

    private static void awaitStatus(LocalLedger ledger, String agent, String words) {
        Eventually.until(() -> {
            CommandRun status = ledger.at(agent, "ledger status");
            return (status.out() + status.err()).contains(words);
        });
    }

    @Test
    void aRevokedAgentNeitherReadsNorFollowsTheLedger() throws Exception {

        try (LocalLedger ledger = new LocalLedger(folder, NAMES.toArray(String[]::new))) {
            for (String name : NAMES) {
                ledger.start(name, settings(name, false));
                Eventually.until(() -> Files.exists(authority.file(name, "request")));
                authority.sign("issue", authority.file(name, "request"));
            }
            ledger.awaitLeaders();
            for (String name : NAMES) {
                ledger.stop(name);
                ledger.start(name, settings(name, true));
                NAMES.forEach(each -> awaitWrite(ledger, each));
            }

            authority.sign("revoke", authority.file("cleo", "passport"));
            ledger.at("ada", "revoke " + authority.file("cleo", "revocation")).assertSuccess();
            String refusal =
                    "cleo is missing (127.0.0.1:" + ledger.port("cleo") + " is refused: its passport is revoked)";
            awaitStatus(ledger, "ada", refusal);
            awaitStatus(ledger, "ben", refusal);
            awaitStatus(
                    ledger,
                    "cleo",
                    "the ledger requires admission, and this agent is not admitted: its passport is revoked");

            Ledger revoked =
                    Objects.requireNonNull(ledger.agent("cleo").ledger()).ledger();
            Eventually.until(() -> revoked.status().shards().stream()
                    .allMatch(shard -> shard.leader().isEmpty()));
            awaitWrite(ledger, "ada");
            assertThrows(
                    CompletionException.class,
                    () -> revoked.within(Duration.ofSeconds(2)).get("last").join());
        }
    }
}
