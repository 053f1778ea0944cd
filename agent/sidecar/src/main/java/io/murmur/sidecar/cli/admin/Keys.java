package io.murmur.sidecar.cli.admin;

import io.murmur.config.Config;
import io.murmur.disk.DurableFiles;
import io.murmur.disk.Readers;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import io.murmur.sidecar.trust.security.KeyFile;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.SecretFile;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Loads the swarm's keys from the configuration, a key file or the development key. */
public final class Keys {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.cli.admin.Keys");

    private Keys() {}

    static Keyring of(Config config, boolean devKey) throws IOException {
        String swarm = config.swarm().id();
        Config.Security security = config.security();
        if (!security.keys().isEmpty()) {
            return keyring(swarm, security.keys(), "security.keys");
        }
        if (!security.keyFile().isEmpty()) {
            Path keyFile = Path.of(security.keyFile());
            if (keyFile.startsWith(config.store().dataDir())) {
                SecretFile.closeToGroup(keyFile);
            }
            return keyring(swarm, lines(keyFile), "security.keyFile " + security.keyFile());
        }
        if (!devKey) {
            throw Failure.misuse(
                    "an agent needs its swarm's key: set security.keys or security.keyFile (create a key file with"
                            + " `(umask 077; head -c 32 /dev/urandom | base64 > swarm.key)`), or use --dev-key for development");
        }
        Path file = devKeyFile();
        LOG.log(Logger.Level.WARNING, "using the development key in {0}; do not use it in production", file);
        return keyring(swarm, lines(file), file.toString());
    }

    private static Keyring keyring(String swarm, List<String> keys, String source) {
        try {
            return Keyring.of(swarm, keys);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(source + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the key file in use; null if the keys are inline, there are none, or the development key cannot be
     * created.
     */
    static @Nullable KeyFile file(Config config, boolean devKey) {
        Config.Security security = config.security();
        if (!security.keys().isEmpty()) {
            return null;
        }
        try {
            return !security.keyFile().isEmpty()
                    ? new KeyFile(Path.of(security.keyFile()))
                    : devKey ? new KeyFile(devKeyFile()) : null;
        } catch (IOException e) {
            return null;
        }
    }

    /** Returns the development key's file, creating it if necessary. */
    static Path devKeyFile() throws IOException {
        // The JDK derives user.home from the account and ignores HOME.
        Path file = devKeyFile(InputFile.home().toString(), System.getProperty("user.home"));
        createDevKey(file);
        return file;
    }

    /** Prefers the key under HOME, unless only the account's home has one: earlier releases always used that key. */
    static Path devKeyFile(String home, String account) {
        Path ofAccount = Path.of(account, ".murmur", "dev.key");
        Path ofHome = home.isEmpty() ? ofAccount : Path.of(home, ".murmur", "dev.key");
        return !Files.exists(ofHome) && Files.exists(ofAccount) ? ofAccount : ofHome;
    }

    private static List<String> lines(Path file) throws IOException {
        try {
            InputFile.requirePrivate(file);
            return new KeyFile(file).read();
        } catch (IOException e) {
            throw new IOException("cannot read the keys in " + file + ": " + InputFile.reason(e), e);
        }
    }

    /** Creates a development key unless one exists. Agents that start concurrently all get the same key. */
    static void createDevKey(Path file) throws IOException {
        if (Files.exists(file)) {
            return;
        }
        DurableFiles.createDirectories(DurableFiles.parent(file));
        String key = Keyring.generate(new SecureRandom()) + "\n";
        try {
            DurableFiles.create(file, key.getBytes(StandardCharsets.UTF_8), Readers.OWNER);
        } catch (FileAlreadyExistsException e) {
            LOG.log(Logger.Level.DEBUG, "another agent created {0} first", file);
        }
    }
}
