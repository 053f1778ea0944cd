package io.murmur.sidecar.cli.team;

import io.murmur.config.Capacity;
import io.murmur.config.text.Formats;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.feature.team.JobDocuments.JobsDocument;
import io.murmur.sidecar.feature.team.JobDocuments.StoppedDocument;
import io.murmur.sidecar.feature.team.JobDocuments.TeamDocument;
import io.murmur.sidecar.feature.team.JobDocuments.UsageDocument;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "jobs",
        description = "List the teams, what each uses, and their running jobs.",
        footerHeading = "%nExamples:%n",
        footer = {"  murmur jobs", "  murmur jobs stop --team research --purge"},
        subcommands = JobsCommand.Stop.class)
public final class JobsCommand extends ApiCommand {
    private static final Duration WAIT = Duration.ofSeconds(20);

    @Option(names = "--team", paramLabel = "NAME", description = "Only this team.")
    private @Nullable String team;

    @Option(names = "--limit", paramLabel = "N", description = "List at most N jobs (default: ${DEFAULT-VALUE}).")
    private int limit = 100;

    @Override
    public Integer call() {
        JobsDocument all = show(
                client().get("/v1/jobs?limit=" + limit + Client.parameter("team", team), WAIT),
                JobsDocument.class,
                this::print);
        if (!all.missing().isEmpty()) {
            warn("the answer is partial: no response from " + String.join(", ", all.missing()));
        }
        return 0;
    }

    private void print(JobsDocument all, PrintWriter out) {
        if (all.teams().isEmpty()) {
            warn(
                    team == null
                            ? "there are no teams; `murmur invite --team NAME` creates one"
                            : "there is no team " + team);
            return;
        }
        Table teams = new Table(
                "TEAM",
                "TOKENS",
                "JOBS",
                "QUOTA",
                "GOSSIP",
                "LEDGER",
                "COUNTERS",
                "SESSIONS",
                "LOCKS",
                "REQUESTS",
                "REFUSED");
        for (TeamDocument each : all.teams()) {
            Optional<UsageDocument> usage = Optional.ofNullable(each.usage());
            teams.row(
                    each.team(),
                    Integer.toString(each.tokens()),
                    Integer.toString(each.jobs()),
                    Capacity.size(each.quota()),
                    usage.map(UsageDocument::bytes).map(Capacity::size).orElse("-"),
                    usage.map(UsageDocument::ledgerBytes).map(Capacity::size).orElse("-"),
                    usage.map(UsageDocument::counters).map(String::valueOf).orElse("-"),
                    usage.map(UsageDocument::sessions).map(String::valueOf).orElse("-"),
                    usage.map(UsageDocument::locks).map(String::valueOf).orElse("-"),
                    Long.toString(each.requests()),
                    Long.toString(each.refusals()));
        }
        teams.print(out);
        if (!all.jobs().isEmpty()) {
            Table jobs = new Table("JOB", "GATEWAY", "FROM", "SINCE", "CONNECTIONS", "TOKEN");
            all.jobs()
                    .forEach(each -> jobs.row(
                            each.team() + "/" + each.job(),
                            each.gateway(),
                            each.address(),
                            Formats.time(each.sinceMillis()),
                            Integer.toString(each.connections()),
                            each.tokenId()));
            out.println();
            jobs.print(out);
        }
        int unlisted = all.teams().stream().mapToInt(TeamDocument::jobs).sum()
                - all.jobs().size();
        if (unlisted > 0) {
            warn(unlisted + " more jobs are not listed; raise --limit, or choose a --team");
        }
    }

    @Command(
            name = "stop",
            description = {
                "Stop one job, or a whole team.",
                "The command of a stopped job gets SIGTERM, and SIGKILL after 15 s. Stopping a team deletes its join tokens, so run that at an issuer."
            })
    static final class Stop extends ApiCommand {
        @Parameters(paramLabel = "JOB", arity = "0..1", description = "TEAM/JOB, as `murmur jobs` shows it.")
        private @Nullable String job;

        @Option(names = "--team", paramLabel = "NAME", description = "Stop all jobs of this team, and admit no more.")
        private @Nullable String team;

        @Option(
                names = "--purge",
                description = "Also delete the team's keys, values that merge, ledger keys and sessions.")
        private boolean purge;

        @Override
        public Integer call() {
            if ((job == null) == (team == null) || (purge && team == null)) {
                throw Failure.misuse("specify either JOB, or --team with or without --purge");
            }
            String path = team == null
                    ? "/v1/jobs/" + Client.escaped(Objects.requireNonNull(job))
                    : "/v1/teams/" + Client.escaped(team) + "?purge=" + purge;
            StoppedDocument all = new StoppedDocument(0, 0, 0, true, List.of());
            while (all.more()) {
                StoppedDocument next = Json.read(client().delete(path, WAIT.multipliedBy(3)), StoppedDocument.class);
                all = new StoppedDocument(
                        all.tokens() + next.tokens(),
                        all.jobs() + next.jobs(),
                        all.purged() + next.purged(),
                        next.more(),
                        Stream.concat(all.missing().stream(), next.missing().stream())
                                .distinct()
                                .toList());
            }
            show(
                    Json.text(all),
                    StoppedDocument.class,
                    (done, out) -> out.println("jobs stopped: " + done.jobs()
                            + (team == null ? "" : "; tokens deleted: " + done.tokens())
                            + (purge ? "; entries, ledger keys and sessions deleted: " + done.purged() : "")));
            if (all.missing().isEmpty()) {
                return 0;
            }
            warn("this failed at " + String.join(", ", all.missing())
                    + "; repeat it when `murmur doctor` finds them well");
            return Failure.NEGATIVE;
        }
    }
}
