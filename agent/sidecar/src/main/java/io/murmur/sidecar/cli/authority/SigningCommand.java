package io.murmur.sidecar.cli.authority;

import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The base of the {@code murmur ca} subcommands that need the authority's secret key. */
public abstract class SigningCommand implements Callable<Integer> {
    public static final String KEY_FILE = "authority.key";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "The authority's secret key (default: ./" + KEY_FILE + ").")
    private Path file = Path.of(KEY_FILE);

    protected PrintWriter out() {
        return spec.commandLine().getOut();
    }

    protected ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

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
            throw new Failure(
                    Failure.MISUSE,
                    "there is no key " + file
                            + ": pass the key from `murmur init` or `murmur ca init` with --key. By default, init writes ~/.murmur/swarm/authority.key");
        }
        InputFile.requirePrivate(file);
        return SwarmFile.AUTHORITY_KEY.read(file);
    }
}
