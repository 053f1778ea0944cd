package io.murmur.sidecar.cli.voting;

import io.murmur.hierarchical.voting.epoch.Passport;
import io.murmur.sidecar.authority.Authority;
import io.murmur.sidecar.authority.SwarmFile;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Shown;
import io.murmur.sidecar.cli.base.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "revoke",
        description = "Revoke passports, and all earlier ones of the same agents. Each revocation is written next to its"
                + " passport.")
final class CaRevokeCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "Passports of this authority.")
    private List<Path> files = new ArrayList<>();

    @Mixin
    private AuthorityKeyFile key = new AuthorityKeyFile();

    @Override
    public Integer call() throws IOException {
        Authority authority = key.authority();
        // Read all files first, so that a bad one leaves nothing half done.
        Map<Path, Passport> passports = new LinkedHashMap<>();
        for (Path file : files) {
            Passport passport = SwarmFile.PASSPORT.read(file);
            // An expired passport can be revoked too, because a voter keeps its vote after expiry.
            if (authority.flaw(passport) == Passport.Flaw.FOREIGN) {
                throw new Failure(Failure.NO, file + " is not signed by this authority");
            }
            passports.put(revocationFile(file), passport);
        }
        Table table = new Table("AGENT", "ID", "PRINCIPAL", "REVOCATION");
        for (Map.Entry<Path, Passport> each : passports.entrySet()) {
            Passport passport = each.getValue();
            SwarmFile.REVOCATION.replace(each.getKey(), authority.revoke(passport));
            table.row(
                    Shown.line(passport.name()),
                    Shown.id(passport.key()),
                    Shown.line(passport.principal()),
                    each.getKey().toString());
        }
        table.print(spec.commandLine().getOut());
        spec.commandLine()
                .getOut()
                .println("next, at any one agent: murmur revoke "
                        + passports.keySet().stream().map(Path::toString).collect(Collectors.joining(" ")));
        return 0;
    }

    /** Returns the path of a passport's revocation. */
    static Path revocationFile(Path passport) {
        return passport.resolveSibling(
                passport.getFileName().toString().replaceFirst("\\.passport(\\.txt)?$", "") + ".revocation");
    }
}
