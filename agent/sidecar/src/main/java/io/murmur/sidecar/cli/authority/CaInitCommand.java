package io.murmur.sidecar.cli.authority;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.sidecar.cli.base.CliCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "init", description = "Generate an authority's key pair.")
public final class CaInitCommand extends CliCommand {
    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Where to write the keys (default: the current directory).")
    private Path directory = Path.of("");

    @Override
    public Integer call() throws SwarmFileException {
        Path secret = directory.resolve(SigningCommand.KEY_FILE);
        Path publicKey = directory.resolve("authority.pub");
        try {
            generate(secret, publicKey);
        } catch (FileAlreadyExistsException e) {
            throw Failure.negative(e.getFile()
                    + " already exists and is left unchanged. For a second authority, choose another directory"
                    + " with --out");
        }
        PrintWriter out = out();
        out.println(
                secret + "  secret: it controls who belongs to the swarm. Keep it offline, with a backup elsewhere.");
        out.println(publicKey + "  for every agent (security.authority), and for anyone who verifies decisions.");
        out.println("next: murmur ca issue *.request");
        out.println("Add --voter only for agents that vote in decisions.");
        return 0;
    }

    /** Generates an authority's key pair, and overwrites neither file. */
    static void generate(Path secret, Path publicKey) throws FileAlreadyExistsException, SwarmFileException {
        // The new secret key must not end up next to the public key of another authority.
        if (Files.exists(publicKey)) {
            throw new FileAlreadyExistsException(publicKey.toString());
        }
        OwnerKey key = OwnerKey.generate(new SecureRandom(), new Hasher());
        SwarmFile.AUTHORITY_KEY.createPrivate(secret, key);
        SwarmFile.AUTHORITY.create(publicKey, key.publicKey());
    }
}
