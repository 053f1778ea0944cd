package io.murmur.sidecar.cli.base;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.murmur.config.text.EncodingException;
import io.murmur.config.text.TextFile;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.JsonException;
import io.murmur.sidecar.os.process.Libc;
import io.murmur.sidecar.trust.security.SecretFile;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A file named on the command line. Read errors throw a {@link Failure} that names the file.
 *
 * @param name the path, or {@code -} for standard input
 */
public record InputFile(String name) {
    /** Exceeds the proof of the largest value, even with every byte escaped and in UTF-16. */
    private static final int PROOF_BYTES_MAX = 8 << 20;

    /** The most that a swarm gives all its large values by default. */
    private static final int VALUE_BYTES_MAX = 64 << 20;

    private static final int TOKEN_BYTES_MAX = 64 << 10;

    /** Returns whether standard input is a terminal. */
    public static boolean isStandardInputATerminal() {
        return Libc.call("isatty", 0).asInt() == 1;
    }

    /** Returns the user's home directory. */
    public static Path home() {
        String home = System.getenv().getOrDefault("HOME", "");
        Path ofAccount = Path.of(System.getProperty("user.home")); // "?" for a user without an account
        if (home.isEmpty() && !ofAccount.isAbsolute()) {
            throw Failure.misuse("this user has no home directory: set HOME, or name the path with an option");
        }
        return home.isEmpty() ? ofAccount : Path.of(home);
    }

    /** Converts an argument. Shells leave the tilde in {@code --dir=~/swarm}, so it is expanded unless that path exists. */
    public static Path path(String text) {
        Path path = Path.of(text);
        return path.startsWith("~") && !Files.exists(path) ? Path.of(home() + text.substring(1)) : path;
    }

    /** Returns the first line of standard input, and reads nothing beyond it. */
    public static String firstLine() {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try {
            InputStream unbuffered = new FileInputStream(FileDescriptor.in);
            for (int next = unbuffered.read();
                    next >= 0 && next != '\n' && line.size() < TOKEN_BYTES_MAX;
                    next = unbuffered.read()) {
                line.write(next);
            }
        } catch (IOException e) {
            throw Failure.misuse("cannot read standard input: " + reason(e));
        }
        return line.toString(StandardCharsets.UTF_8);
    }

    /** Returns the exact content. */
    public byte[] bytes() {
        return bytes(TextFile.BYTES_MAX);
    }

    /** Returns the exact content of a value, which an agent with a higher {@code api.bodyMax} may take. */
    public byte[] value() {
        return bytes(Math.clamp(Runtime.getRuntime().maxMemory() / 4, TextFile.BYTES_MAX, VALUE_BYTES_MAX));
    }

    private byte[] bytes(int bytesMax) {
        try (InputStream file = name.equals("-") ? null : Files.newInputStream(path(name))) {
            return TextFile.bytes(file == null ? System.in : file, file == null ? 0 : Files.size(path(name)), bytesMax);
        } catch (IOException e) {
            throw Failure.misuse("cannot read " + this + ": " + reason(e));
        }
    }

    /** Returns the content of a proof. A stranger may have made it, so its size is limited. */
    private byte[] proofBytes() {
        byte[] bytes = head(PROOF_BYTES_MAX + 1);
        if (bytes.length > PROOF_BYTES_MAX) {
            throw Failure.misuse(this + " is too large to be a proof");
        }
        return bytes;
    }

    /**
     * Parses a proof strictly, because another program might read an unknown or repeated field as verified.
     *
     * @param added receives the names of unknown fields, for a warning; null refuses them
     */
    public <T> T proof(Class<T> type, @Nullable Consumer<String> added) {
        try {
            return added == null ? Json.readStrictly(proofBytes(), type) : Json.readStrictly(proofBytes(), type, added);
        } catch (JsonException e) {
            throw Failure.misuse(this + " is damaged, or is not this kind of proof: " + e.getMessage());
        }
    }

    /** Returns the content up to a length. */
    public byte[] head(int length) {
        try (InputStream file = name.equals("-") ? null : Files.newInputStream(path(name))) {
            return (file == null ? System.in : file).readNBytes(length);
        } catch (IOException e) {
            throw Failure.misuse("cannot read " + this + ": " + reason(e));
        }
    }

    /** Opens the content for several passes. A pipe is copied to a private file, which is unlinked once it is open. */
    public FileChannel seekable() throws IOException {
        if (!name.equals("-") && (Files.isRegularFile(path(name)) || !Files.exists(path(name)))) {
            return FileChannel.open(path(name));
        }
        Path folder = Path.of(System.getenv().getOrDefault("TMPDIR", "/tmp"));
        try (InputStream pipe = name.equals("-") ? null : Files.newInputStream(path(name))) {
            var copy = FileChannel.open(Files.createTempFile(folder, "murmur", ""), READ, WRITE, DELETE_ON_CLOSE);
            (pipe == null ? System.in : pipe).transferTo(Channels.newOutputStream(copy));
            return copy;
        } catch (IOException e) {
            throw Failure.misuse("cannot copy " + this + " to TMPDIR, " + folder + ": " + reason(e));
        }
    }

    /** Returns the content as text, without a byte order mark. */
    public String text() {
        try {
            return TextFile.decode(bytes());
        } catch (EncodingException e) {
            throw Failure.misuse(e.about(this));
        }
    }

    /** Parses JSON and rejects unknown fields. Errors are prefixed with {@code source}, a file or a line in one. */
    public static <T> T parse(Object source, String json, Class<T> type) {
        try {
            return Json.readStrictly(json, type);
        } catch (JsonException e) {
            throw Failure.misuse(source + ": " + e.getMessage());
        }
    }

    /** Describes a read error. The messages of most file exceptions contain only the path. */
    public static String reason(IOException cause) {
        return switch (cause) {
            case NoSuchFileException _ -> "no such file";
            case AccessDeniedException _ -> "permission denied";
            case EncodingException e -> e.about("the file");
            case FileSystemException e when e.getReason() != null -> String.valueOf(e.getReason());
            default -> String.valueOf(cause.getMessage());
        };
    }

    /** Rejects a key file whose permissions are too open. */
    public static void requirePrivate(Path file) throws IOException {
        String problem = SecretFile.permissionError(file);
        if (!problem.isEmpty()) {
            throw Failure.misuse("the key file " + problem);
        }
    }

    @Override
    public String toString() {
        if (name.startsWith("murmur-join") && !Files.exists(Path.of(name))) {
            return "a file whose name is a join token"; // which is a secret
        }
        return name.equals("-") ? "standard input" : name.isEmpty() ? "a file without a name" : name;
    }
}
