package io.murmur.sidecar.cli.voting;

import io.murmur.hierarchical.voting.agreement.VoterSet;
import io.murmur.hierarchical.voting.epoch.Epoch;
import io.murmur.hierarchical.voting.epoch.Passport;
import io.murmur.hierarchical.voting.epoch.SignedEpoch;
import io.murmur.hierarchical.voting.epoch.WeightRule;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.authority.Authority;
import io.murmur.sidecar.authority.SwarmFile;
import io.murmur.sidecar.authority.SwarmFileException;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Shown;
import io.murmur.sidecar.cli.base.Table;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "found", description = "Make the agents with these passports the voters of a swarm.")
final class CaFoundCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "Passports of this authority. Those of agents without a vote are left out.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--after",
            paramLabel = "FILE",
            description = "The file of the present voters, whose place these take. Without it these are the first.")
    private @Nullable Path present;

    @Option(
            names = "--weights",
            paramLabel = "RULE",
            description =
                    "balanced: 40 %% by stake, 40 %% by honesty, 20 %% by presence, and not much for any one principal;"
                            + " stake: by stake alone (default: ${DEFAULT-VALUE}).")
    private WeightRule rule = WeightRule.BALANCED;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Where to write it (default: founding.epoch, and with --after next.epoch).")
    private @Nullable Path out;

    @Mixin
    private AuthorityKeyFile key = new AuthorityKeyFile();

    @Override
    public Integer call() throws IOException {
        Authority authority = key.authority();
        List<Passport> voters = voters(authority);
        if (voters.isEmpty()) {
            throw new Failure(Failure.NO, "none of these agents may vote: issue their passports with --voter");
        }
        if (voters.size() > Epoch.VOTERS_MAX) {
            throw new Failure(
                    Failure.NO, "a swarm has up to " + Epoch.VOTERS_MAX + " voters, and these are " + voters.size());
        }
        Path file = out != null ? out : Path.of(present == null ? "founding.epoch" : "next.epoch");
        SignedEpoch founding = authority.found(voters, rule, present == null ? null : before(authority, present));
        try {
            SwarmFile.FOUNDING.create(file, founding);
        } catch (FileAlreadyExistsException e) {
            throw new Failure(
                    Failure.NO,
                    file + " is there already, and stays as it is: a swarm that was founded twice would decide twice");
        }
        print(voters, founding.epoch(), file);
        return 0;
    }

    private static Epoch before(Authority authority, Path file) throws SwarmFileException {
        SignedEpoch before = SwarmFile.FOUNDING.read(file);
        if (!authority.hasSigned(before)) {
            throw new Failure(Failure.NO, file + " is not signed by this authority");
        }
        if (before.epoch().changes() > 0) {
            throw new Failure(Failure.NO, file + " only confirms weights: give the file that named the present voters");
        }
        return before.epoch();
    }

    /** The voters among the passports. Of several passports of one agent the newest counts. */
    private List<Passport> voters(Authority authority) throws SwarmFileException {
        Map<Bytes, Passport> newest = new LinkedHashMap<>();
        for (Path each : files) {
            Passport passport = SwarmFile.PASSPORT.read(each);
            switch (authority.flaw(passport)) {
                case null -> {
                    requireUnrevoked(each, passport);
                    newest.merge(
                            passport.key(),
                            passport,
                            (one, other) -> one.fromMillis() >= other.fromMillis() ? one : other);
                }
                case FOREIGN -> throw new Failure(Failure.NO, each + " is not signed by this authority");
                case EARLY ->
                    throw new Failure(
                            Failure.NO,
                            each + " holds from " + Shown.time(passport.fromMillis())
                                    + " on only: is the clock of this machine right?");
                case EXPIRED ->
                    throw new Failure(
                            Failure.NO,
                            each + " expired at " + Shown.time(passport.untilMillis())
                                    + ": make a new one with: murmur ca issue");
            }
        }
        return newest.values().stream().filter(Passport::votes).toList();
    }

    /** A revocation beside a passport would have no effect on the new voters. */
    private static void requireUnrevoked(Path file, Passport passport) throws SwarmFileException {
        Path beside = CaRevokeCommand.answer(file);
        if (Files.exists(beside) && SwarmFile.REVOCATION.read(beside).covers(passport)) {
            throw new Failure(
                    Failure.NO,
                    file + " is revoked by " + beside + ": leave it out, or make a new one with: murmur ca issue");
        }
    }

    private void print(List<Passport> voters, Epoch epoch, Path file) {
        PrintWriter to = spec.commandLine().getOut();
        Table table = new Table("VOTER", "ID", "PRINCIPAL", "STAKE", "WEIGHT");
        VoterSet all = epoch.voterSet();
        voters.forEach(voter -> table.row(
                Shown.line(voter.name()),
                Shown.id(voter.key()),
                Shown.line(voter.principal()),
                Integer.toString(voter.weight()),
                Integer.toString(all.weight(epoch.voter(voter.key())))));
        table.print(to);
        to.println("a decision needs " + all.quorum() + " of the weight of " + all.total() + "; "
                + borne(epoch.failuresBorne()));
        to.println("next, where one agent of the swarm runs: murmur found " + file);
    }

    private static String borne(int failures) {
        return switch (failures) {
            case 0 -> "none of these voters may fail. Four voters of equal weight bear one failure, seven bear two";
            case 1 -> "one of these voters may fail or lie";
            default -> failures + " of these voters may fail or lie";
        };
    }
}
