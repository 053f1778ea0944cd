package io.murmur.sidecar.cli.voting;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(
        name = "ca",
        description = "Say who belongs to a swarm, and who votes in it. None of this needs an agent.",
        subcommands = {
            CaInitCommand.class,
            CaIssueCommand.class,
            CaFoundCommand.class,
            CaCheckpointCommand.class,
            CaRevokeCommand.class
        })
public final class CaCommand implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Say what to do.");
    }
}
