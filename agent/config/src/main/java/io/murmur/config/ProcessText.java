package io.murmur.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Checks the arguments and variables of this process. The JVM decodes them by the locale and silently replaces what it cannot
 * decode, which would turn a key or the name of a lock into another one.
 */
public final class ProcessText {
    private static final char REPLACEMENT = '\uFFFD';

    private ProcessText() {}

    /** Returns a message about the first argument or {@code MURMUR_} variable that did not decode. */
    public static Optional<String> undecoded(String[] arguments, Map<String, String> environment) {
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

    /** A user may also type the replacement character itself. Linux keeps the original bytes, which show the difference. */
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

    private static String message(String place) {
        String encoding = System.getProperty("native.encoding", "");
        return encoding.equals("UTF-8")
                ? place + " is not valid UTF-8"
                : place + " is not valid in the locale's encoding, " + encoding + "; set LC_ALL to a UTF-8 locale";
    }
}
