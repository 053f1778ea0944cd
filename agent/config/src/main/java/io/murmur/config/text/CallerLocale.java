package io.murmur.config.text;

import java.util.Map;

/**
 * Restores the caller's locale for child processes. The launcher overrides {@code LC_ALL} for the JVM if the caller's
 * locale is not UTF-8, and children must not inherit that override.
 */
public final class CallerLocale {
    /** The variable in which the launcher saves the caller's {@code LC_ALL}. It is empty if the caller had none. */
    public static final String SAVED = "MURMUR_CALLER_LC_ALL";

    private CallerLocale() {}

    /** Undoes the launcher's override, if any, in the environment of a child process. */
    public static void restore(Map<String, String> environment) {
        String saved = environment.remove(SAVED);
        if (saved == null) {
            return;
        }
        if (saved.isEmpty()) {
            environment.remove("LC_ALL");
        } else {
            environment.put("LC_ALL", saved);
        }
    }
}
