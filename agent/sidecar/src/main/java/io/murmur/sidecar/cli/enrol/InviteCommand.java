package io.murmur.sidecar.cli.enrol;

import io.murmur.config.text.Formats;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.MissingOption;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.feature.enrol.JoinException;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentsDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.JoinTokenDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.JoinTokensDocument;
import io.murmur.sidecar.feature.enrol.TokenTerms;
import java.io.Console;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "invite",
        description = {
            "Create a join token, which new agents exchange for passports.",
            "Run it at an issuer; `murmur delegate --list` names them. Prints the token once. It works at every issuer."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  murmur invite",
            "  (umask 077; murmur invite --uses 500 --ttl 2h > join.token)",
            "  murmur invite --ephemeral",
            "  murmur invite --team research --quota 8MiB --call llm",
            "  murmur invite list"
        },
        subcommands = {InviteCommand.ListTokens.class, InviteCommand.Enrolled.class, InviteCommand.Delete.class})
public final class InviteCommand extends ApiCommand {
    private static final String PATH = "/v1/join-tokens";

    @Option(
            names = "--uses",
            paramLabel = "N",
            description = "How many agents it may enrol, or unlimited (default: 1).")
    private @Nullable String uses;

    @Option(
            names = "--ttl",
            paramLabel = "DURATION",
            description = "How long it is valid, or never to end (default: 1d).")
    private @Nullable String ttl;

    @Option(
            names = "--ephemeral",
            description = "For trusted jobs, which never return: their passports last an hour, and are renewed"
                    + " only with the token. The defaults become --uses unlimited --ttl never.")
    private boolean ephemeral;

    @Option(
            names = "--address",
            paramLabel = "HOST[:PORT]",
            description =
                    "Where new agents reach the issuer's gossip port (default: its advertised address), or a team's jobs the gateways.")
    private @Nullable String address;

    @Option(
            names = "--team",
            paramLabel = "NAME",
            description =
                    "For jobs that you do not trust: they become no members, and see only this team's names. The token has unlimited uses, and by default no end.")
    private @Nullable String team;

    @Option(
            names = "--quota",
            paramLabel = "SIZE",
            description =
                    "What the team may store in gossip, and again in the ledger (default: its present quota, or 4MiB).")
    private @Nullable String quota;

    @Option(
            names = "--call",
            paramLabel = "SERVICE",
            description = "A service outside the team that it may call. Repeatable.")
    private List<String> calls = new ArrayList<>();

    @Option(
            names = "--serve",
            paramLabel = "SERVICE",
            description = "A service outside the team that it may serve and call. Repeatable.")
    private List<String> serves = new ArrayList<>();

    @Option(
            names = "--force",
            description = "Create the team although names already have its prefixes, and give it those.")
    private boolean force;

    @Override
    public Integer call() throws JoinException {
        JoinTokenDocument token = show(
                client().post(
                                (team == null ? forMembers() : forTeam(team))
                                        + Client.parameter("ttl", ttl)
                                        + Client.parameter("address", address),
                                new byte[0]),
                JoinTokenDocument.class,
                (created, out) -> out.println(created.token()));
        if ((token.deliversKeys() || team != null) && !json()) {
            // Where the token goes to a file or a script, standard error may go to a log.
            out().flush();
            warn(JoinToken.parse(String.valueOf(token.token())).describeSeeds());
            String join = "murmur join " + (isAtTerminal() ? token.token() : "TOKEN");
            warn(
                    ephemeral || team != null
                            ? "in each job, run: " + join + " -- COMMAND"
                            : "on each new machine, run: " + join);
        }
        Enrolments.issuers(client()).relayed().forEach(this::warn);
        return 0;
    }

    private String forTeam(String name) {
        if (uses != null || ephemeral) {
            throw Failure.misuse("--team cannot go with --uses or --ephemeral");
        }
        return "/v1/teams/" + Client.escaped(name) + "/tokens?force=" + force + Client.parameter("quota", quota)
                + Client.repeated("call", calls) + Client.repeated("serve", serves);
    }

    private String forMembers() {
        if (quota != null || force || !calls.isEmpty() || !serves.isEmpty()) {
            throw Failure.misuse("--quota, --call, --serve and --force need --team");
        }
        if (uses != null && !uses.matches("unlimited|[-+]?\\d+")) {
            throw Failure.misuse("--uses must be a number, or unlimited");
        }
        return PATH + "?uses=" + Client.escaped(Objects.requireNonNullElse(uses, ephemeral ? "unlimited" : "1"))
                + (ephemeral ? "&ephemeral=true" : "");
    }

