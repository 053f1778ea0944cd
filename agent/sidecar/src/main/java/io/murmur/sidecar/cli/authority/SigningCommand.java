package io.murmur.sidecar.cli.authority;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.sidecar.cli.base.CliCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.PassportRequest;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import picocli.CommandLine.Option;

/** The base of the {@code murmur ca} subcommands that need the authority's secret key. */
public abstract class SigningCommand extends CliCommand {
    public static final String KEY_FILE = "authority.key";

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "The authority's secret key (default: ./" + KEY_FILE + ").")
    private Path file = Path.of(KEY_FILE);

    protected Authority authority() throws IOException {
        return authority(file);
    }

    protected OwnerKey key() throws IOException {
        return key(file);
    }

    /** Loads the authority from the file with its secret key. */
    public static Authority authority(Path file) throws IOException {
        return new Authority(key(file), InstantSource.system(), new SecureRandom());
    }

    private static OwnerKey key(Path file) throws IOException {
        if (Files.notExists(file)) {
            throw Failure.misuse(
                    "there is no key " + file
                            + ": pass the key from `murmur init` or `murmur ca init` with --key. By default, init writes ~/.murmur/swarm/authority.key");
        }
        InputFile.requirePrivate(file);
        return SwarmFile.AUTHORITY_KEY.read(file);
    }

    /** Reads an agent's request, and verifies that the agent signed it. */
    static PassportRequest readRequest(Path file) throws SwarmFileException {
        PassportRequest request = SwarmFile.REQUEST.read(file);
        if (!request.hasValidSignature(new Hasher())) {
            throw Failure.negative(file + " is forged: the agent with this key did not sign it");
        }
        return request;
    }

    /** Returns the file beside one of a kind, such as {@code ada.passport} beside {@code ada.request.txt}. */
    static Path sibling(Path file, String kind, String otherKind) {
        String name = file.getFileName().toString().replaceFirst("\\." + kind + "(\\.txt)?$", "");
        return file.resolveSibling(name + "." + otherKind);
    }
}
