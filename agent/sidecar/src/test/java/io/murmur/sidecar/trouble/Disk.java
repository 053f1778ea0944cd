package io.murmur.sidecar.trouble;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A small tmpfs that is private to one process tree. It needs no root privileges. */
final class Disk {
    private Disk() {}

    /** Returns the command prefix that mounts the disk on a directory. */
    static List<String> mounting(Path directory, int mebibytes) {
        String mount = "mount -t tmpfs -o size=" + mebibytes + "m murmur \"$0\" && exec \"$@\"";
        return List.of("unshare", "--map-root-user", "--mount", "sh", "-c", mount, directory.toString());
    }

    /** Returns whether this system lets unprivileged users mount one. */
    static boolean possible(Path directory) throws IOException, InterruptedException {
        List<String> command = Stream.concat(mounting(directory, 1).stream(), Stream.of("true"))
                .toList();
        try {
            return new ProcessBuilder(command).start().waitFor() == 0;
        } catch (IOException noSuchProgram) {
            return false;
        }
    }

    /** Returns the path to a directory in a process's mount namespace. */
    static Path seenBy(long pid, Path directory) {
        return Path.of("/proc/" + pid + "/root" + directory);
    }

    /** Deletes a directory's contents. */
    static void empty(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                if (!file.equals(directory)) {
                    Files.delete(file);
                }
            }
        }
    }
}
