package io.murmur.config.text;

import io.murmur.config.text.Yaml.Mark;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** Decodes text files saved by any editor: as UTF-8, unless a byte order mark specifies UTF-16. */
public final class TextFile {
    private static final String MARK = "\uFEFF";

    /** Far above any file that people write, and small enough for a command's heap. */
    public static final int BYTES_MAX = 16 << 20;

    private TextFile() {}

    /** Reads a file of up to {@link #BYTES_MAX}. */
    public static byte[] bytes(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return bytes(in, Files.size(file), BYTES_MAX);
        }
    }

    /** Reads a stream, unless it is too long. {@code size} is 0 if it is unknown, as for a pipe. */
    public static byte[] bytes(InputStream in, long size, int bytesMax) throws IOException {
        byte[] bytes = size > bytesMax ? null : in.readNBytes(bytesMax);
        if (bytes == null || (bytes.length == bytesMax && in.read() >= 0)) {
            throw new IOException("it is larger than " + (bytesMax >> 20) + " MiB");
        }
        return bytes;
    }

    /** Reads a configuration file, and reports I/O and encoding errors as configuration problems. */
    public static String read(Path file) throws ConfigException {
        try {
            if (Files.isDirectory(file)) {
                throw error(file, 0, "is a directory");
            }
            return decode(bytes(file));
        } catch (NoSuchFileException e) {
            throw error(file, 0, "there is no such file");
        } catch (AccessDeniedException e) {
            throw error(file, 0, "this user may not read it");
        } catch (EncodingException e) {
            throw error(file, e.line(), String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw error(file, 0, "cannot be read: " + e.getMessage());
        }
    }

    /** Returns the lines of a file. */
    public static List<String> lines(Path file) throws IOException {
        return decode(bytes(file)).lines().toList();
    }

    /** Decodes text and strips byte order marks, including those at line starts that concatenating files leaves. */
    public static String decode(byte[] bytes) throws EncodingException {
        Charset charset = charset(bytes);
        if (charset.equals(StandardCharsets.UTF_8) && hasZero(bytes)) {
            throw new EncodingException(
                    0, "is not UTF-8 text, perhaps UTF-16 without a byte-order mark: save it as UTF-8");
        }
        ByteBuffer input = ByteBuffer.wrap(bytes);
        try {
            return withoutMark(charset.newDecoder().decode(input).toString()).replace("\n" + MARK, "\n");
        } catch (CharacterCodingException e) {
            int line = 1;
            for (int i = 0; i < input.position(); i++) {
                line += bytes[i] == '\n' ? 1 : 0;
            }
            throw new EncodingException(
                    line, "is not " + charset + ", perhaps a code page such as windows-1252: save it as UTF-8");
        }
    }

    /** Strips a leading byte order mark, as found in a variable that was filled from a file. */
    public static String withoutMark(String text) {
        return text.startsWith(MARK) ? text.substring(1) : text;
    }

    /** Converts text to plain UTF-8 and returns binary content unchanged, for files that may be PEM or DER. */
    public static byte[] normalize(byte[] bytes) {
        try {
            return decode(bytes).getBytes(StandardCharsets.UTF_8);
        } catch (EncodingException e) {
            return bytes;
        }
    }

    /** Returns the encoding that the byte order mark specifies, or UTF-8 if there is none. */
    public static Charset charset(byte[] bytes) {
        int first = bytes.length < 2 ? 0 : (bytes[0] & 0xFF) << 8 | (bytes[1] & 0xFF);
        return switch (first) {
            case 0xFEFF -> StandardCharsets.UTF_16BE;
            case 0xFFFE -> StandardCharsets.UTF_16LE;
            default -> StandardCharsets.UTF_8;
        };
    }

    private static boolean hasZero(byte[] bytes) {
        for (byte b : bytes) {
            if (b == 0) {
                return true;
            }
        }
        return false;
    }

    private static ConfigException error(Path file, int line, String message) {
        return new ConfigException(new ConfigProblem(new Mark(file.toString(), line, 1), "", message));
    }
}
