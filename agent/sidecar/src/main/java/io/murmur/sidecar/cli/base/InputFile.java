package io.murmur.sidecar.cli.base;

import io.murmur.config.text.EncodingException;
import io.murmur.config.text.TextFile;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.http.JsonException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * A file that a user names on the command line. Every method throws a {@link Failure} that names the file.
 *
 * @param name its path, or {@code -} for standard input
 */
public record InputFile(String name) {
    /** Returns the exact content. */
    public byte[] bytes() {
        try {
            return name.equals("-") ? System.in.readAllBytes() : Files.readAllBytes(Path.of(name));
        } catch (IOException e) {
            throw new Failure(Failure.MISUSE, "cannot read " + this + ": " + reason(e));
        }
    }

    /** Returns the content as text, without a byte order mark. */
    public String text() {
        try {
            return TextFile.decode(bytes());
        } catch (EncodingException e) {
            throw new Failure(Failure.MISUSE, e.about(this));
        }
    }

    /** Reads JSON in which no field may be unknown. The place is this file, or a line of it. */
    public static <T> T parse(Object place, String json, Class<T> type) {
        try {
            return Json.readStrictly(json, type);
        } catch (JsonException e) {
            throw new Failure(Failure.MISUSE, place + ": " + e.getMessage());
        }
    }

    /** Returns why a file cannot be used. The messages of these exceptions are mostly just its name. */
    public static String reason(IOException why) {
        return switch (why) {
            case NoSuchFileException _ -> "there is no such file";
            case AccessDeniedException _ -> "this user may not read it";
            case EncodingException e -> e.about("the file");
            case FileSystemException e when e.getReason() != null -> String.valueOf(e.getReason());
            default -> String.valueOf(why.getMessage());
        };
    }

    @Override
    public String toString() {
        return name.equals("-") ? "standard input" : name;
    }
}
