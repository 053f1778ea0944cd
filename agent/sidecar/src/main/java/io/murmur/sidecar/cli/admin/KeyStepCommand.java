package io.murmur.sidecar.cli.admin;

import io.murmur.sidecar.admin.OperationDocuments.KeyHolderDocument;
import io.murmur.sidecar.admin.OperationDocuments.KeysDocument;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Failure;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The base of the commands that change the keys of the swarm by one step. */
abstract class KeyStepCommand extends ApiCommand {
    private static final String DEAD = "dead";

    /** Takes the step, and returns the answer of the agent. */
    abstract String step();

    /** Returns whether an agent with these keys has taken the step. */
    abstract boolean isDone(List<String> keys, String key);

    /** Returns what to print when all live agents have taken the step. */
    abstract String done(String key);

    @Override
    public final Integer call() {
        KeysDocument keys = show(step(), KeysDocument.class, this::print);
        return missing(keys, agent -> !agent.status().equals(DEAD)).isEmpty() ? 0 : Failure.NO;
    }

    private void print(KeysDocument keys, PrintWriter out) {
        String key = String.valueOf(keys.key());
        List<String> late = missing(keys, agent -> !agent.status().equals(DEAD));
        out.println(late.isEmpty() ? done(key) : "not done yet at " + String.join(", ", late) + "; see `murmur keys`");
        List<String> away = missing(keys, agent -> agent.status().equals(DEAD));
        if (!away.isEmpty()) {
            out.println("away, and without this step: " + String.join(", ", away)
                    + ". An agent that comes back after its keys were removed needs the key file of another one");
        }
    }

    private List<String> missing(KeysDocument keys, Predicate<KeyHolderDocument> of) {
        return keys.agents().stream()
                .filter(agent -> of.test(agent) && !isDone(agent.keys(), String.valueOf(keys.key())))
                .map(KeyHolderDocument::name)
                .toList();
    }

    String put(String path) {
        return client().put(path, new byte[0], Map.of());
    }
}
