package io.murmur.config.text;

import java.util.Map;

/**
 * The locale of the program that started Murmur. Where that locale cannot decode UTF-8, the launcher overrides {@code LC_ALL}
 * for the JVM. Child processes must not inherit the override.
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
