package io.murmur.sidecar.trust.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/** Checks the permissions of a file that contains a secret key. */
public final class SecretFile {
    private static final Set<PosixFilePermission> FORBIDDEN = EnumSet.of(
            PosixFilePermission.GROUP_WRITE,
            PosixFilePermission.OTHERS_READ,
            PosixFilePermission.OTHERS_WRITE,
            PosixFilePermission.OTHERS_EXECUTE);

    private SecretFile() {}

    /**
     * Returns an error message if other users can read or write the file, or else an empty string. Group read access is
     * allowed, so that agents of different users can share it. So is any file on a read-only file system: Kubernetes
     * and Docker mount secrets that way, visible only to the container and with permissions that cannot be changed.
     */
    public static String permissionError(Path file) throws IOException {
        if (!file.getFileSystem().supportedFileAttributeViews().contains("posix") || isReadOnly(file)) {
            return "";
        }
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
        return Collections.disjoint(permissions, FORBIDDEN)
                ? ""
                : file + " is open to others (" + PosixFilePermissions.toString(permissions)
                        + "); fix it with: chmod 600 " + quoted(file);
    }

    /** Undoes Kubernetes' {@code fsGroup}, which lets a volume's group read and write, for a file that Murmur wrote. */
    public static void closeToGroup(Path file) {
        try {
            if (PosixFilePermissions.toString(Files.getPosixFilePermissions(file, LinkOption.NOFOLLOW_LINKS))
                    .equals("rw-rw----")) {
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            }
        } catch (IOException | UnsupportedOperationException e) {
            // whoever reads the file reports what is wrong with it
        }
    }

    /** In a chroot the JDK cannot find a file's file system. The permissions are then checked as usual. */
    private static boolean isReadOnly(Path file) {
        try {
            return Files.getFileStore(file.toRealPath()).isReadOnly();
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns a path as one word of a shell command. */
    public static String quoted(Path file) {
        return quoted(file.toString());
    }

    public static String quoted(String text) {
        return text.matches("[\\w./+@%:,-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
