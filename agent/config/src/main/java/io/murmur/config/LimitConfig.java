package io.murmur.config;

import io.murmur.protocol.state.Limits;

/**
 * Limits on what the agent stores; see {@link Limits}.
 *
 * @param key the maximum size of a key
 * @param value the maximum size of an inline value
 * @param entries the maximum number of entries, including tombstones
 * @param state the maximum total size of all entries
 * @param contents the maximum total size of large values, which entries refer to by hash
 * @param heap the largest heap from which the agent derives its capacity; 0 for its own
 */
public record LimitConfig(Size key, Size value, int entries, Size state, Size contents, Size heap)
        implements Config.Section {
    static final LimitConfig DEFAULT = new LimitConfig(
            new Size(Limits.DEFAULT.keyBytesMax()),
            new Size(Limits.DEFAULT.valueBytesMax()),
            Limits.DEFAULT.entriesMax(),
            new Size(Limits.DEFAULT.stateBytesMax()),
            Size.parse("64MiB"),
            new Size(0));

    public LimitConfig {
        limits(key, value, entries, state);
    }

    Limits limits() {
        return limits(key, value, entries, state);
    }

    private static Limits limits(Size key, Size value, int entries, Size state) {
        return new Limits(key.intBytes(), value.intBytes(), entries, state.bytes());
    }
}
