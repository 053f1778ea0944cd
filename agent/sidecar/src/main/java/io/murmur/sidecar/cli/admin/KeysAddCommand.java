package io.murmur.sidecar.cli.admin;

import io.murmur.sidecar.cli.base.Client;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "add", description = "Give all agents of the swarm another key, which opens from then on.")
final class KeysAddCommand extends KeyStepCommand {
    @Parameters(
            paramLabel = "KEY",
            arity = "0..1",
            description = "The number of a key that the agent has in its file. Without it the agent makes a new key.")
    private @Nullable String key;

    @Override
    String step() {
        return key == null ? client().post("/v1/keys", new byte[0]) : put("/v1/keys/" + Client.escaped(key));
    }

    @Override
    boolean isDone(List<String> keys, String added) {
        return keys.contains(added);
    }

    @Override
    String done(String added) {
        return "all agents have the key " + added + "; `murmur keys use " + added + "` has them seal with it";
    }
}
