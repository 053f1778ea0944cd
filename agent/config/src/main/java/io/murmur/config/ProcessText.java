package io.murmur.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Detects arguments and environment variables that the JVM could not decode. The JVM silently replaces bytes that are
 * invalid in the locale's encoding, which would corrupt a key or a lock name.
 */
public final class ProcessText {
    private static final char REPLACEMENT = '\uFFFD';

    private ProcessText() {}

    /** Returns an error message for the first argument or {@code MURMUR_} variable that failed to decode. */
    public static Optional<String> decodingError(String[] arguments, Map<String, String> environment) {
        for (int i = 0; i < arguments.length; i++) {
            if (isDamaged(arguments[i], "/proc/self/cmdline")) {
                return Optional.of(message("argument " + (i + 1)));
            }
        }
        for (Map.Entry<String, String> variable : environment.entrySet()) {
            if (variable.getKey().startsWith(ConfigReader.PREFIX)
                    && isDamaged(variable.getValue(), "/proc/self/environ")) {
                return Optional.of(message("the variable " + variable.getKey()));
            }
        }
        return Optional.empty();
    }

    /** The replacement character may be intentional. Linux exposes the original bytes, which settle the question. */
    private static boolean isDamaged(String text, String original) {
        if (text.indexOf(REPLACEMENT) < 0) {
            return false;
        }
        try {
            String typed = new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
            return !Files.readString(Path.of(original), StandardCharsets.ISO_8859_1)
                    .contains(typed + '\0');
        } catch (IOException e) {
            return true;
        }
    }

    private static String message(String subject) {
        String encoding = System.getProperty("native.encoding", "");
        return encoding.equals("UTF-8")
                ? subject + " is not valid UTF-8"
                : subject + " is not valid in the locale's encoding, " + encoding + "; set LC_ALL to a UTF-8 locale";
    }
}
