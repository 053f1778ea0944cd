package io.murmur.sidecar.cli.base;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Writes a file named on the command line. */
public final class OutputFile {
    private OutputFile() {}

    public static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw Failure.misuse("cannot write " + file + ": " + reason(e));
        }
    }

    public static String reason(IOException cause) {
        return switch (cause) {
            case NoSuchFileException _ -> "no such directory";
            default -> InputFile.reason(cause);
        };
    }
}
