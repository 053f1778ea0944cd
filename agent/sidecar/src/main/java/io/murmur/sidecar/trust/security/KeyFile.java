package io.murmur.sidecar.trust.security;

import io.murmur.config.text.TextFile;
import io.murmur.disk.DraftFile;
import io.murmur.disk.Readers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A file of swarm keys in Base64, one per line. Blank lines and lines that start with # are ignored.
 *
 * @param path may be a symbolic link
 */
public record KeyFile(Path path) {
    /** Returns the keys in file order, without validating them. */
    public List<String> read() throws IOException {
        return TextFile.lines(path).stream()
                .map(String::strip)
                .filter(KeyFile::isKey)
                .toList();
    }

    private static boolean isKey(String line) {
        return !line.isEmpty() && !line.startsWith("#");
    }

    /** Replaces the keys and syncs the file. A comment stays with the key below it. */
    public void write(List<String> keys) throws IOException {
        overwrite(path, text(TextFile.lines(path), keys));
    }

    /** Replaces the content of an existing file and syncs it. Keeps its owner, its permissions and links to it. */
    public static void overwrite(Path path, String content) throws IOException {
        Path file = path.toRealPath();
        byte[] text = content.getBytes(StandardCharsets.UTF_8);
        try {
            replace(file, text);
        } catch (FileSystemException e) {
            // Write in place if the directory is not writable, the owner cannot be set, or the file is a bind mount.
            writeInPlace(file, text);
        }
    }

    private static void replace(Path file, byte[] text) throws IOException {
        try (DraftFile draft = new DraftFile(file, Readers.OWNER)) {
            Files.write(draft.path(), text);
            copyPermissions(file, draft.path()); // afterwards, because they may forbid writing
            draft.publish();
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

    /** Copies a file's owner, group and permissions. */
    private static void copyPermissions(Path file, Path temporary) throws IOException {
        PosixFileAttributeView next = Files.getFileAttributeView(temporary, PosixFileAttributeView.class);
        if (next != null) {
            PosixFileAttributes before = Files.readAttributes(file, PosixFileAttributes.class);
            next.setOwner(before.owner());
            next.setGroup(before.group());
            next.setPermissions(before.permissions());
        }
    }

    private static void writeInPlace(Path file, byte[] text) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            ByteBuffer remaining = ByteBuffer.wrap(text);
            while (remaining.hasRemaining()) {
                channel.write(remaining, remaining.position());
            }
            channel.truncate(text.length);
            channel.force(true);
        }
    }
}
