package io.murmur.sidecar.cli.admin;

import io.murmur.sidecar.cli.base.Client;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "remove", description = "Take a key out of service with which no agent seals any more.")
final class KeysRemoveCommand extends KeyStepCommand {
    @Parameters(paramLabel = "KEY", description = "Its number, as `murmur keys` shows it.")
    private String key = "";

    @Override
    String step() {
        return client().delete("/v1/keys/" + Client.escaped(key), Map.of());
    }

    @Override
    boolean isDone(List<String> keys, String removed) {
        return !keys.isEmpty() && !keys.contains(removed);
    }

    @Override
    String done(String removed) {
        return "no agent has the key " + removed + " any more";
    }
}
