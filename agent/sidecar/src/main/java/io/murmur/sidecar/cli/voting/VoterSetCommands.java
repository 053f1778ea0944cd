package io.murmur.sidecar.cli.voting;

import io.murmur.config.text.Formats;
import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.cli.authority.PassportCommands;
import io.murmur.sidecar.cli.authority.SigningCommand;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.epoch.BaseWeights;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.epoch.WeightRule;
import io.murmur.voting.factor.FactorRule;
import io.murmur.voting.proof.EpochTrail;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code murmur ca} that sign voter sets. */
public final class VoterSetCommands {
    private VoterSetCommands() {}

    @Command(name = "found", description = "Sign a voter set made of the agents with these passports.")
    public static final class Found extends SigningCommand {

        @Parameters(
                paramLabel = "FILE",
                arity = "1..*",
                description = "Passports of this authority. Those of non-voters are ignored.")
        private List<Path> files = new ArrayList<>();

        @Option(
                names = "--after",
                paramLabel = "FILE",
                description = "The file of the current voters, which these replace. Omit it for the first voters.")
        private @Nullable Path current;

        @Mixin
        private WeightOptions weights = new WeightOptions();

        @Option(
                names = "--out",
                paramLabel = "FILE",
                description = "Where to write it (default: founding.epoch, and with --after next.epoch).")
        private @Nullable Path outFile;

        @Override
        public Integer call() throws IOException {
            FactorRule factors = weights.factors();
            Authority authority = authority();
            List<Passport> voters = voters(authority);
            if (voters.isEmpty()) {
                throw Failure.negative("none of these agents may vote: issue their passports with --voter");
            }
            if (voters.size() > Epoch.VOTERS_MAX) {
                throw Failure.negative(
                        "a swarm has up to " + Epoch.VOTERS_MAX + " voters, and these are " + voters.size());
            }
            Path file = outFile != null ? outFile : Path.of(current == null ? "founding.epoch" : "next.epoch");
            Epoch previous = current == null ? null : readPrevious(authority, current);
            weights.requireSupport(voters, previous);
            SignedEpoch founding = authority.found(voters, weights.rule(), factors, previous);
            try {
                SwarmFile.FOUNDING.create(file, founding);
            } catch (FileAlreadyExistsException e) {
                throw Failure.negative(file
                        + " already exists and is left unchanged: a swarm founded twice could decide a question twice");
            }
            print(voters, founding.epoch(), file);
            return 0;
        }

        private static Epoch readPrevious(Authority authority, Path file) throws SwarmFileException {
            SignedEpoch previous = SwarmFile.FOUNDING.read(file);
            if (!authority.hasSigned(previous)) {
                throw Failure.negative(file + " is not signed by this authority");
            }
            if (previous.epoch().changes() > 0) {
                throw Failure.negative(file + " is a checkpoint: pass the file that appointed the current voters");
            }
            return previous.epoch();
        }

        /** Returns the passports that carry a vote. Only the newest passport of each agent counts. */
        private List<Passport> voters(Authority authority) throws SwarmFileException {
            Map<Bytes, Passport> newest = new LinkedHashMap<>();
            for (Path each : files) {
                Passport passport = SwarmFile.CREDENTIAL.read(each).passport();
                switch (authority.check(passport)) {
                    case null -> {
                        requireUnrevoked(each, passport);
                        newest.merge(
                                passport.key(),
                                passport,
                                (one, other) -> one.fromMillis() >= other.fromMillis() ? one : other);
                    }
                    case FOREIGN -> throw Failure.negative(each + " is not signed by this authority");
                    case EARLY ->
                        throw Failure.negative(each + " is not valid before " + Formats.time(passport.fromMillis())
                                + ": check this machine's clock");
                    case EXPIRED ->
                        throw Failure.negative(each + " expired at " + Formats.time(passport.untilMillis())
                                + ": issue a new one with: murmur ca issue");
                }
            }
            return newest.values().stream().filter(Passport::votes).toList();
        }

        /** An existing revocation would not affect the new voter set, so a revoked passport is rejected here. */
        private static void requireUnrevoked(Path file, Passport passport) throws SwarmFileException {
            Path revocation = PassportCommands.Revoke.revocationFile(file);
            if (Files.exists(revocation)
                    && SwarmFile.REVOCATION.read(revocation).covers(passport, new Hasher())) {
                throw Failure.negative(file + " is revoked by " + revocation
                        + ": leave it out, or issue a new one with: murmur ca issue");
            }
        }

        private void print(List<Passport> voters, Epoch epoch, Path file) {
            Table table = new Table("VOTER", "ID", "PRINCIPAL", "STAKE", "WEIGHT");
            VoterSet all = epoch.voterSet();
            voters.forEach(voter -> table.row(
                    Display.line(voter.name()),
                    Display.id(voter.key()),
                    Display.line(voter.principal()),
                    Integer.toString(voter.weight()),
                    Integer.toString(all.weight(epoch.voter(voter.key())))));
            table.print(out());
            out().println("a decision needs " + all.quorum() + " of the weight of " + all.total() + "; "
                    + tolerance(epoch.failuresTolerated()));
            if (epoch.rule() == WeightRule.FACTORS) {
                out().println("factors: " + epoch.factors());
                out().println(FactorTable.limit(100 * BaseWeights.deductible(epoch)));
            }
            out().println("next, at any one agent: murmur found " + file);
        }

        private static String tolerance(int failures) {
            return switch (failures) {
                case 0 ->
                    "none of these voters may fail. Four voters of equal weight tolerate one failure, seven tolerate two";
                case 1 -> "one of these voters may fail or lie";
                default -> failures + " of these voters may fail or lie";
            };
        }
    }

    @Command(
            name = "checkpoint",
            description = "Sign the current voters and their weights, which shortens later certificates.")
    public static final class Checkpoint extends SigningCommand {

        @Parameters(paramLabel = "FILE", description = "The output of `murmur voters --out FILE`.")
        private Path file = Path.of("");

        @Option(
                names = "--out",
                paramLabel = "FILE",
                description = "Where to write it (default: ${DEFAULT-VALUE}). An existing file is replaced.")
        private Path outFile = Path.of("checkpoint.epoch");

        @Override
        public Integer call() throws IOException {
            Authority authority = authority();
            EpochTrail trail = SwarmFile.VOTERS.read(file);
            if (!authority.isAnchorOf(trail)) {
                throw Failure.negative(file + " does not descend from voters that this authority signed");
            }
            SwarmFile.FOUNDING.replace(outFile, authority.sign(trail.end()));
            out().println("confirmed: the voters and weights since "
                    + Formats.time(trail.end().millis()));
            out().println("next, at any one agent: murmur found " + outFile);
            return 0;
        }
    }
}
