package io.murmur.config;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings that are lists of records, with the defaults of their items. */
final class RecordLists {
    private static final Map<String, Record> ITEMS =
            Map.of("services.register", ServiceSpec.NONE, "events.handlers", HandlerSpec.NONE);

    private RecordLists() {}

    /** Returns the defaults of an item of the list at a path, or null if its items are scalars. */
    static @Nullable Record item(String path) {
        return ITEMS.get(path);
    }
}
