package io.murmur.nativeimage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetadataGapsTest {
    private static final String WARNING = "org.graalvm.nativeimage.MissingReflectionRegistrationError: "
            + "Cannot reflectively access the class 'a.B'. To allow\n  a.C.run(C.java:1)\n";
    private static final String LINE =
            "murmur: missing reachability metadata, which is a bug: Cannot reflectively access the class 'a.B'\n";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private void warn(@Nullable Path file) {
        PrintStream gaps =
                new MetadataGaps(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), () -> file);
        gaps.println("Note: this run will print partial stack traces of the locations");
        gaps.print(WARNING);
        gaps.println("a result");
        assertEquals("a result\n", out.toString(UTF_8));
    }

    @Test
    void aUserGetsOneLineOnStandardError() {
        warn(null);
        assertEquals(LINE, err.toString(UTF_8));
    }

    @Test
    void aTestGetsTheWholeWarningInItsFile(@TempDir Path folder) throws IOException {
        warn(folder.resolve("gaps"));
        assertEquals(WARNING + "\n", Files.readString(folder.resolve("gaps")));
        assertEquals("", err.toString(UTF_8));
    }

    @Test
    void anUnwritableFileLosesNoWarning(@TempDir Path folder) {
        warn(folder);
        assertEquals(LINE, err.toString(UTF_8));
    }
}
