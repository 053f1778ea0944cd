package io.murmur.sidecar.cli.admin;

import io.murmur.sidecar.cli.base.Client;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "use", description = "Have all agents of the swarm seal with a key that all of them have.")
final class KeysUseCommand extends KeyStepCommand {
    @Parameters(paramLabel = "KEY", description = "Its number, as `murmur keys` shows it.")
    private String key = "";

    @Override
    String step() {
        return put("/v1/keys/" + Client.escaped(key) + "/use");
    }

    @Override
    boolean isDone(List<String> keys, String used) {
        return keys.indexOf(used) == 0;
    }

    @Override
    String done(String used) {
        return "all agents seal with the key " + used + "; `murmur keys remove` takes the old one out of service";
    }
}
