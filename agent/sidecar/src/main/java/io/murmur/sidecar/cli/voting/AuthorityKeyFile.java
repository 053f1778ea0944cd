package io.murmur.sidecar.cli.voting;

import io.murmur.sidecar.authority.Authority;
import io.murmur.sidecar.authority.SwarmFile;
import io.murmur.sidecar.cli.admin.Keys;
import io.murmur.sidecar.cli.base.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import picocli.CommandLine.Option;

/** The option {@code --key}, which locates the authority's secret key. */
final class AuthorityKeyFile {
    static final String NAME = "authority.key";

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "The authority's secret key (default: ./" + NAME + ").")
    private Path file = Path.of(NAME);

    Authority authority() throws IOException {
        if (Files.notExists(file)) {
            throw new Failure(
                    Failure.MISUSE,
                    "there is no key " + file + ": specify it with --key, or create one with: murmur ca init");
        }
        Keys.refuseOpen(file);
        return new Authority(SwarmFile.AUTHORITY_KEY.read(file), InstantSource.system(), new SecureRandom());
    }
}
