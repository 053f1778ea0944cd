package io.murmur.sidecar.cli.admin;

import io.murmur.config.Config;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import io.murmur.sidecar.security.KeyFile;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.security.SecretFile;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the keys of the swarm. */
public final class Keys {
    private static final Logger LOG = System.getLogger(Keys.class.getName());

    private Keys() {}

    static Keyring of(Config config, boolean devKey) throws IOException {
        String swarm = config.swarm().id();
        Config.Security security = config.security();
        if (!security.keys().isEmpty()) {
            return keyring(swarm, security.keys(), "security.keys");
        }
        if (!security.keyFile().isEmpty()) {
            return keyring(swarm, lines(Path.of(security.keyFile())), "security.keyFile " + security.keyFile());
        }
        if (!devKey) {
            throw new Failure(
                    Failure.MISUSE,
                    "an agent needs its swarm's key: set security.keys or security.keyFile (a key file is made by"
                            + " `(umask 077; head -c 32 /dev/urandom | base64 > swarm.key)`), or try it out with --dev-key");
        }
        Path file = forTrials();
        LOG.log(Logger.Level.WARNING, "the key in {0} is for trials, not for a swarm that matters", file);
        return keyring(swarm, lines(file), file.toString());
    }

    private static Keyring keyring(String swarm, List<String> keys, String source) {
        try {
            return Keyring.of(swarm, keys);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(source + ": " + e.getMessage(), e);
        }
    }

    /** Returns the file with the keys of a configuration; null if it has none, or the file for trials cannot be made. */
    static @Nullable KeyFile file(Config config, boolean devKey) {
        Config.Security security = config.security();
        if (!security.keys().isEmpty()) {
            return null;
        }
        try {
            return !security.keyFile().isEmpty()
                    ? new KeyFile(Path.of(security.keyFile()))
                    : devKey ? new KeyFile(forTrials()) : null;
        } catch (IOException e) {
            return null;
        }
    }

    /** Returns the file with the key for trials, and creates it if need be. */
    static Path forTrials() throws IOException {
        // the JDK takes user.home from the account, whatever HOME says
        Path file = forTrials(System.getenv().getOrDefault("HOME", ""), System.getProperty("user.home"));
        make(file);
        return file;
    }

    /** Earlier releases use the account's key whatever HOME says, so an existing one is not replaced by a new one. */
    static Path forTrials(String home, String account) {
        Path ofAccount = Path.of(account, ".murmur", "dev.key");
        Path ofHome = home.isEmpty() ? ofAccount : Path.of(home, ".murmur", "dev.key");
        return !Files.exists(ofHome) && Files.exists(ofAccount) ? ofAccount : ofHome;
    }

    private static List<String> lines(Path file) throws IOException {
        try {
            refuseOpen(file);
            return new KeyFile(file).read();
        } catch (IOException e) {
            throw new IOException("cannot read the keys in " + file + ": " + InputFile.reason(e), e);
        }
    }

    /** Refuses a key file that is open to others. */
    public static void refuseOpen(Path file) throws IOException {
        String flaw = SecretFile.flaw(file);
        if (!flaw.isEmpty()) {
            throw new Failure(Failure.MISUSE, "the key file " + flaw);
        }
    }

    private static boolean posix(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** Makes a key for trials unless there is one. If several agents start at once, all use the key of the first. */
    static void make(Path file) throws IOException {
        if (Files.exists(file)) {
            return;
        }
        Files.createDirectories(file.getParent());
        FileAttribute<?>[] privately = posix(file)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
        Path whole = Files.createTempFile(file.getParent(), "dev", ".key", privately);
        try {
            Files.writeString(whole, Keyring.generate(new SecureRandom()) + "\n");
            publish(whole, file);
        } finally {
            Files.deleteIfExists(whole);
        }
    }

    /**
     * Gives a finished file its name by a link, which fails if the name is taken. A move could replace a file that another
     * agent has just made.
     */
    private static void publish(Path whole, Path file) throws IOException {
        try {
            Files.createLink(file, whole);
        } catch (FileAlreadyExistsException e) {
            LOG.log(Logger.Level.DEBUG, "another agent was quicker, and made {0}", file);
        } catch (UnsupportedOperationException | FileSystemException e) {
            // this file system has no links, so agents that start at the same moment may get different keys
            Files.move(whole, file);
        }
    }
}
