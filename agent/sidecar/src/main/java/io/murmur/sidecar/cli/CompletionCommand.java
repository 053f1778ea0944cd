package io.murmur.sidecar.cli;

import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(
        name = "completion",
        description = {"Print a completion script for bash and zsh.", "Load it with: source <(murmur completion)"})
final class CompletionCommand implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        CommandLine murmur = Murmur.withAllCommands();
        spec.commandLine().getOut().print(AutoComplete.bash(murmur.getCommandName(), murmur));
        spec.commandLine().getOut().flush();
    }
}
