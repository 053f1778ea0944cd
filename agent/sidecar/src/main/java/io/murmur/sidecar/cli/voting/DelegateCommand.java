package io.murmur.sidecar.cli.voting;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.PassportRequest;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.voting.epoch.Passport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "delegate",
        description = {
            "Let agents issue passports without a vote, in exchange for join tokens.",
            "Each delegation is written next to its request, and replaces an older one."
        })
final class DelegateCommand extends SigningCommand {
    /** Agents renew before half of the lifetime, and the alert about a passport's end starts a week before it. */
    private static final int PASSPORT_DAYS_MIN = 14;

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "The NAME.request files of the issuers.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--days",
            paramLabel = "N",
            description = "How many days the delegations are valid (default: ${DEFAULT-VALUE}).")
    private int days = Delegation.DAYS_MAX;

    @Option(
            names = "--passport-days",
            paramLabel = "N",
            description = "How many days each passport is valid (default: ${DEFAULT-VALUE}).")
    private int passportDays = 30;

    @Option(
            names = "--principal",
            paramLabel = "NAME",
            description = "The person or team responsible for the enrolled agents. An agent renews only at issuers of"
                    + " its principal (default: as in the previous delegation, or fleet).")
    private @Nullable String principal;

    @Override
    public Integer call() throws IOException {
        validateOptions();
        Authority authority = authority();
        // Read all files first, so that a bad one leaves nothing half done.
        Map<Path, Delegation> delegations = new LinkedHashMap<>();
        Table table = new Table("ISSUER", "ID", "PRINCIPAL", "UNTIL", "DELEGATION");
        for (Path file : files) {
            PassportRequest request = SwarmFile.REQUEST.read(file);
            if (!request.hasValidSignature(new Hasher())) {
                throw new Failure(Failure.NEGATIVE, file + " is forged: the agent with this key did not sign it");
            }
            Path target = file.resolveSibling(
                    file.getFileName().toString().replaceFirst("\\.request(\\.txt)?$", "") + ".delegation");
            Delegation delegation = authority.delegate(
                    request.key(), principal(request, target), Duration.ofDays(days), Duration.ofDays(passportDays));
            delegations.put(target, delegation);
            table.row(
                    Display.line(request.name()),
                    Display.id(request.key()),
                    Display.line(delegation.principal()),
                    Display.time(delegation.untilMillis()),
                    target.toString());
        }
        for (Map.Entry<Path, Delegation> each : delegations.entrySet()) {
            SwarmFile.DELEGATION.replace(each.getKey(), each.getValue());
        }
        table.print(out());
        out().println("next: give each issuer its delegation (security.delegation), and run there: murmur invite");
        return 0;
    }

    private String principal(PassportRequest request, Path target) throws SwarmFileException {
        Delegation previous = Files.exists(target) ? SwarmFile.DELEGATION.read(target) : null;
        if (previous != null && !previous.issuer().equals(request.key())) {
            throw new Failure(
                    Failure.NEGATIVE, target + " is the delegation of another agent and is left unchanged. Move it");
        }
        return principal != null ? principal : previous == null ? "fleet" : previous.principal();
    }

    private void validateOptions() {
        if (days < 1 || days > Delegation.DAYS_MAX) {
            throw usageError("--days must be from 1 to " + Delegation.DAYS_MAX);
        }
        if (passportDays < PASSPORT_DAYS_MIN || passportDays > Delegation.DAYS_MAX) {
            throw usageError("--passport-days must be from " + PASSPORT_DAYS_MIN + " to " + Delegation.DAYS_MAX);
        }
        if (principal != null && principal.getBytes(StandardCharsets.UTF_8).length > Passport.PRINCIPAL_BYTES_MAX) {
            throw usageError("--principal has more than " + Passport.PRINCIPAL_BYTES_MAX + " bytes");
        }
    }
}
