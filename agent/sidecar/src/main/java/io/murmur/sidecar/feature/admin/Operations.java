package io.murmur.sidecar.feature.admin;

import io.murmur.config.Config;
import io.murmur.protocol.identity.Revocation;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.security.Keyring;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The changes that an operator can make to a running agent. */
public record Operations(Reload reload, KeyRotation keys) {
    /**
     * Creates the operations of a started agent.
     *
     * @param ring the keyring that the agent started with
     * @param entries must have observed the agent since it started
     * @param revocations finds the revocation of an agent
     * @param check throws {@link IllegalArgumentException} if an agent could not start on this host with a
     *     configuration
     */
    public static Operations of(
            Node node,
            Keyring ring,
            ConfigSource source,
            KeyEntries entries,
            Authorities authorities,
            LongFunction<@Nullable Revocation> revocations,
            Consumer<Config> check) {
        ActiveKeys live = new ActiveKeys(node, ring);
        return new Operations(
                new Reload(source, live, check), new KeyRotation(source, live, entries, authorities, revocations));
    }
}
