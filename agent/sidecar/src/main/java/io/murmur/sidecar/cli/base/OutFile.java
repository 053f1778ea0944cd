package io.murmur.sidecar.cli.base;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A file that a command writes because its user asked for it. */
public final class OutFile {
    private OutFile() {}

    public static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new Failure(Failure.MISUSE, "cannot write " + file + ": " + reason(e));
        }
    }

    public static String reason(IOException why) {
        return switch (why) {
            case NoSuchFileException _ -> "there is no such folder";
            case AccessDeniedException _ -> "this user may not write it";
            default -> InputFile.reason(why);
        };
    }
}
