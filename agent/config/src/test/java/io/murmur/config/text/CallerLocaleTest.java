package io.murmur.config.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CallerLocaleTest {
    private static Map<String, String> restored(Map<String, String> environment) {
        Map<String, String> child = new HashMap<>(environment);
        CallerLocale.restore(child);
        return child;
    }

    @Test
    void aChildInheritsTheCallersLocale() {
        assertEquals(Map.of("LC_ALL", "C"), restored(Map.of("LC_ALL", "C.UTF-8", CallerLocale.SAVED, "C")));
        assertEquals(Map.of(), restored(Map.of("LC_ALL", "C.UTF-8", CallerLocale.SAVED, "")));
        assertEquals(Map.of("LC_ALL", "de_CH.UTF-8"), restored(Map.of("LC_ALL", "de_CH.UTF-8")));
    }
}
