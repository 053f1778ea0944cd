package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.cli.base.Client;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for keys that only some agents may write. */
class WritersOptions {
    @Option(names = "--own", description = "A key that only the agent itself may write, or those that --writers names.")
    private boolean own;

    @Option(
            names = "--writers",
            paramLabel = "AGENTS",
            description =
                    "The only agents that may write the key, by name or id: ada,ben,cleo. They are a part of the key.")
    private @Nullable String writers;

    /** Returns whether the key names its writers. */
    final boolean areGiven() {
        return own || chosen() != null;
    }

    /** Returns the writers as the user names them; null for the agent itself. An empty text is a mistake, which the agent refuses. */
    @Nullable
    String chosen() {
        return writers;
    }

    /** Returns the options as a parameter of the API. */
    final String parameter() {
        String chosen = chosen();
        return areGiven() ? "&writers=" + Client.escaped(chosen == null ? "self" : chosen) : "";
    }
}
