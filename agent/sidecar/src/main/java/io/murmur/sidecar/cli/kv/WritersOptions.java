package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.cli.base.Client;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for owned keys, which only certain agents may write. */
class WritersOptions {
    @Option(
            names = "--own",
            description = "Select an owned key, which only this agent, or those in --writers, may write.")
    private boolean own;

    @Option(
            names = "--writers",
            paramLabel = "AGENTS",
            description =
                    "Select the owned key that only these agents may write, by name or id, such as ada,ben,cleo. The writers are part of the key.")
    private @Nullable String writers;

    /** Returns whether the options select an owned key. */
    final boolean isOwned() {
        return own || chosen() != null;
    }

    /**
     * Returns the writers as the user gave them; null means this agent. An empty string is passed on, and the agent
     * rejects it.
     */
    @Nullable
    String chosen() {
        return writers;
    }

    /** Returns the query parameter with a leading ampersand; empty for an ordinary key. */
    final String parameter() {
        String chosen = chosen();
        return isOwned() ? "&writers=" + Client.escaped(chosen == null ? "self" : chosen) : "";
    }
}
