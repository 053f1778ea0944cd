package io.murmur.sidecar.cli;

import io.murmur.sidecar.cli.authority.CaDelegateCommand;
import io.murmur.sidecar.cli.authority.CaInitCommand;
import io.murmur.sidecar.cli.authority.PassportCommands;
import io.murmur.sidecar.cli.authority.PermitCommand;
import io.murmur.sidecar.cli.authority.RotateAuthorityCommand;
import io.murmur.sidecar.cli.base.CommandGroup;
import io.murmur.sidecar.cli.voting.AttestCommand;
import io.murmur.sidecar.cli.voting.RollCommand;
import io.murmur.sidecar.cli.voting.VoterSetCommands;
import picocli.CommandLine.Command;

@Command(
        name = "ca",
        description = "Issue and revoke passports, and appoint voters. Only rotate needs an agent.",
        subcommands = {
            CaInitCommand.class,
            PassportCommands.Issue.class,
            CaDelegateCommand.class,
            VoterSetCommands.Found.class,
            VoterSetCommands.Checkpoint.class,
            AttestCommand.class,
            PassportCommands.Revoke.class,
            PermitCommand.class,
            RollCommand.class,
            RotateAuthorityCommand.class
        })
public final class CaCommand extends CommandGroup {}
