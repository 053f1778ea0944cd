package io.murmur.sidecar.cli.authority;

import io.murmur.config.text.Formats;
import io.murmur.protocol.identity.Passport;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.PassportRequest;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code murmur ca} that issue and revoke passports. */
public final class PassportCommands {
    /** Outlasts any machine, and keeps the year to four digits. */
    static final int DAYS_MAX = 36_500;

    private PassportCommands() {}

    @Command(
            name = "issue",
            description = "Issue passports. Each is written next to its request, and replaces an older one.")
    public static final class Issue extends SigningCommand {
        @Parameters(
                paramLabel = "FILE",
                arity = "1..*",
                description = "The NAME.request files that agents write at their first start.")
        private List<Path> files = new ArrayList<>();

        @Option(
                names = "--voter",
                negatable = true,
                description = "Whether the agents may vote (default: as in the previous passport, or no).")
        private @Nullable Boolean voter;

        @Option(
                names = "--weight",
                paramLabel = "N",
                description = "The weight of each agent's vote (default: as in the previous passport, or 1).")
        private @Nullable Integer weight;

        @Option(
                names = "--principal",
                paramLabel = "NAME",
                description =
                        "The person or team responsible for the agents (default: as in the previous passport, or the agent's name).")
        private @Nullable String principal;

        @Option(
                names = "--days",
                paramLabel = "N",
                description = "How many days the passports are valid (default: ${DEFAULT-VALUE}).")
        private int days = 30;

        /**
         * A verified request.
         *
         * @param passportFile where its passport is written
         * @param previous the passport in that file, or null
         */
        private record Application(
                PassportRequest request,
                Path passportFile,
                @Nullable Passport previous) {}

        @Override
        public Integer call() throws IOException {
            validateOptions();
            Authority authority = authority();
            // Read all files first, so that a bad one leaves nothing half done.
            List<Application> all = new ArrayList<>();
            for (Path file : files) {
                all.add(read(file));
            }
            Table table = new Table("AGENT", "ID", "PRINCIPAL", "WEIGHT", "UNTIL", "PASSPORT");
            for (Application application : all) {
                PassportRequest request = application.request;
                Passport passport = authority.issue(
                        request, principal(application), weight(application.previous), Duration.ofDays(days));
                SwarmFile.PASSPORT.replace(application.passportFile, passport);
                table.row(
                        Display.line(passport.name()),
                        Display.id(passport.key()),
                        Display.line(passport.principal()),
                        passport.votes() ? Integer.toString(passport.weight()) : "no vote",
                        Formats.time(passport.untilMillis()),
                        application.passportFile.toString());
            }
            table.print(out());
            out().println("next: give each agent its passport (security.passport)"
                    + (Boolean.TRUE.equals(voter)
                            ? "; if these are all the voters: murmur ca found " + passports(all)
                            : ""));
            return 0;
        }

        private String principal(Application application) {
            return principal != null
                    ? principal
                    : application.previous == null ? application.request.name() : application.previous.principal();
        }

        /** A renewed passport keeps the previous weight, unless the options override it. */
        private int weight(@Nullable Passport previous) {
            int last = previous == null ? 0 : previous.weight();
            boolean votes = voter == null ? last > 0 : voter;
            return !votes ? 0 : weight != null ? weight : Math.max(1, last);
        }

        /** Returns one shell pattern for each directory with passports. */
        private static String passports(List<Application> all) {
            return all.stream()
                    .map(application -> application
                            .passportFile
                            .resolveSibling("*.passport")
                            .toString())
                    .distinct()
                    .collect(Collectors.joining(" "));
        }

        private void validateOptions() {
            if (weight != null && !Boolean.TRUE.equals(voter)) {
                throw usageError("--weight is the weight of a vote: add --voter");
            }
            if (weight != null && (weight < 1 || weight > Passport.WEIGHT_MAX)) {
                throw usageError("--weight must be from 1 to " + Passport.WEIGHT_MAX);
            }
            if (days < 1 || days > DAYS_MAX) {
                throw usageError("--days must be from 1 to " + DAYS_MAX);
            }
            if (principal != null && principal.getBytes(StandardCharsets.UTF_8).length > Passport.PRINCIPAL_BYTES_MAX) {
                throw usageError("--principal has more than " + Passport.PRINCIPAL_BYTES_MAX + " bytes");
            }
        }

