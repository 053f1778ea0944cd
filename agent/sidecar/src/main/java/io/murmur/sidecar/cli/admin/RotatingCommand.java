package io.murmur.sidecar.cli.admin;

import io.murmur.hierarchical.keys.KeyStep;
import io.murmur.hierarchical.keys.KeyTally;
import io.murmur.hierarchical.keys.Rotation;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.admin.KeysCommand.Step;
import io.murmur.sidecar.cli.authority.SigningCommand;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.StepTimeout;
import io.murmur.sidecar.cli.enrol.Admissions;
import io.murmur.sidecar.cli.enrol.Enrolments;
import io.murmur.sidecar.feature.admin.HealthDocuments.VersionDocument;
import io.murmur.sidecar.feature.admin.OperationDocuments.KeySetDocument;
import io.murmur.sidecar.feature.admin.OperationDocuments.KeysDocument;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that replaces the swarm's keys: it requests the steps of a {@link Rotation} from its agent. */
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

    private final Rotation rotation = new Rotation();
    private boolean finished;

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
        while (!finished) {
            await(() -> advance(pause));
        }
        String added = Keyring.formatId(rotation.key());
        show(client().get("/v1/keys"), KeysDocument.class, (keys, out) -> {
            out.println("all live agents have only the key " + added);
            Step.reportDead(keys, held -> held.equals(List.of(added)), out);
        });
        Admissions issuers = Enrolments.issuers(client());
        if (issuers.listed().deliverKey() && issuers.admitting().isEmpty()) {
            warn("no live issuer has the new key, so absent agents cannot fetch it, and absent issuers return with the"
                    + " old one. Run `murmur delegate --member self --key authority.key` here");
        }
    }

    private void permit(Path file) throws IOException {
        Authority authority = SigningCommand.authority(file);
        String permit = SwarmFile.KEY_PERMIT.text(authority.permit(HexFormat.fromHexDigitsToLong(self()), PERMIT));
        var _ = client().post("/v1/key-permits", permit.getBytes(StandardCharsets.UTF_8));
    }

    String self() {
        return client().get("/v1/version", VersionDocument.class).agentId();
    }

    /** Attempts the next step. Returns what it waits for, or the empty string. */
    private String advance(Duration pause) throws InterruptedException {
        List<Integer> own = own(keys("/v1/keys?group=true"));
        if (rotation.isSuperseded(own)) {
            throw Failure.negative("another change of keys has replaced the key " + Keyring.formatId(rotation.key())
                    + ", or the agent could not save it. Unless `murmur keys` shows one new key everywhere,"
                    + " run this command again");
        }
        KeyStep step = rotation.next(own);
        String refusal = step == null ? "" : request(step);
        if (step != null && refusal.isEmpty()) {
            say(report(step));
            Thread.sleep(step.kind() == KeyStep.Kind.USE ? pause : Duration.ZERO);
            return "";
        }
        KeysDocument keys = keys("/v1/keys");
        finished = step == null && rotation.isFinished(tally(keys));
        KeyStep repair = Rotation.repair(own(keys), tally(keys));
        if (repair != null && !rotation.isSuperseded(own(keys))) {
            var _ = request(repair);
        }
        return finished || step != null ? refusal : unconfirmed(keys);
    }

    private String report(KeyStep step) {
        return switch (step.kind()) {
            case ADD, SHARE -> "added the key " + Keyring.formatId(rotation.key());
            case USE -> "switched to the key " + Keyring.formatId(step.key());
            case REMOVE -> "removed the key " + Keyring.formatId(step.key());
        };
    }

    /** Returns why the agent refuses a step for now, or the empty string. */
    private String request(KeyStep step) {
        String path = "/v1/keys/" + Keyring.formatId(step.key());
        try {
            String response = switch (step.kind()) {
                case ADD -> client().post("/v1/keys", new byte[0], Step.WAIT);
                case SHARE -> client().put(path, new byte[0], Step.WAIT);
                case USE -> client().put(path + "/use", new byte[0], Step.WAIT);
                case REMOVE -> client().delete(path, Step.WAIT);
            };
            String key = String.valueOf(Json.read(response, KeysDocument.class).key());
            rotation.onAccepted(new KeyStep(step.kind(), HexFormat.fromHexDigits(key)));
            return "";
        } catch (Failure e) {
            if (e.is("cut") || e.is("not-found")) { // a concurrent change may have removed the key
                return String.valueOf(e.getMessage());
            }
            throw e;
        }
    }

    private KeysDocument keys(String path) {
        return client().get(path, KeysDocument.class);
    }

    private static List<Integer> own(KeysDocument keys) {
        return ring(keys.agents().getFirst().keys());
    }

    private static List<Integer> ring(List<String> keys) {
        return keys.stream().map(HexFormat::fromHexDigits).toList();
    }

    private static Stream<KeySetDocument> sets(KeysDocument keys) {
        return keys.sets() == null ? Stream.empty() : keys.sets().stream();
    }

    private static KeyTally tally(KeysDocument keys) {
        CoverageDocument coverage = keys.coverage();
        return new KeyTally(
                sets(keys).map(set -> ring(set.keys())).toList(),
                coverage != null && coverage.partial() ? KeyTally.Extent.PARTIAL : KeyTally.Extent.WHOLE);
    }

    private String unconfirmed(KeysDocument keys) {
        CoverageDocument coverage = keys.coverage();
        if (coverage != null && coverage.partial()) {
            return "the count is partial: " + coverage.explanation();
        }
        return sets(keys)
                .filter(set -> !ring(set.keys()).equals(List.of(rotation.key())))
                .map(set -> set.example() + (set.agents() > 1 ? " and " + (set.agents() - 1) + " more" : "")
                        + " still with the keys " + KeysCommand.text(set.keys()))
                .collect(Collectors.joining("; "));
    }
}
