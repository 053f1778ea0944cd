package io.murmur.sidecar.cli.admin;

import io.murmur.config.text.TextFile;
import io.murmur.disk.DurableFiles;
import io.murmur.disk.Readers;
import io.murmur.sidecar.cli.base.CliCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.OutputFile;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.sidecar.trust.access.Caller;
import io.murmur.sidecar.trust.access.Team;
import io.murmur.sidecar.trust.access.Tokens;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "token",
        description = {
            "Create an API token.",
            "Prints the token once, and appends its hash to the tokens file. Agents that use this file as api.tokens accept the token within seconds."
        },
        footerHeading = "%nExamples:%n",
        footer = "  murmur token billing write --file murmur.tokens > billing.token")
public final class TokenCommand extends CliCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The token's owner, such as ada or billing.")
    private String name = "";

    @Parameters(index = "1", paramLabel = "ROLE", description = "The token's role: read, write or admin.")
    private String role = "";

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "The tokens file (default: murmur.tokens in the current directory).")
    private Path file = Path.of("murmur.tokens");

    @Option(
            names = "--serve",
            paramLabel = "SERVICE",
            description =
                    "Limit a write token: it may serve this service. Repeatable. A limited token writes nothing else.")
    private List<String> serves = new ArrayList<>();

    @Option(
            names = "--call",
            paramLabel = "SERVICE",
            description = "Limit a write token: it may call this service. Repeatable.")
    private List<String> calls = new ArrayList<>();

    @Option(
            names = "--team",
            paramLabel = "NAME",
            description =
                    "Confine the token to a team's own names. --serve and --call then name services outside the team.")
    private @Nullable String team;

    @Option(
            names = "--quota",
            paramLabel = "SIZE",
            description = "The team's quota, unless `murmur invite --team` has set one (default: 4MiB).")
    private @Nullable String quota;

    @Override
    public Integer call() {
        if (!Tokens.isValidName(name)) {
            throw Failure.misuse("NAME must be at most 64 letters, digits or any of . _ @ -");
        }
        Caller caller = inTeam(new Caller(name, role(), Set.copyOf(serves), Set.copyOf(calls)));
        if (!Tokens.hasValidLimits(caller)) {
            throw Failure.misuse(
                    "--serve and --call need the role write, and each one name of lower-case letters, digits and dashes");
        }
        String token = Tokens.generate(new SecureRandom());
        add((Tokens.line(name, role(), token) + " " + caller.limits()).strip());
        warn("save this token, it will not be shown again; its hash is in " + file);
        out().println(token);
        return 0;
    }

    private Caller inTeam(Caller caller) {
        if (team == null) {
            if (quota != null) {
                throw Failure.misuse("--quota needs --team");
            }
            return caller;
        }
        try {
            Caller member = caller.inTeam(team, quota == null ? 0 : Team.parseQuota(quota));
            if (!Tokens.hasValidTeam(member)) {
                throw Failure.misuse("--team needs the role read or write, and " + Team.NAME_RULE);
            }
            return member;
        } catch (IllegalArgumentException e) {
            throw Failure.misuse("--quota: " + e.getMessage());
        }
    }

    private AccessRole role() {
        try {
            return AccessRole.parse(role);
        } catch (IllegalArgumentException e) {
            throw Failure.misuse("ROLE must be read, write or admin, not " + role);
        }
    }

    /** Appends a line, after checking that the file is a valid tokens file. */
    private void add(String line) {
        try {
            if (Files.notExists(file)) {
                // Whatever the umask, because agents reject a file that others can write.
                DurableFiles.create(file, new byte[0], Readers.GROUP);
            }
            var _ = Tokens.read(file);
            byte[] content = TextFile.bytes(file);
            String before = TextFile.decode(content);
            String separator = before.isEmpty() || before.endsWith("\n") ? "" : "\n";
            Files.writeString(file, separator + line + "\n", TextFile.charset(content), StandardOpenOption.APPEND);
            DurableFiles.sync(file);
        } catch (FileSystemException e) {
            throw Failure.misuse("cannot write " + file + ": " + OutputFile.reason(e));
        } catch (IOException e) {
            throw Failure.misuse(String.valueOf(e.getMessage()));
        }
    }
}
