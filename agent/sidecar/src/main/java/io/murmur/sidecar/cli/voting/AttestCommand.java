package io.murmur.sidecar.cli.voting;

import io.murmur.disk.PipedFile;
import io.murmur.protocol.merkle.Hash;
import io.murmur.sidecar.cli.authority.SigningCommand;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.OutputFile;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.authority.VoterKey;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.EpochVoter;
import io.murmur.voting.epoch.SignedEpoch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "attest",
        description = "Sign a voter set and its voters' post-quantum keys with the authority's post-quantum key.")
public final class AttestCommand extends SigningCommand {

    private static final String PUBLIC_KEYS = "authority-pq.pub";

    @Parameters(
            index = "0",
            paramLabel = "VOTERS",
            description = "The output of `murmur ca found` or `murmur ca checkpoint`.")
    private Path epochFile = Path.of("");

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "KEY",
            description =
                    "The output of `murmur attestation key --out` at each voter. Those of non-voters are ignored.")
    private List<Path> keyFiles = new ArrayList<>();

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description =
                    "Where to write it (default: next to VOTERS, with the suffix .attestation). An existing file is replaced. "
                            + PUBLIC_KEYS + " is written into the same directory, or with - into the current one.")
    private @Nullable Path outFile;

    @Override
    public Integer call() throws IOException {
        Authority authority = authority();
        SignedEpoch signed = SwarmFile.FOUNDING.read(epochFile);
        if (!authority.hasSigned(signed)) {
            throw Failure.negative(epochFile + " is not signed by this authority");
        }
        Epoch epoch = signed.epoch();
        Map<Integer, VoterKey> keys = keys(epoch);
        requireQuorum(epoch.voterSet(), keys.keySet());
        Path file = outFile != null
                ? outFile
                : epochFile.resolveSibling(
                        epochFile.getFileName().toString().replaceFirst("\\.epoch(\\.txt)?$", "") + ".attestation");
        Path publicKeys = PipedFile.isOne(file) ? Path.of(PUBLIC_KEYS) : file.resolveSibling(PUBLIC_KEYS);
        requireOwn(publicKeys, authority);
        List<Hash> fingerprints = IntStream.range(0, epoch.voters().size())
                .mapToObj(keys::get)
                .map(key -> key == null ? Hash.ZERO : key.fingerprint())
                .toList();
        SwarmFile.ATTESTATION.replace(file, authority.attest(epoch, fingerprints));
        if (Files.notExists(publicKeys)) {
            OutputFile.write(publicKeys, authority.publicKeys());
        }
        print(epoch, keys);
        out().println(publicKeys + "  for anyone who runs murmur verify --post-quantum");
        out().println("next, at any one agent: murmur attestation publish " + file);
        return 0;
    }

    /** Returns the verified keys, by voter. */
    private Map<Integer, VoterKey> keys(Epoch epoch) throws SwarmFileException {
        Map<Integer, VoterKey> keys = new HashMap<>();
        for (Path file : keyFiles) {
            VoterKey key = SwarmFile.VOTER_KEY.read(file);
            if (!key.hasValidSignatures()) {
                throw Failure.negative(file + " is forged: the agent with these keys did not sign it");
            }
            int voter = epoch.voter(key.key());
            VoterKey other = voter < 0 ? null : keys.put(voter, key);
            if (other != null && !other.postQuantumKey().equals(key.postQuantumKey())) {
                throw Failure.negative(
                        file + " is a second key of voter " + Display.id(key.key()) + ", and an honest voter has one");
            }
        }
        return keys;
    }

    private static void requireQuorum(VoterSet voters, Set<Integer> withKey) {
        long weight = withKey.stream().mapToLong(voters::weight).sum();
        if (!voters.isQuorum(weight)) {
            throw Failure.negative("these are the keys of " + withKey.size() + " of " + voters.size()
                    + " voters, with a weight of " + weight + ", and a certificate needs " + voters.quorum());
        }
    }

    private static void requireOwn(Path publicKeys, Authority authority) throws SwarmFileException {
        if (Files.exists(publicKeys)
                && !SwarmFile.POST_QUANTUM_AUTHORITY
                        .read(publicKeys)
                        .equals(SwarmFile.POST_QUANTUM_AUTHORITY.parse(authority.publicKeys()))) {
            throw Failure.negative(publicKeys
                    + " belongs to another authority and is left unchanged: choose another directory with --out");
        }
    }

    private void print(Epoch epoch, Map<Integer, VoterKey> keys) {
        Table table = new Table("VOTER", "ID", "WEIGHT", "FINGERPRINT");
        for (int index = 0; index < epoch.voters().size(); index++) {
            EpochVoter voter = epoch.voters().get(index);
            VoterKey key = keys.get(index);
            table.row(
                    key == null ? "-" : Display.line(key.name()),
                    Display.id(voter.key()),
                    Integer.toString(voter.weight()),
                    key == null
                            ? "no key: it cannot countersign"
                            : AttestationCommand.shortened(key.fingerprint().hex()));
        }
        table.print(out());
    }
}
