package io.murmur.sidecar.security;

import io.murmur.config.text.TextFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A file with the keys of a swarm in Base64, one a line. Empty lines, and lines that begin with #, are no keys.
 *
 * @param path may be a symbolic link
 */
public record KeyFile(Path path) {
    /** Returns the keys in their order, whatever they look like. */
    public List<String> read() throws IOException {
        return TextFile.lines(path).stream()
                .map(String::strip)
                .filter(KeyFile::isKey)
                .toList();
    }

    private static boolean isKey(String line) {
        return !line.isEmpty() && !line.startsWith("#");
    }

    /** Replaces the keys, and returns when they are on the disk. A comment stays with the key below it. */
    public void write(List<String> keys) throws IOException {
        Path file = path.toRealPath();
        byte[] text = text(TextFile.lines(file), keys).getBytes(StandardCharsets.UTF_8);
        try {
            replace(file, text);
        } catch (FileSystemException e) {
            // The agent may write the file, but not its folder, or not give the file to its owner. Or the file is
            // mounted alone.
            save(file, text);
        }
    }

    private static void replace(Path file, byte[] text) throws IOException {
        Path whole = Files.createTempFile(file.getParent(), file.getFileName().toString(), ".new", secretly(file));
        try {
            resemble(file, whole);
            save(whole, text);
            Files.move(whole, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(whole);
        }
    }

    private static String text(List<String> before, List<String> keys) {
        Map<String, String> comments = new LinkedHashMap<>();
        List<String> comment = new ArrayList<>();
        for (String line : before) {
            comment.add(line + "\n");
            if (isKey(line.strip())) {
                comment.removeLast();
                comments.put(line.strip(), String.join("", comment));
                comment.clear();
            }
        }
        StringBuilder text = new StringBuilder();
        keys.forEach(
                key -> text.append(comments.getOrDefault(key, "")).append(key).append('\n'));
        return text.append(String.join("", comment)).toString();
    }

    private static FileAttribute<?>[] secretly(Path file) {
        boolean posix = file.getFileSystem().supportedFileAttributeViews().contains("posix");
        return posix
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
    }

    /** Lets the same users read a file that could read another. */
    private static void resemble(Path file, Path whole) throws IOException {
        PosixFileAttributeView next = Files.getFileAttributeView(whole, PosixFileAttributeView.class);
        if (next != null) {
            PosixFileAttributes before = Files.readAttributes(file, PosixFileAttributes.class);
            next.setOwner(before.owner());
            next.setGroup(before.group());
            next.setPermissions(before.permissions());
        }
    }

    private static void save(Path file, byte[] text) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            ByteBuffer left = ByteBuffer.wrap(text);
            while (left.hasRemaining()) {
                channel.write(left, left.position());
            }
            channel.truncate(text.length);
            channel.force(true);
        }
    }
}
