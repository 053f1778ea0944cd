package io.murmur.sidecar.http;

import java.util.LinkedHashMap;
import java.util.Map;

/** Maps that keep their order, as the fields of a file that people read. */
final class Ordered {
    private Ordered() {}

    /** @param pairs a name, its value, the next name, and so on */
    static Map<String, Object> map(Object... pairs) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            map.put((String) pairs[i], pairs[i + 1]);
        }
        return map;
    }
}
