package io.murmur.sidecar.feature.admin;

import io.murmur.config.Config;
import io.murmur.config.text.ConfigException;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.security.KeyFile;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Supplies an agent's configuration and keys, at startup and on every reload. */
public interface ConfigSource {
    /** Reads the current configuration. */
    Config config() throws ConfigException;

    /**
     * Reads the keys that the configuration specifies.
     *
     * @throws IllegalArgumentException if the keys are invalid, or their file's permissions are too open
     */
    Keyring keyring(Config config) throws IOException;

    /** Returns the configured key file, or null if the keys have no file of their own. */
    @Nullable
    KeyFile keyFile(Config config);

    /** The key pair and passport of an ephemeral agent that has enrolled before its start. */
    record Enrolled(OwnerKey identity, Credential credential) {}

    /** Returns null for any other agent. */
    default @Nullable Enrolled enrolled() {
        return null;
    }

    /** Called after a reload, to apply the settings that belong to the process rather than the agent. */
    default void onReload(Config config) {}

    /** Returns a constant source, for an agent without a configuration file. */
    static ConfigSource of(Config config, Keyring keyring) {
        return new ConfigSource() {
            @Override
            public Config config() {
                return config;
            }

            @Override
            public Keyring keyring(Config ignored) {
                return keyring;
            }

            @Override
            public @Nullable KeyFile keyFile(Config ignored) {
                return null;
            }
        };
    }
}