    @SuppressWarnings("SystemConsoleNull") // JDK 25 returns null again if the output is redirected
    private static boolean isAtTerminal() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }

    @Command(name = "list", description = "List the join tokens of all issuers, without their secrets.")
    static final class ListTokens extends ApiCommand {
        @Override
        public Integer call() {
            show(client().get(PATH), JoinTokensDocument.class, (all, out) -> {
                Table table = new Table("ID", "USED", "USES", "UNTIL", "MEMBERS");
                for (JoinTokenDocument token : all.tokens()) {
                    boolean limited = token.uses() != TokenTerms.UNLIMITED;
                    table.row(
                            token.id(),
                            limited ? Integer.toString(token.used()) : "-",
                            limited ? Integer.toString(token.uses()) : "unlimited",
                            token.untilMillis() == JoinTokenDocuments.NEVER
                                    ? "never"
                                    : Formats.time(token.untilMillis()),
                            token.team() != null
                                    ? "team " + token.team()
                                    : token.ephemeral() == null ? "lasting" : "ephemeral");
                }
                table.print(out);
                Enrolments.warnIfPending(all.pendingMillis(), this::warn);
            });
            return 0;
        }
    }

    @Command(
            name = "delete",
            description =
                    "Delete a join token at all issuers. The agents that it has enrolled keep their passports, which for an ephemeral token last an hour. The jobs of a team's token are stopped.")
    static final class Delete extends ApiCommand {
        @Parameters(paramLabel = "ID", description = "The token's id, as `murmur invite list` shows it.")
        private String id = "";

        @Mixin
        private MissingOption missing = new MissingOption();

        @Override
        public Integer call() {
            String token = Enrolments.tokenId(id);
            return missing.run(this, () -> {
                show(
                        client().delete(PATH + "/" + token, Map.of()),
                        JoinTokenDocument.class,
                        (deleted, out) -> out.println("join token " + deleted.id() + " is deleted"));
                warnOfAbsent(token);
            });
        }

        private void warnOfAbsent(String token) {
            try {
                Admissions known = Enrolments.read(client(), Enrolments.LIVE, _ -> {});
                Set<String> live = known.live();
                Enrolments.warnIfPending(json() ? null : known.log().pendingMillis(), this::warn);
                List<EnrolmentDocument> absent = known.enrolledBy(Set.of(token), agent -> !live.contains(agent));
                if (!absent.isEmpty() && !json()) {
                    warn("it enrolled agents that are absent, and can return until `murmur expel` shuts them out: "
                            + Enrolments.names(absent));
                }
            } catch (Failure e) {
                // the token is deleted all the same, also at a release that lists no enrolments
            }
        }
    }

    @Command(
            name = "enrolled",
            description = "List the agents that join tokens have enrolled, also those that never started.")
    static final class Enrolled extends ApiCommand {
        @Parameters(
                paramLabel = "ID",
                arity = "0..1",
                description = "The id of a token, which may be deleted (default: all).")
        private @Nullable String id;

        @Override
        public Integer call() {
            String token = id == null ? null : Enrolments.tokenId(id);
            EnrolmentsDocument all = Enrolments.log(client());
            List<EnrolmentDocument> chosen = all.enrolments().stream()
                    .filter(each -> token == null || each.tokenId().equals(token))
                    .toList();
            if (json()) {
                out().println(Json.text(new EnrolmentsDocument(
                        chosen, all.truncated(), all.incompleteTokenIds(), all.pendingMillis(), all.issuers())));
                return 0;
            }
            Set<String> live = Enrolments.members(client(), Enrolments.LIVE, this::warnIfPartial)
                    .live();
            Table table = new Table("NAME", "ID", "STATUS", "FROM", "TOKEN", "ENROLLED");
            for (EnrolmentDocument each : chosen) {
                String status = each.revoked() ? "revoked" : live.contains(each.agentId()) ? "live" : "absent";
                table.row(
                        Display.line(each.agentName()),
                        each.agentId(),
                        status,
                        each.address(),
                        each.tokenId(),
                        Formats.time(each.atMillis()));
            }
            table.print(out());
            Enrolments.warnIfPending(all.pendingMillis(), this::warn);
            if (token == null ? all.truncated() : Enrolments.of(all).isIncomplete(token)) {
                warn("an issuer's log is full, so earlier enrolments may be missing");
            }
            return 0;
        }
    }
}
