package io.murmur.sidecar.admin;

import io.murmur.config.Config;
import io.murmur.config.text.ConfigException;
import io.murmur.sidecar.security.KeyFile;
import io.murmur.sidecar.security.Keyring;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Where the configuration of an agent comes from. It is read at the start, and again whenever an operator asks for it. */
public interface ConfigSource {
    /** Reads the configuration as it is now. */
    Config config() throws ConfigException;

    /**
     * Reads the keys that a configuration names.
     *
     * @throws IllegalArgumentException if they are no keys, or too many people may read them
     */
    Keyring keyring(Config config) throws IOException;

    /** Returns the file with the keys that a configuration names; null if they are in no file of their own. */
    @Nullable
    KeyFile keyFile(Config config);

    /** Is told of the configuration that the agent has taken, for what concerns the process and not the agent. */
    default void taken(Config config) {}

    /** Returns a source that never changes, of an agent without a file. */
    static ConfigSource of(Config config, Keyring keyring) {
        return new ConfigSource() {
            @Override
            public Config config() {
                return config;
            }

            @Override
            public Keyring keyring(Config named) {
                return keyring;
            }

            @Override
            public @Nullable KeyFile keyFile(Config named) {
                return null;
            }
        };
    }
}
