package io.murmur.embedded;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.config.OtelVariables;
import io.murmur.config.Setting;
import io.murmur.config.text.ClosestWord;
import io.murmur.config.text.ConfigException;
import io.murmur.sidecar.feature.admin.ConfigSource;
import io.murmur.sidecar.trust.security.KeyFile;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.SecretFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The configuration that an application gives its agent: a file, and settings that take precedence over it. */
record ApplicationConfig(@Nullable Path file, Map<String, Setting> settings) implements ConfigSource {
    /** Where an embedded agent's defaults differ from a sidecar's: it opens no HTTP port and loads no native code. */
    private static final Map<String, Setting> DEFAULTS =
            Map.of("api.enabled", new Setting("default", "false"), "transport.sockets", new Setting("default", "nio"));

    /** Throws {@link IllegalArgumentException} unless a path such as {@code agent.zone} names a setting. */
    static void requireSetting(String path) {
        List<String> known = ConfigReader.settings();
        if (!known.contains(path)) {
            throw new IllegalArgumentException(path + ": "
                    + ClosestWord.unknown(path, known, "`murmur agent --print-config` lists every setting"));
        }
    }

    @Override
    public Config config() throws ConfigException {
        // The other OTEL_* variables configure the application's own export.
        Map<String, String> resource = new HashMap<>(System.getenv());
        resource.keySet().retainAll(List.of("OTEL_SERVICE_NAME", "OTEL_RESOURCE_ATTRIBUTES"));
        return ConfigReader.read(ConfigReader.read(Config.DEFAULT, null, DEFAULTS), file, settings)
                .with(OtelVariables.of(resource));
    }

    @Override
    public Keyring keyring(Config config) throws IOException {
        KeyFile keyFile = keyFile(config);
        if (keyFile == null && config.security().keys().isEmpty()) {
            throw new IllegalArgumentException(
                    "an agent needs its swarm's key: call key(), or set security.keys or security.keyFile");
        }
        String setting = keyFile == null ? "security.keys: " : "security.keyFile: ";
        try {
            return Keyring.of(
                    config.swarm().id(), keyFile == null ? config.security().keys() : read(keyFile));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(setting + e.getMessage(), e);
        } catch (IOException e) {
            String reason = e instanceof NoSuchFileException ? "no such file" : e.toString();
            throw new IOException(setting + "cannot read " + config.security().keyFile() + ": " + reason, e);
        }
    }

    private static List<String> read(KeyFile file) throws IOException {
        String problem = SecretFile.permissionError(file.path());
        if (!problem.isEmpty()) {
            throw new IllegalArgumentException(problem);
        }
        return file.read();
    }

    @Override
    public @Nullable KeyFile keyFile(Config config) {
        Config.Security security = config.security();
        return security.keys().isEmpty() && !security.keyFile().isEmpty()
                ? new KeyFile(Path.of(security.keyFile()))
                : null;
    }

    /** Omits the settings, which may include keys. */
    @Override
    public String toString() {
        return "ApplicationConfig[" + file + "]";
    }
}
