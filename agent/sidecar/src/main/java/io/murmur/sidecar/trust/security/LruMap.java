package io.murmur.sidecar.trust.security;

import java.util.LinkedHashMap;
import java.util.Map;

/** A bounded map that evicts its least recently used entry. */
public final class LruMap<K, V> extends LinkedHashMap<K, V> {
    private final int sizeMax;

    public LruMap(int sizeMax) {
        super(16, 0.75f, true);
        this.sizeMax = sizeMax;
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > sizeMax;
    }
}
