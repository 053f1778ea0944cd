package io.murmur.sidecar.cli.authority;

import io.murmur.config.text.Formats;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.DelegationFile;
import io.murmur.sidecar.trust.authority.PassportRequest;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "delegate",
        description = {
            "Let agents issue passports without a vote, in exchange for join tokens.",
            "Each delegation is written next to its request, and replaces an older one."
        })
public final class CaDelegateCommand extends SigningCommand {
    @Parameters(paramLabel = "FILE", arity = "1..*", description = "The NAME.request files of the issuers.")
    private List<Path> files = new ArrayList<>();

    @Mixin
    private DelegationOptions options = new DelegationOptions();

    @Override
    public Integer call() throws IOException {
        options.validate();
        Authority authority = authority();
        // Read all files first, so that a bad one leaves nothing half done.
        Map<Path, DelegationFile> delegations = new LinkedHashMap<>();
        Table table = new Table("ISSUER", "ID", "PRINCIPAL", "UNTIL", "DELEGATION");
        for (Path file : files) {
            PassportRequest request = readRequest(file);
            Path target = sibling(file, "request", "delegation");
            DelegationFile signed = sign(authority, request, target);
            Delegation delegation = signed.delegation();
            delegations.put(target, signed);
            table.row(
                    Display.line(request.name()),
                    Display.id(request.key()),
                    Display.line(delegation.principal()),
                    Formats.time(delegation.untilMillis()),
                    target.toString());
        }
        for (Map.Entry<Path, DelegationFile> each : delegations.entrySet()) {
            each.getValue().write(each.getKey());
        }
        table.print(out());
        out().println("next, at any one agent: murmur delegate "
                + delegations.keySet().stream().map(Path::toString).collect(Collectors.joining(" ")));
        return 0;
    }

    private DelegationFile sign(Authority authority, PassportRequest request, Path target) throws SwarmFileException {
        if (!Files.exists(target)) {
            return options.sign(authority, request.key(), null, null, false);
        }
        DelegationFile previous = DelegationFile.read(target);
        if (!previous.delegation().issuer().equals(request.key())) {
            throw Failure.negative(target + " is the delegation of another agent and is left unchanged. Move it");
        }
        return options.sign(
                authority, request.key(), previous.delegation().principal(), null, previous.permit() != null);
    }
}
