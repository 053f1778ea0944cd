package io.murmur.nativeimage;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Standard output, without the runtime's warnings about missing reachability metadata.
 *
 * <p>By default, a lookup without metadata looks like one of something that does not exist, and libraries silently
 * fall back. The executable is built to warn as well. Tests collect the warnings in a file; users get one line each.
 */
final class MetadataGaps extends PrintStream {
    private static final String INTRODUCTION = "Note: this run will print partial stack traces";

    private final PrintStream err;
    private final Supplier<@Nullable Path> file;

    /** @param file returns the file for whole warnings, if there is one */
    MetadataGaps(PrintStream out, PrintStream err, Supplier<@Nullable Path> file) {
        super(out, true, StandardCharsets.UTF_8);
        this.err = err;
        this.file = file;
    }

    @Override
    public void println(@Nullable String text) {
        if (text == null || !text.startsWith(INTRODUCTION)) {
            super.println(text);
        }
    }

    @Override
    public void print(@Nullable String text) {
        if (text == null || !text.matches("(?s)[\\w.]+\\.Missing\\w+RegistrationError: .*")) {
            super.print(text);
        } else if (!appended(text)) {
            String summary = text.substring(text.indexOf(' ') + 1).split("\\. |\n", 2)[0];
            err.println("murmur: missing reachability metadata, which is a bug: " + summary);
        }
    }

    private boolean appended(String warning) {
        Path path = file.get();
        if (path == null) {
            return false;
        }
        try {
            Files.writeString(path, warning + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
