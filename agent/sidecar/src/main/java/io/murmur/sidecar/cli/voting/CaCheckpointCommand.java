package io.murmur.sidecar.cli.voting;

import io.murmur.hierarchical.voting.proof.EpochTrail;
import io.murmur.sidecar.authority.Authority;
import io.murmur.sidecar.authority.SwarmFile;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Shown;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "checkpoint",
        description = "Sign the current voters and their weights, which shortens later certificates.")
final class CaCheckpointCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "FILE", description = "The output of `murmur voters --out FILE`.")
    private Path file = Path.of("");

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Where to write it (default: ${DEFAULT-VALUE}). An existing file is replaced.")
    private Path out = Path.of("checkpoint.epoch");

    @Mixin
    private AuthorityKeyFile key = new AuthorityKeyFile();

    @Override
    public Integer call() throws IOException {
        Authority authority = key.authority();
        EpochTrail trail = SwarmFile.VOTERS.read(file);
        if (!authority.leads(trail)) {
            throw new Failure(Failure.NO, file + " does not descend from voters that this authority signed");
        }
        SwarmFile.FOUNDING.replace(out, authority.sign(trail.end()));
        PrintWriter to = spec.commandLine().getOut();
        to.println("confirmed: the voters and weights since "
                + Shown.time(trail.end().millis()));
        to.println("next, at any one agent: murmur found " + out);
        return 0;
    }
}
