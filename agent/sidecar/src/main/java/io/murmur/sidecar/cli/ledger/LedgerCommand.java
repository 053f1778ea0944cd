package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.cli.base.ApiCommand;
import picocli.CommandLine.Command;

@Command(
        name = "ledger",
        description = "Read, write and administer strongly consistent keys. Without a subcommand, show the status.",
        subcommands = {
            KeyCommands.Put.class,
            KeyCommands.Get.class,
            KeyCommands.Cas.class,
            KeyCommands.Delete.class,
            KeyCommands.Add.class,
            KeyCommands.ListKeys.class,
            LedgerWatchCommand.class,
            KeyCommands.Transact.class,
            LocksCommand.class,
            AdminCommands.Holders.class,
            AdminCommands.Sessions.class,
            ProofCommands.Prove.class,
            ProofCommands.Verify.class,
            AdminCommands.Status.class,
            BackupCommands.Backup.class,
            BackupCommands.Restore.class,
            BackupCommands.Recover.class,
            BackupCommands.Erase.class
        })
public final class LedgerCommand extends ApiCommand {
    @Override
    public Integer call() {
        return AdminCommands.Status.show(this);
    }
}
