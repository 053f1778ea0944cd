package io.murmur.sidecar.cli.admin;

import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.enrol.Enrolments;
import io.murmur.sidecar.cli.voting.Members;
import io.murmur.sidecar.cli.voting.RevokeCommand;
import io.murmur.sidecar.cli.voting.SigningCommand;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.IssuerDocument;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.IssuersDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentsDocument;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "expel",
        description = {
            "Shut a machine out for good.",
            "Revokes the member, deletes its join token, revokes every other agent of that token that is not live, and replaces the swarm's key. Run it at an issuer, and again after an interruption. Exits with 1 if the machine may have a way back."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur expel ben --dry-run", "  murmur expel ben --key authority.key"})
public final class ExpelCommand extends RotatingCommand {
    /** More would use up much of the agents' room for revocations. */
    private static final int SPARES_MAX = 1_000;

    @Parameters(
            paramLabel = "MEMBER",
            arity = "1..*",
            description = "A member's name or id, or an id from `murmur invite enrolled`.")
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

    private final Set<String> tokens = new TreeSet<>();
    private final Set<String> kept = new HashSet<>();
    private final Set<String> revoked = new HashSet<>();

    /** Why the machine may still have a token or an identity; empty if it has none. */
    private String doubt = "";

    @Override
    public Integer call() throws IOException, InterruptedException {
        Duration pause = grace();
        if (dryRun && json()) {
            throw new Failure(Failure.MISUSE, "--dry-run prints no JSON: use `murmur invite enrolled --json`");
        }
        moreTokens.forEach(id -> tokens.add(Enrolments.tokenId(id)));
        List<EnrolmentDocument> enrolled = enrolments();
        List<String> ids = members.stream().map(member -> id(member, enrolled)).toList();
        plan(ids, enrolled);
        for (String id : ids) {
            revoke(id, "agent " + id);
        }
        tokens.forEach(this::delete);
        var _ = revokeSpares(Enrolments.read(client()));
        if (dryRun) {
            say("would replace the swarm's key");
        } else {
            // Another issuer may have redeemed a token before the deletion reached it.
            do {
                await(this::stillLive);
                rotate(key, pause);
            } while (revokeSpares(Enrolments.readAll(client(), this::warn)));
        }
        List<EnrolmentDocument> staying = ofTokens(Enrolments.read(client()).enrolments())
                .filter(each -> kept.contains(each.agentId()))
                .toList();
        if (!staying.isEmpty()) {
            warn("these agents of the same token stay, so expel any that you do not know: "
                    + Enrolments.names(staying));
        }
        if (!doubt.isEmpty()) {
            throw new Failure(
                    Failure.NEGATIVE,
                    "the machine may have a way back, because " + doubt
                            + ": run `murmur ca rotate`, which ends all tokens and absent agents, and then `murmur keys rotate`");
        }
        for (IssuerDocument issuer : issuers()) {
            if (!issuer.live()) {
                throw new Failure(
                        Failure.NEGATIVE,
                        "the machine may have a way back, because the issuer " + issuer.id()
                                + " is not live, and may still redeem its token: revoke that issuer or wait for it, and run this command again");
            }
        }
        return 0;
    }

    /** Waits for the other issuers, unless that would only delay the revocation. */
    private List<EnrolmentDocument> enrolments() throws InterruptedException {
        List<EnrolmentDocument> known = Enrolments.read(client()).enrolments();
        boolean suffices;
        try {
            suffices = !dryRun
                    && Stream.concat(members.stream().map(member -> id(member, known)), trusted.stream())
                            .allMatch(id -> known.stream()
                                    .anyMatch(each -> each.agentId().equals(id)));
        } catch (Failure unknownMember) {
            suffices = false;
        }
        return suffices ? known : Enrolments.readAll(client(), this::warn).enrolments();
    }

    private List<IssuerDocument> issuers() {
        return Json.read(client().get("/v1/issuers"), IssuersDocument.class).issuers();
    }

    private String id(String member, List<EnrolmentDocument> enrolled) {
        return enrolled.stream()
                .map(EnrolmentDocument::agentId)
                .filter(member::equalsIgnoreCase)
                .findAny()
                .orElseGet(() -> Encodings.hex(Members.find(
                        client(), member, this::warnIfPartial, ", or use an id from `murmur invite enrolled`")));
    }

    /** Finds the tokens and the agents that stay, before anything changes. */
    private void plan(List<String> ids, List<EnrolmentDocument> enrolled) {
        issuers().forEach(issuer -> kept.add(issuer.id()));
        for (String id : ids) {
            if (kept.contains(id)) {
                throw new Failure(
                        Failure.NEGATIVE,
                        "agent " + id
                                + " is an issuer, whose agents would be cut off: first run `murmur revoke --force --member "
                                + id + "`");
            }
            List<String> used = enrolled.stream()
                    .filter(each -> each.agentId().equals(id))
                    .map(EnrolmentDocument::tokenId)
                    .toList();
            tokens.addAll(used);
            if (used.isEmpty()) {
                doubt = "no issuer of this principal has logged the enrolment of " + id;
            }
        }
        for (String id : trusted) {
            if (enrolled.stream().noneMatch(each -> each.agentId().equals(id))) {
                throw new Failure(Failure.MISUSE, "--keep: `murmur invite enrolled` lists no id " + id);
            }
            kept.add(id);
        }
        kept.addAll(Enrolments.live(client(), coverage -> {
            if (coverage != null && coverage.partial()) {
                throw new Failure(
                        Failure.NEGATIVE,
                        "cannot tell which agents are live, so use `murmur revoke` for now: " + coverage.explanation());
            }
        }));
    }

    private Stream<EnrolmentDocument> ofTokens(List<EnrolmentDocument> enrolled) {
        return enrolled.stream()
                .filter(each ->
                        tokens.contains(each.tokenId()) && !each.revoked() && !revoked.contains(each.agentId()));
    }

    /** Returns whether it has revoked any. */
    private boolean revokeSpares(EnrolmentsDocument log) throws IOException, InterruptedException {
        List<EnrolmentDocument> spares = ofTokens(log.enrolments())
                .filter(each -> !kept.contains(each.agentId()))
                .toList();
        if (log.truncated()) {
            doubt = "an issuer's log of enrolments is full";
        }
        if (revoked.size() + spares.size() > SPARES_MAX) {
            doubt = "its token has " + spares.size() + " absent agents, too many to revoke";
            return false;
        }
        for (EnrolmentDocument spare : spares) {
            revoke(spare.agentId(), "the absent agent " + Enrolments.names(List.of(spare)));
        }
        return !spares.isEmpty();
    }

    private void revoke(String id, String label) throws IOException, InterruptedException {
        if (!dryRun) {
            byte[] revocation = RevokeCommand.sign(SigningCommand.authority(key), HexFormat.fromHexDigitsToLong(id));
            await(() -> {
                var _ = client().post("/v1/revocations", revocation);
                return "";
            });
        }
        revoked.add(id);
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
    private String stillLive() {
        return Enrolments.live(client(), _ -> {}).stream()
                .filter(revoked::contains)
                .findAny()
                .map(id -> "agent " + id + " is still a member")
                .orElse("");
    }
}
