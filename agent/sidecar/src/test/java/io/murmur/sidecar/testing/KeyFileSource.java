package io.murmur.sidecar.testing;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.config.text.ConfigException;
import io.murmur.sidecar.feature.admin.ConfigSource;
import io.murmur.sidecar.trust.security.KeyFile;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** A constant configuration, with keys that the agent reads from a file and saves there. */
public record KeyFileSource(Config config, KeyFile file) implements ConfigSource {
    /** Reads what {@code murmur init} or {@code murmur join} has written, overridden by environment variables. */
    public static KeyFileSource in(Path directory, Map<String, String> variables) throws ConfigException {
        return new KeyFileSource(ConfigReader.read(directory.resolve("murmur.yaml"), variables), keysIn(directory));
    }

    public static KeyFile keysIn(Path directory) {
        return new KeyFile(directory.resolve("data/swarm.key"));
    }

    @Override
    public Keyring keyring(Config named) throws IOException {
        return Keyring.of(named.swarm().id(), file.read());
    }

    @Override
    public KeyFile keyFile(Config named) {
        return file;
    }
}
