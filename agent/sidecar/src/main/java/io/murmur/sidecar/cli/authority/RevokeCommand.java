package io.murmur.sidecar.cli.authority;

import io.murmur.protocol.identity.Revocation;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.enrol.Admissions;
import io.murmur.sidecar.cli.enrol.Enrolments;
import io.murmur.sidecar.feature.admission.AdmissionDocuments.RevocationDocument;
import io.murmur.sidecar.feature.admission.Revocations;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.SwarmFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "revoke",
        description = {
            "Publish revocations to the swarm, through any one agent.",
            "The machine keeps its join token and the swarm's key. `murmur expel` ends those too."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur revoke ada.revocation", "  murmur revoke --member ada --key authority.key"})
public final class RevokeCommand extends ApiCommand {
    @Parameters(paramLabel = "FILE", arity = "0..*", description = "The output of `murmur ca revoke`.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--member",
            paramLabel = "MEMBER",
            description = "Revoke all passports of the member or enrolled agent with this name or id. Repeatable.")
    private List<String> members = new ArrayList<>();

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "With --member: the authority's secret key, which is not sent (default: ./"
                    + SigningCommand.KEY_FILE + ").")
    private Path key = Path.of(SigningCommand.KEY_FILE);

    @Option(
            names = "--force",
            description = "Revoke an issuer too, which ends every passport that it issued or renewed.")
    private boolean force;

    @Override
    public Integer call() throws IOException {
        if (files.isEmpty() && members.isEmpty()) {
            throw Failure.misuse("specify a revocation's FILE, or a --member");
        }
        // Prepare all first, so that a mistyped name leaves nothing half done.
        List<byte[]> all =
                new ArrayList<>(files.stream().map(ApiCommand::content).toList());
        for (String member : members) {
            Authority authority = SigningCommand.authority(key);
            Admissions known = Enrolments.read(client(), Enrolments.only(member), this::warnIfPartial);
            String id = known.find(member, ". `murmur ca revoke --id` revokes an agent that is not a member");
            all.add(sign(authority, id, lifetime(known.isEphemeral(id))));
        }
        for (byte[] revocation : all) {
            show(
                    client().post("/v1/revocations" + (force ? "?force=true" : ""), revocation),
                    RevocationDocument.class,
                    (revoked, out) -> out.println("the passport of agent " + revoked.agentId() + " is revoked"
                            + (revoked.renewed()
                                    ? ". It has a later one, which is still valid: revoke that too"
                                    : "")));
        }
        return 0;
    }

    /** Returns how long the passports of a member can last. */
    public static Duration lifetime(boolean ephemeral) {
        return ephemeral ? Revocations.EPHEMERAL : Duration.ofDays(PassportCommands.DAYS_MAX);
    }

    /** Returns the file that revokes all passports of an agent. */
    public static byte[] sign(Authority authority, String id, Duration lifetime) {
        Revocation signed = authority.revoke(HexFormat.fromHexDigitsToLong(id), lifetime);
        return SwarmFile.REVOCATION.text(signed).getBytes(StandardCharsets.UTF_8);
    }
}
