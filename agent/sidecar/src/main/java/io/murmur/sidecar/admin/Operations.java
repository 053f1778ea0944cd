package io.murmur.sidecar.admin;

import io.murmur.config.Config;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.security.Keyring;
import java.util.function.Consumer;

/** All that an operator changes at a running agent. */
public record Operations(Reload reload, SwarmKeys keys) {
    /**
     * Begins to serve an agent.
     *
     * @param ring the keys that the agent has started with
     * @param entries watches the agent since its start
     * @param check throws an {@link IllegalArgumentException} if an agent with the configuration could not start here
     */
    public static Operations of(
            Node node, Keyring ring, ConfigSource source, KeyEntries entries, Consumer<Config> check) {
        LiveKeys live = new LiveKeys(node, ring);
        return new Operations(new Reload(source, live, check), new SwarmKeys(source, live, entries));
    }
}
