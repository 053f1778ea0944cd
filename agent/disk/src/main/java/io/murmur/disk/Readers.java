package io.murmur.disk;

import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/** Who may read a new file. The umask may restrict it further. */
public enum Readers {
    OWNER("rw-------"),
    GROUP("rw-r-----"),
    ALL("rw-rw-rw-");

    private final String permissions;

    Readers(String permissions) {
        this.permissions = permissions;
    }

    /** Returns the attributes to create a file with. Set later, they would not stop a reader that has it open. */
    public FileAttribute<?>[] attributes(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }
}
