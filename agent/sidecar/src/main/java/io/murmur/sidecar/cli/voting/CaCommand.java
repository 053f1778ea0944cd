package io.murmur.sidecar.cli.voting;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(
        name = "ca",
        description = "Issue and revoke passports, and appoint voters. Needs no agent.",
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
        throw new ParameterException(spec.commandLine(), "Specify a subcommand.");
    }
}
