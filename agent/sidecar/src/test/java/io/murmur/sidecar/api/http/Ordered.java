package io.murmur.sidecar.api.http;

import java.util.LinkedHashMap;
import java.util.Map;

/** Builds insertion-ordered maps, so that generated files have a readable field order. */
final class Ordered {
    private Ordered() {}

    /** @param pairs alternating names and values */
    static Map<String, Object> map(Object... pairs) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            map.put((String) pairs[i], pairs[i + 1]);
        }
        return map;
    }
}
