package io.murmur.sidecar.cli.admin;

import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.admin.KeysCommand.Step;
import io.murmur.sidecar.cli.authority.SigningCommand;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.StepTimeout;
import io.murmur.sidecar.feature.admin.HealthDocuments.VersionDocument;
import io.murmur.sidecar.feature.admin.KeyRotation;
import io.murmur.sidecar.feature.admin.OperationDocuments.KeySetDocument;
import io.murmur.sidecar.feature.admin.OperationDocuments.KeysDocument;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.SwarmFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * A command that replaces the swarm's keys.
 *
 * <p>Keeps no state. A repeated command generates another key, and does not finish with that of an interrupted one, which
 * an agent that was revoked in between may hold.
 */
abstract class RotatingCommand extends ApiCommand {
    private static final String AGAIN = "The swarm keeps working; run this command again to finish";
    private static final Duration PERMIT = Duration.ofHours(1);

    @Option(
            names = "--grace",
            paramLabel = "TIME",
            description = "How long the old keys stay valid after the switch, so that agents that have just enrolled"
                    + " can join (default: ${DEFAULT-VALUE}).")
    private String grace = "10s";

    @Mixin
    private final StepTimeout steps = new StepTimeout();

    private String added = "";

    /** Validates the options, and returns the value of {@code --grace}. */
    Duration grace() {
        var _ = steps.timeout();
        return StepTimeout.duration("--grace", grace);
    }

    void await(StepTimeout.Attempt attempt) throws IOException, InterruptedException {
        steps.await(this, AGAIN, attempt);
    }

    void rotate(@Nullable Path authorityKey, Duration pause) throws IOException, InterruptedException {
        if (authorityKey != null) {
            permit(authorityKey);
        }
        List<String> left = own();
        if (left.size() >= KeyRotation.KEYS_MAX) {
            remove(left.getLast()); // interrupted rotations have filled the keyring
        }
        await(() -> {
            added = String.valueOf(Json.read(client().post("/v1/keys", new byte[0], Step.WAIT), KeysDocument.class)
                    .key());
            return "";
        });
        say("added the key " + added);
        // The agent rejects each step until all live agents have taken the one before.
        step(() -> client().put("/v1/keys/" + added + "/use", new byte[0], Step.WAIT));
        say("switched to the key " + added);
        Thread.sleep(pause);
        for (String old : own()) {
            if (!old.equals(added)) {
                remove(old);
            }
        }
        await(this::unconfirmed);
        show(client().get("/v1/keys"), KeysDocument.class, (keys, out) -> {
            out.println("all live agents have only the key " + added);
            Step.reportDead(keys, held -> held.equals(List.of(added)), out);
        });
    }

    private void permit(Path file) throws IOException {
        Authority authority = SigningCommand.authority(file);
        String permit = SwarmFile.KEY_PERMIT.text(authority.permit(HexFormat.fromHexDigitsToLong(self()), PERMIT));
        var _ = client().post("/v1/key-permits", permit.getBytes(StandardCharsets.UTF_8));
    }

    String self() {
        return Json.read(client().get("/v1/version"), VersionDocument.class).agent();
    }

    private List<String> own() {
        return Json.read(client().get("/v1/keys?group=true"), KeysDocument.class)
                .agents()
                .getFirst()
                .keys();
    }

    private void remove(String key) throws IOException, InterruptedException {
        step(() -> own().contains(key) ? client().delete("/v1/keys/" + key, Step.WAIT) : "");
        say("removed the key " + key);
    }

    private void step(Supplier<String> request) throws IOException, InterruptedException {
        await(() -> {
            try {
                var _ = request.get();
                return "";
            } catch (Failure e) {
                if (e.is("cut")) {
                    return String.valueOf(e.getMessage());
                }
                throw e;
            }
        });
    }

    private String unconfirmed() {
        KeysDocument keys = Json.read(client().get("/v1/keys"), KeysDocument.class);
        CoverageDocument coverage = keys.coverage();
        if (coverage != null && coverage.partial()) {
            return "the count is partial: " + coverage.explanation();
        }
        return Objects.requireNonNullElse(keys.sets(), List.<KeySetDocument>of()).stream()
                .filter(set -> !set.keys().equals(List.of(added)))
                .map(set -> set.example() + (set.agents() > 1 ? " and " + (set.agents() - 1) + " more" : "")
                        + " still with the keys " + KeysCommand.text(set.keys()))
                .collect(Collectors.joining("; "));
    }
}
