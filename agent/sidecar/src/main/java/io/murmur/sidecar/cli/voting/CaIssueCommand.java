package io.murmur.sidecar.cli.voting;

import io.murmur.hierarchical.voting.epoch.Passport;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.sidecar.authority.Authority;
import io.murmur.sidecar.authority.Request;
import io.murmur.sidecar.authority.SwarmFile;
import io.murmur.sidecar.authority.SwarmFileException;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Shown;
import io.murmur.sidecar.cli.base.Table;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "issue",
        description =
                "Answer requests of agents with passports, each beside its request. A new passport replaces an older one.")
final class CaIssueCommand implements Callable<Integer> {
    /** Longer than any machine lives, and short enough for a date with four digits. */
    private static final int DAYS_MAX = 36_500;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "What agents wrote at their first start: NAME.request.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--voter",
            negatable = true,
            description =
                    "The agents may vote, or may not (default: as in the passport that this one replaces, or not).")
    private @Nullable Boolean voter;

    @Option(
            names = "--weight",
            paramLabel = "N",
            description = "How much the vote of each counts (default: as before, or 1).")
    private @Nullable Integer weight;

    @Option(
            names = "--principal",
            paramLabel = "NAME",
            description = "The person or team that answers for the agents (default: as before, or the agent's name).")
    private @Nullable String principal;

    @Option(
            names = "--days",
            paramLabel = "N",
            description = "How long the passports hold (default: ${DEFAULT-VALUE}).")
    private int days = 30;

    @Mixin
    private AuthorityKeyFile key = new AuthorityKeyFile();

    /**
     * A request, and where its passport goes.
     *
     * @param before the passport that is there already, or null
     */
    private record Asked(
            Request request, Path answer, @Nullable Passport before) {}

    @Override
    public Integer call() throws IOException {
        check();
        Authority authority = key.authority();
        // all are read before any is answered, so that a wrong file leaves nothing half done
        List<Asked> all = new ArrayList<>();
        for (Path file : files) {
            all.add(asked(file));
        }
        Table table = new Table("AGENT", "ID", "PRINCIPAL", "WEIGHT", "UNTIL", "PASSPORT");
        for (Asked asked : all) {
            Request request = asked.request;
            Passport passport = authority.issue(request, principal(asked), weight(asked.before), Duration.ofDays(days));
            SwarmFile.PASSPORT.replace(asked.answer, passport);
            table.row(
                    Shown.line(passport.name()),
                    Shown.id(passport.key()),
                    Shown.line(passport.principal()),
                    passport.votes() ? Integer.toString(passport.weight()) : "no vote",
                    Shown.time(passport.untilMillis()),
                    asked.answer.toString());
        }
        table.print(spec.commandLine().getOut());
        spec.commandLine()
                .getOut()
                .println("next: give each agent its passport (security.passport)"
                        + (Boolean.TRUE.equals(voter)
                                ? "; if these are all the voters: murmur ca found " + passports(all)
                                : ""));
        return 0;
    }

    private String principal(Asked asked) {
        return principal != null ? principal : asked.before == null ? asked.request.name() : asked.before.principal();
    }

    /** A renewed passport keeps the vote of the one before, unless the user says otherwise. */
    private int weight(@Nullable Passport before) {
        int last = before == null ? 0 : before.weight();
        boolean votes = voter == null ? last > 0 : voter;
        return !votes ? 0 : weight != null ? weight : Math.max(1, last);
    }

    /** Names the passports as a shell takes them: by a pattern for each folder. */
    private static String passports(List<Asked> all) {
        return all.stream()
                .map(asked -> asked.answer.resolveSibling("*.passport").toString())
                .distinct()
                .collect(Collectors.joining(" "));
    }

    private void check() {
        if (weight != null && !Boolean.TRUE.equals(voter)) {
            throw new ParameterException(spec.commandLine(), "--weight is the weight of a vote: add --voter");
        }
        if (weight != null && (weight < 1 || weight > Passport.WEIGHT_MAX)) {
            throw new ParameterException(spec.commandLine(), "--weight must be from 1 to " + Passport.WEIGHT_MAX);
        }
        if (days < 1 || days > DAYS_MAX) {
            throw new ParameterException(spec.commandLine(), "--days must be from 1 to " + DAYS_MAX);
        }
        if (principal != null && principal.getBytes(StandardCharsets.UTF_8).length > Passport.PRINCIPAL_BYTES_MAX) {
            throw new ParameterException(
                    spec.commandLine(), "--principal has more than " + Passport.PRINCIPAL_BYTES_MAX + " bytes");
        }
    }

    private static Asked asked(Path file) throws SwarmFileException {
        Request request = SwarmFile.REQUEST.read(file);
        if (!request.isGenuine(new Hasher())) {
            throw new Failure(Failure.NO, file + " is forged: the agent with this key did not sign it");
        }
        Path answer = file.resolveSibling(
                file.getFileName().toString().replaceFirst("\\.request(\\.txt)?$", "") + ".passport");
        Passport before = Files.exists(answer) ? SwarmFile.PASSPORT.read(answer) : null;
        if (before != null && !before.key().equals(request.key())) {
            throw new Failure(
                    Failure.NO,
                    answer + " is the passport of another agent, and stays as it is. Move it, or rename " + file);
        }
        return new Asked(request, answer, before);
    }
}
