package io.murmur.sidecar.cli.setup;

import io.murmur.config.Platform;
import io.murmur.sidecar.cli.base.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.stream.Stream;

/** The systemd service of the Debian package, to which root's {@code init} and {@code join} hand the agent over. */
final class PackagedService {
    static final Home HOME = new Home(
            Path.of("/etc/murmur/murmur.yaml"), Path.of("/var/lib/murmur/data"), Path.of("/etc/murmur/authority.key"));

    private static final Path SHIPPED_CONFIG = Path.of("/usr/share/murmur/murmur.yaml");
    private static final String USER = "murmur";

    private PackagedService() {}

    /** Returns whether this program is the package's. */
    static boolean isInstalled() {
        return Platform.CURRENT.home().startsWith("/usr/lib/murmur") && Files.exists(SHIPPED_CONFIG);
    }

    /** Returns whether the configuration is the package's own, with which an agent is alone on loopback. */
    static boolean isUnconfigured() throws IOException {
        return Files.mismatch(HOME.config(), SHIPPED_CONFIG) < 0;
    }

    /** Stops the service, so that its user cannot change the files that root is about to write. */
    static void stop() throws IOException, InterruptedException {
        if (hasSystemd()) {
            systemctl("stop");
        }
    }

    /** Gives the data directory to the service's user. */
    static void handOver() throws IOException {
        UserPrincipalLookupService users = HOME.data().getFileSystem().getUserPrincipalLookupService();
        try (Stream<Path> files = Files.walk(HOME.data())) {
            for (Path file : files.toList().reversed()) {
                var view = Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
                view.setGroup(users.lookupPrincipalByGroupName(USER));
                view.setOwner(users.lookupPrincipalByName(USER));
            }
        }
    }

    /** Starts the service, and returns a line that says what runs. */
    static String start() throws IOException, InterruptedException {
        if (!hasSystemd()) {
            return "systemd is not running, so the service murmur starts at the next boot";
        }
        systemctl("start");
        return "the service murmur runs the agent; `journalctl -u murmur` shows its log";
    }

    private static boolean hasSystemd() {
        return Files.isDirectory(Path.of("/run/systemd/system"));
    }

    private static void systemctl(String verb) throws IOException, InterruptedException {
        if (new ProcessBuilder("systemctl", verb, "murmur.service")
                        .inheritIO()
                        .start()
                        .waitFor()
                != 0) {
            throw Failure.negative("cannot " + verb + " the service; see `journalctl -u murmur`");
        }
    }
}
