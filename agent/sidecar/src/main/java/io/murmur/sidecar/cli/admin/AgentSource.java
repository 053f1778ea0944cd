package io.murmur.sidecar.cli.admin;

import io.murmur.config.Config;
import io.murmur.config.text.ConfigException;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.admin.ConfigSource;
import io.murmur.sidecar.feature.log.Console;
import io.murmur.sidecar.trust.security.KeyFile;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Supplies a running agent with its configuration and keys, from the command line, the environment and the file.
 *
 * @param console the process's log output, whose level follows the configuration
 * @param enrolled null unless an ephemeral agent has enrolled before its start
 */
record AgentSource(
        AgentProcess.Loader loader,
        boolean devKey,
        Console console,
        @Nullable Enrolled enrolled) implements ConfigSource {
    @Override
    public Config config() throws ConfigException {
        return loader.read();
    }

    @Override
    public Keyring keyring(Config config) throws IOException {
        try {
            return Keys.of(config, devKey);
        } catch (Failure e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    @Override
    public @Nullable KeyFile keyFile(Config config) {
        return Keys.file(config, devKey);
    }

    @Override
    public void onReload(Config config) {
        console.changeLevel(config.log().level());
    }
}
