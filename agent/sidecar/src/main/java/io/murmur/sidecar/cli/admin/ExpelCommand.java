package io.murmur.sidecar.cli.admin;

import io.murmur.sidecar.cli.authority.RevokeCommand;
import io.murmur.sidecar.cli.authority.SigningCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.enrol.Admissions;
import io.murmur.sidecar.cli.enrol.Enrolments;
import io.murmur.sidecar.cli.enrol.Expulsion;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentDocument;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "expel",
        description = {
            "Shut a machine out for good.",
            "Revokes the member, deletes its join token, revokes every other lasting agent of that token that is not live, and replaces the swarm's key. Run it at an issuer, and again after an interruption. Exits with 1 if the machine may have a way back."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur expel ben --dry-run", "  murmur expel ben --key authority.key"})
public final class ExpelCommand extends RotatingCommand {
    /** Outlasts a passport from an issuer, and the time in which it can be renewed. */
    private static final Duration SPARE_LIFETIME = Duration.ofDays(400);

    @Parameters(
            paramLabel = "MEMBER",
            arity = "1..*",
            description = "A name or id from `murmur members` or `murmur invite enrolled`.")
    private List<String> members = new ArrayList<>();

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "The authority's secret key, which is not sent (default: ./" + SigningCommand.KEY_FILE + ").")
    private Path key = Path.of(SigningCommand.KEY_FILE);

    @Option(
            names = "--join-token",
            paramLabel = "ID",
            description = "Another join token that the machine has. Repeatable.")
    private List<String> moreTokens = new ArrayList<>();

    @Option(
            names = "--keep",
            paramLabel = "ID",
            description = "An agent that is not live, and that you trust: it is not revoked. Repeatable.")
    private List<String> trusted = new ArrayList<>();

    @Option(names = "--dry-run", description = "Print what would be revoked and deleted, and change nothing.")
    private boolean dryRun;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Duration pause = grace();
        if (dryRun && json()) {
            throw Failure.misuse("--dry-run prints no JSON: use `murmur invite enrolled --json`");
        }
        Expulsion plan = plan(moreTokens.stream().map(Enrolments::tokenId).toList());
        for (String id : plan.ids()) {
            revoke(id, "agent " + id, RevokeCommand.lifetime(plan.isEphemeral(id)));
        }
        plan.tokens().forEach(this::delete);
        Admissions now = Enrolments.read(client(), "", _ -> {});
        var _ = revokeSpares(plan.addSpares(now));
        if (dryRun) {
            say("would replace the swarm's key");
        } else {
            // Another issuer may have redeemed a token before the deletion reached it.
            do {
                await(() -> stillLive(plan.ids()));
                rotate(key, pause);
                Enrolments.awaitLogs(client(), this::warn);
                now = Enrolments.read(client(), "", _ -> {});
            } while (revokeSpares(plan.addSpares(now)));
        }
        if (!plan.staying(now).isEmpty()) {
            warn("these agents of the same token stay, so expel any that you do not know: "
                    + Enrolments.names(plan.staying(now)));
        }
        if (plan.ids().stream().anyMatch(plan::isEphemeral)) {
            warn("the token's other ephemeral members end within an hour; new jobs need `murmur invite --ephemeral`");
        }
        if (!plan.doubt().isEmpty()) {
            throw Failure.negative("the machine may have a way back, because " + plan.doubt());
        }
        return 0;
    }

    /** Waits for the other issuers' logs, unless that would only delay the revocation. */
    private Expulsion plan(List<String> tokens) throws InterruptedException {
        Admissions known = readWhole();
        try {
            Expulsion plan = new Expulsion(known, members, tokens, trusted);
            if (!dryRun && plan.doubt().isEmpty()) {
                return plan;
            }
        } catch (Failure e) {
            // the agent may be in the next batch
        }
        Enrolments.awaitLogs(client(), this::warn);
        return new Expulsion(readWhole(), members, tokens, trusted);
    }

    private Admissions readWhole() {
        Admissions known = Enrolments.read(client(), "", coverage -> {
            if (coverage != null && coverage.partial()) {
                throw Failure.negative("cannot tell which agents are live: " + coverage.explanation()
                        + ". Use `murmur revoke` and `murmur invite delete` for now, and repeat this command"
                        + " once `murmur doctor` finds no lost group");
            }
        });
        String self = self();
        if (known.listed().issuers().stream().noneMatch(issuer -> issuer.id().equals(self))) {
            throw Failure.negative("this agent is not an issuer; `murmur delegate --list` names them");
        }
        return known;
    }

    /** Returns whether there are any. */
    private boolean revokeSpares(List<EnrolmentDocument> spares) throws IOException, InterruptedException {
        for (EnrolmentDocument spare : spares) {
            revoke(spare.agentId(), "the absent agent " + Enrolments.names(List.of(spare)), SPARE_LIFETIME);
        }
        return !spares.isEmpty();
    }

    private void revoke(String id, String label, Duration lifetime) throws IOException, InterruptedException {
        if (!dryRun) {
            byte[] revocation = RevokeCommand.sign(SigningCommand.authority(key), id, lifetime);
            await(() -> {
                var _ = client().post("/v1/revocations", revocation);
                return "";
            });
        }
        say((dryRun ? "would revoke " : "revoked ") + label);
    }

    private void delete(String token) {
        try {
            if (!dryRun) {
                var _ = client().delete("/v1/join-tokens/" + token, Map.of());
            }
            say((dryRun ? "would delete" : "deleted") + " the join token " + token);
        } catch (Failure e) {
            if (!e.is("not-found")) {
                throw e;
            }
            say("the join token " + token + " is unknown, or deleted already");
        }
    }

    /** A revoked agent that a peer still talks to would receive the new key. */
    private String stillLive(Set<String> revoked) {
        return Enrolments.members(client(), Enrolments.LIVE, _ -> {}).live().stream()
                .filter(revoked::contains)
                .findAny()
                .map(id -> "agent " + id + " is still a member")
                .orElse("");
    }
}
