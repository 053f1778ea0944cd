package io.murmur.client;

/** An event from {@link SwarmEntries#watch}. */
public sealed interface EntryChange {
    /**
     * An entry was written.
     *
     * @param entry the new state of the entry
     */
    record Put(SwarmEntry entry) implements EntryChange {}

    /**
     * An entry was deleted or has expired.
     *
     * @param key the key of the entry
     * @param version the version of the deletion, or of the expired entry
     */
    record Delete(String key, String version) implements EntryChange {}

    /**
     * Changes may have been missed, so the application should reload the entries that it needs. This is the first event
     * of every watch. It recurs if the agent restarts or the watch is disconnected for too long. All later changes are
     * delivered.
     */
    record Reset() implements EntryChange {}
}