        private static Application read(Path file) throws SwarmFileException {
            PassportRequest request = readRequest(file);
            Path passportFile = sibling(file, "request", "passport");
            Passport previous = Files.exists(passportFile)
                    ? SwarmFile.CREDENTIAL.read(passportFile).passport()
                    : null;
            if (previous != null && !previous.key().equals(request.key())) {
                throw Failure.negative(passportFile
                        + " is the passport of another agent and is left unchanged. Move it, or rename " + file);
            }
            return new Application(request, passportFile, previous);
        }
    }

    @Command(
            name = "revoke",
            description =
                    "Revoke passports, and all earlier ones of the same agents. Each revocation is written next to its"
                            + " passport.")
    public static final class Revoke extends SigningCommand {

        @Parameters(paramLabel = "FILE", arity = "0..*", description = "Passports of this authority.")
        private List<Path> files = new ArrayList<>();

        @Option(
                names = "--id",
                paramLabel = "ID",
                description = "Revoke all passports of the agent with this id, and write ID.revocation. Repeatable.")
        private List<String> ids = new ArrayList<>();

        @Option(
                names = "--days",
                paramLabel = "N",
                description =
                        "With --id: the most days for which such a passport may still be valid (default: ${DEFAULT-VALUE}).")
        private int days = DAYS_MAX;

        @Option(
                names = "--out",
                paramLabel = "DIR",
                description = "With --id: where to write (default: the current directory).")
        private Path directory = Path.of("");

        @Override
        public Integer call() throws IOException {
            validateOptions();
            Authority authority = authority();
            // Read all files first, so that a bad one leaves nothing half done.
            Map<Path, Passport> passports = new LinkedHashMap<>();
            List<String> issuers = new ArrayList<>();
            for (Path file : files) {
                Credential credential = SwarmFile.CREDENTIAL.read(file);
                // An expired passport can be revoked too, because a voter keeps its vote after expiry.
                if (!authority.hasSigned(credential)) {
                    throw Failure.negative(file + " is not signed by this authority");
                }
                passports.put(revocationFile(file), credential.passport());
                if (isIssuer(file, credential)) {
                    issuers.add(Display.line(credential.passport().name()));
                }
            }
            Table table = new Table("AGENT", "ID", "PRINCIPAL", "REVOCATION");
            for (Map.Entry<Path, Passport> each : passports.entrySet()) {
                Passport passport = each.getValue();
                SwarmFile.REVOCATION.replace(each.getKey(), authority.revoke(passport));
                table.row(
                        Display.line(passport.name()),
                        Display.id(passport.key()),
                        Display.line(passport.principal()),
                        each.getKey().toString());
            }
            List<String> written = new ArrayList<>(
                    passports.keySet().stream().map(Path::toString).toList());
            for (String id : ids) {
                Path file = directory.resolve(id + ".revocation");
                SwarmFile.REVOCATION.replace(
                        file, authority.revoke(HexFormat.fromHexDigitsToLong(id), Duration.ofDays(days)));
                table.row("-", id, "-", file.toString());
                written.add(file.toString());
            }
            table.print(out());
            issuers.forEach(
                    name -> out().println(
                                    "warning: " + name
                                            + " is an issuer. Publishing its revocation cuts off every agent whose passport it issued or renewed"));
            out().println("next, at any one agent: murmur revoke " + String.join(" ", written));
            return 0;
        }

        private void validateOptions() {
            if (files.isEmpty() && ids.isEmpty()) {
                throw usageError("specify a passport's FILE, or an agent's --id");
            }
            if (ids.stream().anyMatch(id -> GatherParameters.id(id).isEmpty())) {
                throw usageError("--id takes 16 hexadecimal digits, as `murmur members` shows them");
            }
            if (days < 1 || days > DAYS_MAX) {
                throw usageError("--days must be from 1 to " + DAYS_MAX);
            }
        }

        /** An issuer has issued its own passport, or `murmur ca delegate` has left its delegation next to it. */
        private static boolean isIssuer(Path file, Credential credential) {
            return credential.issuers().contains(credential.passport().key())
                    || Files.exists(sibling(file, "passport", "delegation"));
        }

        /** Returns the path of a passport's revocation. */
        public static Path revocationFile(Path passport) {
            return sibling(passport, "passport", "revocation");
        }
    }
}
