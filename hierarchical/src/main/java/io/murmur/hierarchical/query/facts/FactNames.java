package io.murmur.hierarchical.query.facts;

import io.murmur.protocol.choice.AgentCondition;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.OwnedName;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The names of the owned keys under which an agent publishes its facts. */
public final class FactNames {
    public static final String TAGS = OwnedName.RESERVED + "tags";
    public static final String CONDITION = AgentCondition.NAME;
    public static final String KEYS = OwnedName.RESERVED + "keys";
    public static final String AUTHORITY = OwnedName.RESERVED + "authority";
    public static final String READINGS = OwnedName.RESERVED + "readings";
    /** The prefix of all services. */
    public static final String SERVICE = OwnedName.RESERVED + "service/";

    private FactNames() {}

    /** Returns the name of a service instance's entry. */
    public static String service(String name, String id) {
        return SERVICE + name + "/" + id;
    }

    /** Returns the name of the fact that an entry sets or deletes, or null if it is another kind of entry. */
    public static @Nullable String of(Entry entry) {
        byte[] key = entry.isOwned() ? entry.keyBytes() : null;
        if (key == null || !OwnedKey.isOwned(key)) {
            return null;
        }
        String name = new String(OwnedKey.name(key), StandardCharsets.UTF_8);
        return name.equals(TAGS)
                        || name.equals(CONDITION)
                        || name.equals(KEYS)
                        || name.equals(AUTHORITY)
                        || name.equals(READINGS)
                        || name.startsWith(SERVICE)
                ? name
                : null;
    }
}
