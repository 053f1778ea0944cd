package io.murmur.sidecar.cli.voting;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.sidecar.authority.SwarmFile;
import io.murmur.sidecar.authority.SwarmFileException;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.security.OwnerKey;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(name = "init", description = "Make the two keys of an authority.")
final class CaInitCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--out", paramLabel = "DIR", description = "Where to write the keys (default: here).")
    private Path folder = Path.of("");

    @Override
    public Integer call() throws SwarmFileException {
        Path secret = folder.resolve(AuthorityKeyFile.NAME);
        Path open = folder.resolve("authority.pub");
        try {
            // the open key of another authority must not lie beside this secret
            if (Files.exists(open)) {
                throw new FileAlreadyExistsException(open.toString());
            }
            OwnerKey key = OwnerKey.generate(new SecureRandom(), new Hasher());
            SwarmFile.AUTHORITY_KEY.createSecretly(secret, key);
            SwarmFile.AUTHORITY.create(open, key.publicKey());
        } catch (FileAlreadyExistsException e) {
            throw new Failure(
                    Failure.NO,
                    e.getFile() + " is there already, and stays as it is. For another authority, name another folder"
                            + " with --out");
        }
        PrintWriter out = spec.commandLine().getOut();
        out.println(
                secret + "  secret: it decides who belongs to the swarm. Keep it offline, and a copy of it elsewhere.");
        out.println(open + "  for every agent (security.authority), and for everybody who verifies decisions.");
        out.println("next: murmur ca issue *.request --voter");
        return 0;
    }
}
