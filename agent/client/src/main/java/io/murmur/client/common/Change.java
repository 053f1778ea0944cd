package io.murmur.client.common;

import java.util.List;

/**
 * An event in the watch of a collection. Applying the events in order keeps a copy of the collection current.
 *
 * @param <T> the type of the items
 */
public sealed interface Change<T> {
    /**
     * The whole collection, which replaces the copy. It comes first, and again whenever changes may have been missed.
     *
     * @param <T> the type of the items
     * @param items all items
     */
    record Snapshot<T>(List<T> items) implements Change<T> {}

    /**
     * An item was added or changed.
     *
     * @param <T> the type of the items
     * @param item its new state
     */
    record Put<T>(T item) implements Change<T> {}

    /**
     * An item was removed.
     *
     * @param <T> the type of the items
     * @param key its key or name
     */
    record Delete<T>(String key) implements Change<T> {}
}
