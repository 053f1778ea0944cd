package io.murmur.config;

import org.jspecify.annotations.Nullable;

/** A duration or {@code auto}, for a setting that has an effect merely by being set. */
public record AutoDuration(@Nullable ConfigDuration value) {
    static final AutoDuration AUTO = new AutoDuration(null);

    static AutoDuration parse(String text) {
        return text.strip().equals("auto") ? AUTO : new AutoDuration(ConfigDuration.parse(text));
    }

    boolean isSet() {
        return value != null;
    }

    long nanosOr(long autoNanos) {
        return value == null ? autoNanos : value.nanos();
    }

    @Override
    public String toString() {
        return value == null ? "auto" : value.toString();
    }
}
